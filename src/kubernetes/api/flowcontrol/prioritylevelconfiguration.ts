// PriorityLevelConfiguration: a priority level's concurrency share and queues (registry/flowcontrol/prioritylevelconfiguration).
import { forbiddenField, invalid, notSupported, path, required, type FieldError, type FieldPath } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { PriorityLevelConfiguration } from '../types.ts';
import { fixedLevelSpec, validateFixedSpec } from './mandatory.ts';

type Limited = NonNullable<NonNullable<PriorityLevelConfiguration['spec']>['limited']>;

const spec = path('spec');
const QUEUES_MAX = 10_000_000;
/** The number of hash bits that shuffle sharding has for choosing a flow's queues. */
const HASH_BITS = 60;

function setDefaults({ spec: wanted }: PriorityLevelConfiguration): void {
  if (!wanted) return;
  if (wanted.exempt) {
    wanted.exempt.nominalConcurrencyShares ??= 0;
    wanted.exempt.lendablePercent ??= 0;
  }
  if (!wanted.limited) return;
  wanted.limited.nominalConcurrencyShares ??= 30;
  wanted.limited.lendablePercent ??= 0;
  const queuing = wanted.limited.limitResponse?.queuing;
  if (!queuing) return;
  queuing.queues ||= 64;
  queuing.handSize ||= 8;
  queuing.queueLengthLimit ||= 50;
}

function validateQueuing(queuing: NonNullable<NonNullable<Limited['limitResponse']>['queuing']>, at: FieldPath): FieldError[] {
  const { queues = 0, handSize = 0, queueLengthLimit = 0 } = queuing;
  const errors: FieldError[] = [];
  if (queueLengthLimit <= 0) errors.push(invalid(at.child('queueLengthLimit'), queueLengthLimit, 'must be positive'));
  if (queues <= 0) errors.push(invalid(at.child('queues'), queues, 'must be positive'));
  else if (queues > QUEUES_MAX) errors.push(invalid(at.child('queues'), queues, `must not be greater than ${QUEUES_MAX}`));
  const refuseHand = (message: string): FieldError[] => [...errors, invalid(at.child('handSize'), handSize, message)];
  if (handSize <= 0) return refuseHand('must be positive');
  if (handSize > queues) return refuseHand(`should not be greater than queues (${queues})`);
  if (Math.ceil(Math.log2(queues) * handSize) <= HASH_BITS) return errors;
  return refuseHand(`required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${HASH_BITS}`);
}

function validateShares(
  { nominalConcurrencyShares: shares = 0, lendablePercent = 0 }: Pick<Limited, 'nominalConcurrencyShares' | 'lendablePercent'>,
  at: FieldPath,
): FieldError[] {
  return [
    ...(shares < 0 ? [invalid(at.child('nominalConcurrencyShares'), shares, 'must be a non-negative integer')] : []),
    ...(lendablePercent < 0 || lendablePercent > 100
      ? [invalid(at.child('lendablePercent'), lendablePercent, 'must be between 0 and 100, inclusive')]
      : []),
  ];
}

function validateLimited(limited: Limited, at: FieldPath): FieldError[] {
  const errors = validateShares(limited, at);
  const { borrowingLimitPercent: borrowing = 0, limitResponse } = limited;
  if (borrowing < 0) errors.push(invalid(at.child('borrowingLimitPercent'), borrowing, 'if specified, must be a non-negative integer'));
  const { type = '', queuing } = limitResponse ?? {};
  const place = at.child('limitResponse', 'queuing');
  if (type === 'Queue')
    errors.push(
      ...(queuing ? validateQueuing(queuing, place) : [required(place, 'must not be empty if limited.limitResponse.type is Limited')]),
    );
  else if (type !== 'Reject') errors.push(notSupported(at.child('limitResponse', 'type'), type, ['Queue', 'Reject']));
  else if (queuing) errors.push(forbiddenField(place, 'must be nil if limited.limitResponse.type is not Limited'));
  return errors;
}

function validate({ metadata, spec: wanted }: PriorityLevelConfiguration): FieldError[] {
  const { type = '', limited, exempt } = wanted ?? {};
  const errors: FieldError[] = [];
  if ((metadata.name === 'exempt') !== (type === 'Exempt'))
    errors.push(invalid(spec.child('type'), type, "type must be 'Exempt' if and only if name is 'exempt'"));
  if (type === 'Exempt') {
    if (limited) errors.push(forbiddenField(spec.child('limited'), 'must be nil if the type is not Limited'));
    return [...errors, ...validateShares(exempt ?? {}, spec.child('exempt'))];
  }
  if (type !== 'Limited') return [...errors, notSupported(spec.child('type'), type, ['Exempt', 'Limited'])];
  if (exempt) errors.push(forbiddenField(spec.child('exempt'), 'must be nil if the type is Limited'));
  return [
    ...errors,
    ...(limited
      ? validateLimited(limited, spec.child('limited'))
      : [required(spec.child('limited'), 'must not be empty when type is Limited')]),
    ...validateFixedSpec(metadata.name, wanted, fixedLevelSpec(metadata.name)),
  ];
}

const queuing = ({ spec: wanted }: PriorityLevelConfiguration) => wanted?.limited?.limitResponse?.queuing;

export const priorityLevelConfiguration = defineKind<PriorityLevelConfiguration>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'PriorityLevelConfiguration',
  plural: 'prioritylevelconfigurations',
  scope: 'Cluster',
  schema: 'io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration',
  storageVersionHash: 'Kir5PVfvNeI=',
  cachedOnDemand: true,
  subresources: [statusSubresource<PriorityLevelConfiguration>('PriorityLevelConfiguration')],
  strategy: {
    tracksGeneration: true,
    setDefaults,
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate: validate,
  },
  columns: [
    nameColumn(),
    textColumn('Type', 'Exempt or Limited.', ({ spec: wanted }) => wanted?.type ?? ''),
    textColumn(
      'NominalConcurrencyShares',
      'Its share of the concurrency limit.',
      ({ spec: wanted }) => wanted?.limited?.nominalConcurrencyShares ?? '<none>',
    ),
    textColumn('Queues', 'How many queues it has.', (object) => queuing(object)?.queues ?? '<none>'),
    textColumn('HandSize', 'The number of queues that each flow can use.', (object) => queuing(object)?.handSize ?? '<none>'),
    textColumn('QueueLengthLimit', 'Requests that may wait in a queue.', (object) => queuing(object)?.queueLengthLimit ?? '<none>'),
    ageColumn(),
  ],
});
