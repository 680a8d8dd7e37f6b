// The fixed specs of the two mandatory FlowSchemas and priority levels. `catch-all` makes sure that every request has a priority level, and
// `exempt` that requests from system:masters are never throttled.
import { deepEqual, invalid, path, type FieldError } from '#apimachinery';
import type { FlowSchema, PriorityLevelConfiguration } from '../types.ts';

type SchemaSpec = NonNullable<FlowSchema['spec']>;
type Rules = NonNullable<SchemaSpec['rules']>;

export const allRequestsOf = (subjects: Rules[number]['subjects']): Rules => [
  {
    subjects,
    resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] }],
    nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
  },
];

const ofGroups = (...names: string[]): Rules => allRequestsOf(names.map((name) => ({ kind: 'Group', group: { name } })));

export function fixedSchemaSpec(name: string): SchemaSpec | undefined {
  const priorityLevelConfiguration = { name };
  if (name === 'exempt') return { priorityLevelConfiguration, matchingPrecedence: 1, rules: ofGroups('system:masters') };
  if (name !== 'catch-all') return undefined;
  const rules = ofGroups('system:unauthenticated', 'system:authenticated');
  return { priorityLevelConfiguration, matchingPrecedence: 10_000, distinguisherMethod: { type: 'ByUser' }, rules };
}

/** Returns the fixed spec of the `catch-all` priority level. The `exempt` level has none, because its shares may be changed. */
export const fixedLevelSpec = (name: string): PriorityLevelConfiguration['spec'] =>
  name === 'catch-all'
    ? { type: 'Limited', limited: { nominalConcurrencyShares: 5, limitResponse: { type: 'Reject' }, lendablePercent: 0 } }
    : undefined;

export const validateFixedSpec = (name: string, spec: object | undefined, fixed: object | undefined): FieldError[] =>
  fixed && !deepEqual(spec, fixed) ? [invalid(path('spec'), spec, `spec of '${name}' must equal the fixed value`)] : [];
