// PriorityClass: a name for a pod priority (registry/scheduling/priorityclass).
import { forbiddenField, notSupported, path, required, type FieldError } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { ageColumn, integerColumn, nameColumn, textColumn } from '../tables.ts';
import type { PriorityClass } from '../types.ts';

/** The maximum for user-defined classes. Only the two system classes are higher. */
const highestUserPriority = 1_000_000_000;
/** The classes every cluster has, and their values. */
const systemPriorityClasses: Readonly<Record<string, number>> = Object.freeze({
  'system-cluster-critical': 2_000_000_000,
  'system-node-critical': 2_000_001_000,
});

function validateClass(object: PriorityClass): FieldError[] {
  const errors: FieldError[] = [];
  const { name } = object.metadata;
  if (name.startsWith('system-') && systemPriorityClasses[name] !== object.value) {
    const detail =
      "priority class names with 'system-' prefix are reserved for system use only. error: " +
      `${name} is not a known system priority class`;
    errors.push(forbiddenField(path('metadata', 'name'), detail));
  } else if (!name.startsWith('system-') && object.value > highestUserPriority) {
    errors.push(forbiddenField(path('value'), `maximum allowed value of a user defined priority is ${highestUserPriority}`));
  }
  const policy: string | undefined = object.preemptionPolicy;
  if (policy === '') errors.push(required(path('preemptionPolicy')));
  else if (policy && policy !== 'PreemptLowerPriority' && policy !== 'Never')
    errors.push(notSupported(path('preemptionPolicy'), policy, ['PreemptLowerPriority', 'Never']));
  return errors;
}

function validateClassUpdate(object: PriorityClass, old: PriorityClass): FieldError[] {
  const errors: FieldError[] = [];
  if (object.value !== old.value) errors.push(forbiddenField(path('value'), 'may not be changed in an update.'));
  if (object.preemptionPolicy !== old.preemptionPolicy) {
    errors.push({
      reason: 'FieldValueInvalid',
      field: 'preemptionPolicy',
      message: `Invalid value: "${object.preemptionPolicy ?? ''}": field is immutable`,
    });
  }
  return errors;
}

export const priorityClass = defineKind<PriorityClass>({
  group: 'scheduling.k8s.io',
  version: 'v1',
  kind: 'PriorityClass',
  plural: 'priorityclasses',
  shortNames: ['pc'],
  scope: 'Cluster',
  schema: 'io.k8s.api.scheduling.v1.PriorityClass',
  storageVersionHash: '1QwjyaZjj3Y=',
  strategy: {
    // The generation starts at 1 and never grows.
    prepareForCreate({ metadata }) {
      metadata.generation = 1;
    },
    setDefaults(object) {
      object.preemptionPolicy ??= 'PreemptLowerPriority';
    },
    validate: validateClass,
    validateUpdate: validateClassUpdate,
  },
  columns: [
    nameColumn(),
    integerColumn('Value', 'The priority of pods in this class.', (object) => object.value),
    {
      name: 'Global-Default',
      type: 'boolean',
      format: '',
      description: 'Whether pods without a class get this one.',
      priority: 0,
      value: (object) => object.globalDefault ?? false,
    },
    ageColumn(),
    textColumn('PreemptionPolicy', 'Whether these pods can preempt pods with a lower priority.', (object) => object.preemptionPolicy ?? ''),
  ],
});
