// FlowSchema: which requests belong to which priority level (registry/flowcontrol/flowschema).
import { invalid, isConditionTrue, isDns1123Subdomain, notSupported, path, required, type FieldError } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { FlowSchema } from '../types.ts';
import { fixedSchemaSpec, validateFixedSpec } from './mandatory.ts';
import { validateFlowRule } from './rules.ts';

const spec = path('spec');
const MAX_PRECEDENCE = 10_000;
const DEFAULT_PRECEDENCE = 1_000;

function validate({ metadata, spec: wanted }: FlowSchema): FieldError[] {
  const {
    matchingPrecedence = DEFAULT_PRECEDENCE,
    distinguisherMethod,
    priorityLevelConfiguration,
  } = wanted ?? { priorityLevelConfiguration: { name: '' } };
  const errors: FieldError[] = [];
  if (matchingPrecedence <= 0) errors.push(invalid(spec.child('matchingPrecedence'), matchingPrecedence, 'must be a positive value'));
  if (matchingPrecedence > MAX_PRECEDENCE)
    errors.push(invalid(spec.child('matchingPrecedence'), matchingPrecedence, `must not be greater than ${MAX_PRECEDENCE}`));
  if (matchingPrecedence === 1 && metadata.name !== 'exempt')
    errors.push(invalid(spec.child('matchingPrecedence'), 1, "only the schema named 'exempt' may have matchingPrecedence 1"));
  const type = distinguisherMethod?.type;
  if (distinguisherMethod && !['ByNamespace', 'ByUser'].includes(type ?? ''))
    errors.push(notSupported(spec.child('distinguisherMethod', 'type'), type ?? '', ['ByNamespace', 'ByUser']));
  const [level, at] = [priorityLevelConfiguration?.name, spec.child('priorityLevelConfiguration', 'name')];
  errors.push(
    ...(level
      ? isDns1123Subdomain(level).map((message) => invalid(at, level, message))
      : [required(at, 'must reference a priority level')]),
  );
  return [
    ...errors,
    ...(wanted?.rules ?? []).flatMap((rule, index) => validateFlowRule(rule, spec.child('rules').index(index))),
    ...validateFixedSpec(metadata.name, wanted, fixedSchemaSpec(metadata.name)),
  ];
}

export const flowSchema = defineKind<FlowSchema>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'FlowSchema',
  plural: 'flowschemas',
  scope: 'Cluster',
  schema: 'io.k8s.api.flowcontrol.v1.FlowSchema',
  storageVersionHash: 'GJVAJZSZBIw=',
  cachedOnDemand: true,
  subresources: [statusSubresource<FlowSchema>('FlowSchema')],
  strategy: {
    tracksGeneration: true,
    setDefaults({ spec: wanted }) {
      if (wanted) wanted.matchingPrecedence ||= DEFAULT_PRECEDENCE;
    },
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate: validate,
  },
  columns: [
    nameColumn(),
    textColumn(
      'PriorityLevel',
      'The priority level of matching requests.',
      ({ spec: wanted }) => wanted?.priorityLevelConfiguration.name ?? '',
    ),
    textColumn(
      'MatchingPrecedence',
      'The matching order. Lower values are checked first.',
      ({ spec: wanted }) => wanted?.matchingPrecedence ?? DEFAULT_PRECEDENCE,
    ),
    textColumn(
      'DistinguisherMethod',
      'How requests are grouped into flows.',
      ({ spec: wanted }) => wanted?.distinguisherMethod?.type ?? '<none>',
    ),
    ageColumn(),
    textColumn('MissingPL', 'Whether its priority level is missing.', ({ status }) => {
      const dangling = status?.conditions?.find(({ type }) => type === 'Dangling');
      if (!dangling) return '?';
      return isConditionTrue(status?.conditions as Parameters<typeof isConditionTrue>[0], 'Dangling') ? 'True' : 'False';
    }),
  ],
});
