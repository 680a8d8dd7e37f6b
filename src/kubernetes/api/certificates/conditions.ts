// The conditions of a CertificateSigningRequest, which record its approval, denial or failure (apis/certificates/validation).
import {
  duplicate,
  forbiddenField,
  formatTime,
  invalid,
  notSupported,
  path,
  required,
  semanticEqual,
  type FieldError,
} from '#apimachinery';
import type { CertificateSigningRequest } from '../types.ts';

type Condition = NonNullable<NonNullable<CertificateSigningRequest['status']>['conditions']>[number];

const at = path('status', 'conditions');
const decisions = ['Approved', 'Denied'];
/** The condition types that must always be true and can never be removed. */
const finalTypes = [...decisions, 'Failed'];

const conditionsOf = ({ status }: CertificateSigningRequest): Condition[] => status?.conditions ?? [];

/** Fills in each condition's missing `lastUpdateTime` and `lastTransitionTime`, in place. */
export function stampConditions(object: CertificateSigningRequest, old: CertificateSigningRequest, nowMs: number): void {
  const now = formatTime(nowMs);
  for (const condition of conditionsOf(object)) {
    const before = conditionsOf(old).find(({ type, status }) => type === condition.type && status === condition.status);
    condition.lastUpdateTime ??= now;
    condition.lastTransitionTime ??= before?.lastTransitionTime ?? now;
  }
}

/** Restores the stored Approved and Denied conditions, because only the approval subresource may write them. */
export function keepDecisions(object: CertificateSigningRequest, old: CertificateSigningRequest): void {
  const isDecision = ({ type }: Condition): boolean => decisions.includes(type);
  const stored = conditionsOf(old).filter(isDecision);
  if (semanticEqual(conditionsOf(object).filter(isDecision), stored)) return;
  const conditions = [
    ...stored.map((condition) => ({ ...condition })),
    ...conditionsOf(object).filter((condition) => !isDecision(condition)),
  ];
  object.status = { ...object.status, conditions };
  if (!conditions.length) delete object.status.conditions;
}

export function validateConditions(object: CertificateSigningRequest, old: CertificateSigningRequest): FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  conditionsOf(object).forEach(({ type, status }, index) => {
    const field = at.index(index);
    const statuses = finalTypes.includes(type) ? ['True'] : ['False', 'True', 'Unknown'];
    if (!type) errors.push(required(field.child('type')));
    if (!status) errors.push(required(field.child('status')));
    else if (!statuses.includes(status)) errors.push(notSupported(field.child('status'), status, statuses));
    if (decisions.includes(type) && decisions.some((other) => other !== type && seen.has(other)))
      errors.push(invalid(at, type, 'Approved and Denied conditions are mutually exclusive'));
    if (seen.has(type)) errors.push(duplicate(field.child('type'), type));
    seen.add(type);
  });
  const removed = finalTypes.filter((type) => !seen.has(type) && conditionsOf(old).some((condition) => condition.type === type));
  return [...errors, ...removed.map((type) => forbiddenField(at, `updates may not remove a condition of type "${type}"`))];
}
