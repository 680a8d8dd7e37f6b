/** Decides which FlowSchema a request belongs to, and which flow it has within that schema. */
import type { FlowSchema } from '#api';
import type { User } from '../authentication/user.ts';
import type { RequestInfo } from '../request-info.ts';

type Rule = NonNullable<NonNullable<FlowSchema['spec']>['rules']>[number];
type FlowSubject = Rule['subjects'][number];

const accountPrefix = 'system:serviceaccount:';

function isSubject(subject: FlowSubject, user: User): boolean {
  if (subject.kind === 'User') return subject.user?.name === '*' || subject.user?.name === user.name;
  if (subject.kind === 'Group') return subject.group?.name === '*' || user.groups.includes(subject.group?.name ?? '');
  if (!user.name.startsWith(accountPrefix)) return false;
  const [namespace, name] = user.name.slice(accountPrefix.length).split(':');
  const account = subject.serviceAccount;
  return account?.namespace === namespace && (account?.name === '*' || account?.name === name);
}

const has = (list: readonly string[], value: string): boolean => list.includes('*') || list.includes(value);

/** Whether one of a rule's URLs matches the path. Unlike in RBAC, `/a` also matches `/a/b`, without a trailing `*`. */
function isPath(urls: readonly string[], path: string): boolean {
  return has(urls, path) || urls.some((url) => path.startsWith(url.replace(/\/?\*?$/, '/')));
}

function matchesRule(rule: Rule, info: RequestInfo): boolean {
  if (!info.isResource)
    return (rule.nonResourceRules ?? []).some(({ verbs, nonResourceURLs }) => has(verbs, info.verb) && isPath(nonResourceURLs, info.path));
  const resource = info.subresource ? `${info.resource}/${info.subresource}` : info.resource;
  return (rule.resourceRules ?? []).some(
    ({ verbs, apiGroups, resources, clusterScope, namespaces }) =>
      has(verbs, info.verb) &&
      has(apiGroups, info.group) &&
      has(resources, resource) &&
      (info.namespace ? has(namespaces ?? [], info.namespace) : clusterScope === true),
  );
}

export function matchesSchema({ spec }: FlowSchema, info: RequestInfo, user: User): boolean {
  return (spec?.rules ?? []).some((rule) => rule.subjects.some((subject) => isSubject(subject, user)) && matchesRule(rule, info));
}

/** Sorts schemas in the order in which they're matched. */
export const byPrecedence = (a: FlowSchema, b: FlowSchema): number =>
  (a.spec?.matchingPrecedence ?? 0) - (b.spec?.matchingPrecedence ?? 0) || (a.metadata.name < b.metadata.name ? -1 : 1);

export function distinguisherOf({ spec }: FlowSchema, info: RequestInfo, user: User): string {
  const method = spec?.distinguisherMethod?.type;
  return method === 'ByUser' ? user.name : method === 'ByNamespace' ? info.namespace : '';
}
