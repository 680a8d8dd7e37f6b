/** Reads a namespace's policy from its labels, and checks pods against it (pod-security-admission api, policy/registry). */
import { invalid, path, type FieldError } from '#apimachinery';
import type { PodSpec } from '#api';
import { releaseNamed, type Change, type Release } from '#releases';
import { baselineChecks } from './baseline.ts';
import type { Finding, PodCheck } from './containers.ts';
import { restrictedChecks } from './restricted.ts';

/** The Pod Security Standards, from least to most restrictive. */
export const levels = ['privileged', 'baseline', 'restricted'] as const;
type Level = (typeof levels)[number];

export interface LevelVersion {
  readonly level: Level;
  readonly version: string;
}

/** A namespace's Pod Security levels. The `audit` mode is missing: its labels are validated, but have no effect in the lab. */
export interface NamespacePolicy {
  readonly enforce: LevelVersion;
  readonly warn: LevelVersion;
}

const prefix = 'pod-security.kubernetes.io/';
const field = path('metadata', 'labels');

const isLevel = (text: string): text is Level => (levels as readonly string[]).includes(text);

/**
 * Reads the policy from a namespace's labels. An unknown level is reported in `errors`, and counts as restricted for `enforce` and as
 * privileged otherwise. Without a `warn` label, the enforced level also causes warnings.
 */
export function policyOf(labels: Readonly<Record<string, string>> = {}): { policy: NamespacePolicy; errors: FieldError[] } {
  const errors: FieldError[] = [];
  const read = (mode: string): LevelVersion => {
    const [levelKey, versionKey] = [`${prefix}${mode}`, `${prefix}${mode}-version`];
    const [level = 'privileged', version = 'latest'] = [labels[levelKey], labels[versionKey]];
    if (!isLevel(level)) errors.push(invalid(field.key(levelKey), level, `must be one of ${levels.join(', ')}`));
    if (!/^(latest|v1\.\d+)$/.test(version)) errors.push(invalid(field.key(versionKey), version, 'must be "latest" or "v1.x"'));
    return { level: isLevel(level) ? level : mode === 'enforce' ? 'restricted' : 'privileged', version };
  };
  const [enforce, , warn] = [read('enforce'), read('audit'), read('warn')];
  if (labels[`${prefix}warn`] !== undefined) return { policy: { enforce, warn }, errors };
  return { policy: { enforce, warn: { level: enforce.level, version: labels[`${prefix}warn-version`] ?? enforce.version } }, errors };
}

function checksOf(release: Release, { level, version }: LevelVersion, spec: PodSpec): readonly PodCheck[] {
  if (level === 'privileged') return [];
  // A namespace can pin an older version of the standard, but not a newer one than the API server has.
  const has = (change: Change): boolean => release.has(change) && (version === 'latest' || releaseNamed(version).has(change));
  const isTrusted = spec.hostUsers === false && has('podSecurityTrustsUserNamespaces');
  const checks = [...baselineChecks, ...(level === 'restricted' ? restrictedChecks : [])].filter(({ since }) => !since || has(since));
  return checks.filter(
    ({ id, trustsUserNamespace }) => !(isTrusted && trustsUserNamespace) && !checks.some(({ overrides }) => overrides === id),
  );
}

export function violations(
  release: Release,
  level: LevelVersion,
  spec: PodSpec,
  annotations: Readonly<Record<string, string>> = {},
): readonly NonNullable<Finding>[] {
  return checksOf(release, level, spec)
    .map((check) => check.run(spec, annotations))
    .filter((finding): finding is NonNullable<Finding> => finding !== undefined);
}

/** Formats violations as `reason (detail), reason (detail)`. */
export function detailText(found: readonly NonNullable<Finding>[]): string {
  return found.map(({ reason, detail }) => `${reason} (${detail})`).join(', ');
}

/** Formats a level as in `restricted:latest`. */
export const levelText = ({ level, version }: LevelVersion): string => `${level}:${version}`;
