// ReplicaSet: keeps a number of identical pods running (registry/apps/replicaset).
import { path, type FieldError, type LabelSelector } from '#apimachinery';
import { defaultPodSpec } from '../core/pod-defaults.ts';
import { defineKind } from '../define-kind.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, integerColumn, nameColumn } from '../tables.ts';
import type { ReplicaSet } from '../types.ts';
import {
  scaleSubresource,
  validateNotNegative,
  validateSelectorAndTemplate,
  validateSelectorUnchanged,
  workloadColumns,
  type Workload,
} from './workload.ts';
import { replicaStatusValidation } from './status-validation.ts';
import type { ValidationContext } from '../kind.ts';

function validate(object: ReplicaSet, { release }: ValidationContext): FieldError[] {
  const { replicas, minReadySeconds } = object.spec ?? {};
  return [
    ...validateNotNegative(replicas, path('spec', 'replicas')),
    ...validateNotNegative(minReadySeconds, path('spec', 'minReadySeconds')),
    ...validateSelectorAndTemplate(object as Workload, release),
  ];
}

export const replicaSet = defineKind<ReplicaSet>({
  group: 'apps',
  version: 'v1',
  kind: 'ReplicaSet',
  plural: 'replicasets',
  shortNames: ['rs'],
  categories: ['all'],
  schema: 'io.k8s.api.apps.v1.ReplicaSet',
  storageVersionHash: 'P1RzHs8/mWQ=',
  subresources: [
    scaleSubresource<ReplicaSet & { spec?: { selector?: LabelSelector } }>(),
    statusSubresource<ReplicaSet>('ReplicaSet', replicaStatusValidation(['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'])),
  ],
  strategy: {
    tracksGeneration: true,
    setDefaults(object) {
      if (!object.spec) return;
      object.spec.replicas ??= 1;
      if (object.spec.template?.spec) defaultPodSpec(object.spec.template.spec);
    },
    prepareForCreate(object) {
      object.status = { replicas: 0 };
    },
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate: (object, old, context) => [
      ...validate(object, context),
      ...validateSelectorUnchanged(object as Workload, old as Workload),
    ],
  },
  columns: [
    nameColumn(),
    integerColumn('Desired', 'The desired number of replicas.', (object) => object.spec?.replicas ?? 0),
    integerColumn('Current', 'The current number of replicas.', (object) => object.status?.replicas ?? 0),
    integerColumn('Ready', 'Pods that are ready.', (object) => object.status?.readyReplicas ?? 0),
    ageColumn(),
    ...workloadColumns<ReplicaSet & Workload>(),
  ],
});
