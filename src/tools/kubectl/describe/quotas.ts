/** `kubectl describe` for ResourceQuotas, LimitRanges and Namespaces. */
import type { LimitRange, Namespace, ResourceQuota } from '#api';
import { formatQuantity, parseQuantity } from '#apimachinery';
import type { Description } from './description.ts';
import { clusterHead, conditionTable, identity, sortedEntries } from './fields.ts';
import { header, indent, row, type Outline } from './outline.ts';

type Amounts = Readonly<Record<string, string | number>>;

const SCOPES: Readonly<Record<string, string>> = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort: 'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

/**
 * Describes a ResourceQuota. As part of a Namespace's description (`isAlone` is false), its underlines are shorter, and usage isn't
 * converted to the limit's units.
 */
function quotaOutline({ status, spec }: ResourceQuota, isAlone: boolean): Outline {
  const scopes = [...(spec?.scopes ?? [])].sort();
  return [
    { 'Scopes?': scopes.join(', ') },
    scopes.map((scope) => SCOPES[scope] && `${isAlone ? ' ' : ''}* ${SCOPES[scope]}`),
    header(['Resource', 'Used', 'Hard'], isAlone ? {} : { Used: 3, Hard: 3 }),
    sortedEntries(status?.hard).map(([name, hard]) => {
      const used = status?.used?.[name] ?? 0;
      return row(name, isAlone ? formatQuantity({ ...parseQuantity(used), format: parseQuantity(hard).format }) : used, hard);
    }),
  ];
}

export const describeQuota: Description<ResourceQuota> = (quota) => [identity(quota.metadata), quotaOutline(quota, true)];

const limitTable = (ranges: readonly LimitRange[]): Outline => [
  header(['Type', 'Resource', 'Min', 'Max', 'Default Request', 'Default Limit', 'Max Limit/Request Ratio']),
  ranges
    .flatMap(({ spec }) => spec?.limits ?? [])
    .map(({ type, min, max, defaultRequest, default: limit, maxLimitRequestRatio: ratio }) => {
      const columns = [min, max, defaultRequest, limit, ratio].map((amounts) => (amounts ?? {}) as Amounts);
      return [...new Set(columns.flatMap(Object.keys))]
        .sort()
        .map((name) => row(type, name, ...columns.map((amounts) => amounts[name] ?? '-')));
    }),
];

export const describeLimitRange: Description<LimitRange> = (range) => [identity(range.metadata), limitTable([range])];

/** Describes a Namespace, and fetches its ResourceQuotas and LimitRanges. */
export const describeNamespace: Description<Namespace> = async (namespace, { session }) => {
  const listOf = <T>(plural: string): Promise<{ items: T[] }> =>
    session.json({ method: 'GET', path: `/api/v1/namespaces/${namespace.metadata.name}/${plural}` });
  const [quotas, ranges] = [await listOf<ResourceQuota>('resourcequotas'), await listOf<LimitRange>('limitranges')];
  const { phase, conditions } = namespace.status ?? {};
  return [
    clusterHead(namespace.metadata),
    { Status: phase, 'Conditions?': conditionTable(conditions, ['lastTransitionTime', 'reason', 'message']) },
    '',
    quotas.items.length ? 'Resource Quotas' : 'No resource quota.',
    quotas.items.map((quota) => indent([{ Name: quota.metadata.name }, quotaOutline(quota, false)])),
    '',
    ranges.items.length ? ['Resource Limits', indent(limitTable(ranges.items), ' ')] : 'No LimitRange resource.',
  ];
};
