/** The audit.k8s.io/v1 Policy in --audit-policy-file. The first rule that matches a request sets its audit level. */
import type { Release } from '#releases';
import { notSupported, path, type FieldError } from '#apimachinery';
import { readYaml } from '#stdlib/yaml';
import type { User } from '../authentication/user.ts';
import type { RequestInfo } from '../request-info.ts';

/** The audit levels, from least to most detailed. Each level also logs everything that the previous ones log. */
export const auditLevels = ['None', 'Metadata', 'Request', 'RequestResponse'] as const;
export type AuditLevel = (typeof auditLevels)[number];
export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete';

interface Rule {
  readonly level?: AuditLevel;
  readonly users?: readonly string[] | null;
  readonly userGroups?: readonly string[] | null;
  readonly verbs?: readonly string[] | null;
  readonly namespaces?: readonly string[] | null;
  readonly resources?:
    | readonly {
        readonly group?: string;
        readonly resources?: readonly string[] | null;
        readonly resourceNames?: readonly string[] | null;
      }[]
    | null;
  readonly nonResourceURLs?: readonly string[] | null;
  readonly omitStages?: readonly AuditStage[] | null;
  readonly omitManagedFields?: boolean | null;
}

export interface AuditPolicy {
  readonly rules: readonly Rule[];
  readonly omitStages?: readonly AuditStage[] | null;
  readonly omitManagedFields?: boolean | null;
}

/** The audit settings for one request. */
export interface AuditSettings {
  readonly level: AuditLevel;
  readonly omitStages: readonly AuditStage[];
  readonly omitManagedFields: boolean;
}

/** Parses the policy file. Throws kube-apiserver's error message if the policy is invalid. */
export function parseAuditPolicy(text: string): AuditPolicy {
  const policy = readYaml(text) as (AuditPolicy & { apiVersion?: string; kind?: string }) | null;
  if (typeof policy !== 'object' || policy === null || policy.kind !== 'Policy')
    throw new Error(`failed decoding: no kind "${policy?.kind ?? ''}" is registered`);
  if (policy.apiVersion !== 'audit.k8s.io/v1')
    throw new Error(`failed decoding: no kind "Policy" is registered for version "${policy.apiVersion ?? ''}"`);
  const rules = policy.rules ?? [];
  const errors = rules.flatMap(({ level }, at): FieldError[] =>
    level && auditLevels.includes(level) ? [] : [notSupported(path('rules').index(at).child('level'), level ?? '', auditLevels)],
  );
  if (errors.length > 0) throw new Error(errors.map(({ field, message }) => `${field}: ${message}`).join(', '));
  if (rules.length === 0) throw new Error('loaded illegal policy with 0 rules');
  return { ...policy, rules };
}

const isEmptyOrIncludes = (list: readonly string[] | null | undefined, value: string): boolean => !list?.length || list.includes(value);

function isResource(wanted: string, { resource, subresource }: RequestInfo): boolean {
  const whole = subresource ? `${resource}/${subresource}` : resource;
  // As in Kubernetes, `pods/*` also matches pods themselves.
  return ['*', whole, `*/${subresource}`, `${resource}/*`].includes(wanted);
}

function ruleMatches(rule: Rule, info: RequestInfo, user: User | undefined, release: Release | undefined): boolean {
  const { users, userGroups, verbs, namespaces, resources, nonResourceURLs } = rule;
  if (!isEmptyOrIncludes(users, user?.name ?? '') || !isEmptyOrIncludes(verbs, info.verb)) return false;
  if (userGroups?.length && !user?.groups.some((group) => userGroups.includes(group))) return false;
  if (namespaces?.length || resources?.length) {
    if (!info.isResource || !isEmptyOrIncludes(namespaces, info.namespace)) return false;
    if (!resources?.length) return true;
    return resources.some(
      ({ group = '', resources: wanted, resourceNames }) =>
        (group === info.group || (group === '*' && release?.has('auditsAnyGroup'))) &&
        (!wanted?.length || (isEmptyOrIncludes(resourceNames, info.name) && wanted.some((each) => isResource(each, info)))),
    );
  }
  if (!nonResourceURLs?.length) return true;
  return (
    !info.isResource && nonResourceURLs.some((url) => (url.endsWith('*') ? info.path.startsWith(url.slice(0, -1)) : url === info.path))
  );
}

export function auditSettingsFor(policy: AuditPolicy, info: RequestInfo, user: User | undefined, release?: Release): AuditSettings {
  const rule = policy.rules.find((each) => ruleMatches(each, info, user, release));
  return {
    level: rule?.level ?? 'None',
    omitStages: [...(policy.omitStages ?? []), ...(rule?.omitStages ?? [])],
    omitManagedFields: rule?.omitManagedFields ?? policy.omitManagedFields ?? false,
  };
}
