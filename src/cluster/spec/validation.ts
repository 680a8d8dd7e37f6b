/** Checks whether the lab can build the cluster that a spec describes. */
import { MINORS } from '#releases';
import { DEFAULT_SPEC, NO_CLUSTER, SUPPORTED, WORKER_SIZE, type ClusterSpec } from './cluster-spec.ts';
import { whyNameInvalid } from './machine-names.ts';
import { MAX_MACHINES, planMachines } from './machine-plan.ts';
import { KILLERCODA_SHAPE, PROFILES } from './profiles.ts';

const POD_START_MS_MAX = 5_000;

/** The fields that a spec no longer has, each with what to do instead. */
export const REMOVED_FIELDS: ReadonlyMap<string, string> = new Map([
  [
    'keepsRemoved',
    "every cluster now behaves as its release does, so delete this field. If you need something that Kubernetes removed after 1.33, set kubernetesVersion: '1.33'",
  ],
]);

const within = (value: unknown, least: number, most: number): value is number =>
  Number.isInteger(value) && (value as number) >= least && (value as number) <= most;

const unsupportedFields = (spec: ClusterSpec) =>
  (Object.keys(SUPPORTED) as (keyof typeof SUPPORTED)[]).filter((name) => !SUPPORTED[name].some((value) => value === spec[name]));

/** Replaces unsupported values with their defaults. */
export const withSupportedValues = (spec: ClusterSpec): ClusterSpec => ({
  ...spec,
  ...Object.fromEntries(unsupportedFields(spec).map((name) => [name, DEFAULT_SPEC[name]])),
});

/** Returns one message per problem, or an empty list if the spec is valid. */
export const whySpecInvalid = (spec: ClusterSpec): string[] => [
  ...whyShapeInvalid(spec),
  ...unsupportedFields(spec).map((name) => `${name}: the lab has no ${JSON.stringify(spec[name])}, only "${SUPPORTED[name].join('", "')}"`),
];

function whyShapeInvalid(spec: ClusterSpec): string[] {
  const wrong: string[] = [];
  if (!MINORS.some((minor) => minor === spec.kubernetesVersion))
    wrong.push(`kubernetesVersion: ${JSON.stringify(spec.kubernetesVersion)} is not one of the strings "${MINORS.join('", "')}"`);
  if (typeof (spec.untainted ?? false) !== 'boolean') wrong.push(`untainted: ${JSON.stringify(spec.untainted)} is neither true nor false`);
  if (spec.topology !== 'stacked' && spec.topology !== 'external')
    wrong.push(`topology: ${JSON.stringify(spec.topology)} is neither "stacked" nor "external"`);
  if (spec.controlPlanes === 0) wrong.push(...whyClusterNeeded(spec));
  else if (!within(spec.controlPlanes, 1, 5))
    wrong.push(`controlPlanes: ${JSON.stringify(spec.controlPlanes)} is not a number from 1 to 5`);
  if (!within(spec.workers, 0, MAX_MACHINES))
    wrong.push(`workers: ${JSON.stringify(spec.workers)} is not a number from 0 to ${MAX_MACHINES}`);
  for (const name of spec.workerSize === undefined ? [] : (['cpus', 'memoryBytes'] as const)) {
    const { least, most } = WORKER_SIZE[name];
    const value = spec.workerSize?.[name];
    if (!within(value, least, most)) wrong.push(`workerSize.${name}: ${JSON.stringify(value)} is not a number from ${least} to ${most}`);
  }
  if (spec.podStartMs !== undefined && !within(spec.podStartMs, 0, POD_START_MS_MAX))
    wrong.push(`podStartMs: ${JSON.stringify(spec.podStartMs)} is not a number from 0 to ${POD_START_MS_MAX}`);
  if (spec.topology === 'external' && !within(spec.etcdMembers, 1, 5))
    wrong.push(`etcdMembers: ${JSON.stringify(spec.etcdMembers)} is not a number from 1 to 5`);
  if (!within(spec.zones, 1, 9)) wrong.push(`zones: ${JSON.stringify(spec.zones)} is not a number from 1 to 9`);
  if (!Number.isInteger(spec.seed)) wrong.push(`seed: ${JSON.stringify(spec.seed)} is not a whole number`);
  if (spec.profile !== undefined) wrong.push(...whyProfileInvalid(spec));
  if (wrong.length === 0) wrong.push(...whyHostsInvalid(spec).map((why) => `hosts: ${why}`));
  if (wrong.length === 0 && planMachines(spec).length > MAX_MACHINES)
    wrong.push(`a lab of ${planMachines(spec).length} machines is more than the ${MAX_MACHINES} that one tab can run`);
  return wrong;
}

function whyClusterNeeded(spec: ClusterSpec): string[] {
  if (!spec.hosts?.length) return ['controlPlanes: 0 is not a number from 1 to 5, and there are no hosts to build a cluster on'];
  return (Object.keys(NO_CLUSTER) as (keyof typeof NO_CLUSTER)[])
    .filter((name) => JSON.stringify(spec[name]) !== JSON.stringify(NO_CLUSTER[name]))
    .map((name) => `${name}: ${JSON.stringify(spec[name])} needs a control plane node, but controlPlanes is 0`);
}

function whyProfileInvalid(spec: ClusterSpec): string[] {
  const profile = JSON.stringify(spec.profile);
  if (!PROFILES.some((name) => name === spec.profile)) return [`profile: ${profile} is not one of "${PROFILES.join('", "')}"`];
  if (spec.profile === 'minikube') return spec.controlPlanes === 0 ? [`controlPlanes: the profile ${profile} needs at least 1`] : [];
  const wrong = (Object.keys(KILLERCODA_SHAPE) as (keyof typeof KILLERCODA_SHAPE)[])
    .filter((name) => spec[name] !== KILLERCODA_SHAPE[name])
    .map((name) => `${name}: the profile ${profile} needs ${JSON.stringify(KILLERCODA_SHAPE[name])}, not ${JSON.stringify(spec[name])}`);
  return spec.hosts?.length ? [...wrong, `hosts: the profile ${profile} has no blank hosts`] : wrong;
}

function whyHostsInvalid({ hosts = [], ...spec }: ClusterSpec): string[] {
  if (!Array.isArray(hosts as unknown)) return [`${JSON.stringify(hosts)} is not a list of names`];
  const planned = planMachines(spec).map(({ name }) => name);
  return hosts.slice(0, MAX_MACHINES).flatMap((name, index) => whyNameInvalid(name, [...planned, ...hosts.slice(0, index)]) ?? []);
}

class InvalidSpecError extends Error {
  constructor(readonly reasons: readonly string[]) {
    super(reasons.join('; '));
    this.name = 'InvalidSpecError';
  }
}

/** Checks a spec that a caller has asked for. Unlike a stored one, it may not have a removed field. */
export function assertValidSpec(spec: ClusterSpec): void {
  const removed = [...REMOVED_FIELDS].filter(([name]) => name in spec).map(([name, advice]) => `${name}: ${advice}`);
  const reasons = [...removed, ...whySpecInvalid(spec)];
  if (reasons.length > 0) throw new InvalidSpecError(reasons);
}
