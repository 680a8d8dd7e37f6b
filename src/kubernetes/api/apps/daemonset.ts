// DaemonSet: runs one pod on each eligible node (registry/apps/daemonset).
import { notSupported, path, required, selectorFromMap, type FieldError } from '#apimachinery';
import { defaultPodSpec } from '../core/pod-defaults.ts';
import { defineKind } from '../define-kind.ts';
import { goSyntax } from '../go/syntax.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, integerColumn, nameColumn, textColumn } from '../tables.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import type { DaemonSet } from '../types.ts';
import { countOrPercent, invalidCount, validateCountOrPercent, validateAtMost100Percent } from './rolling-update.ts';
import { validateDaemonTemplate, validateNotNegative, validateSelectorUnchanged, workloadColumns, type Workload } from './workload.ts';
import { validateCollisionCount, validateCounters } from './status-validation.ts';
import type { ValidationContext } from '../kind.ts';

const spec = path('spec');

/** The annotation that counts template changes. It replaces spec.templateGeneration from older API versions. */
const templateGeneration = 'deprecated.daemonset.template.generation';
function setTemplateGeneration({ metadata }: DaemonSet, generation: number): void {
  if (generation > 0) metadata.annotations = { ...metadata.annotations, [templateGeneration]: String(generation) };
}

function setDefaults(object: DaemonSet): void {
  if (!object.spec) return;
  // Kubernetes adds this annotation during decoding, so the request's field manager owns it.
  object.metadata.annotations = { [templateGeneration]: '0', ...object.metadata.annotations };
  const strategy = (object.spec.updateStrategy ??= {});
  strategy.type ||= 'RollingUpdate';
  if (strategy.type === 'RollingUpdate') {
    strategy.rollingUpdate ??= {};
    strategy.rollingUpdate.maxUnavailable ??= 1;
    strategy.rollingUpdate.maxSurge ??= 0;
  }
  object.spec.revisionHistoryLimit ??= 10;
  if (object.spec.template?.spec) defaultPodSpec(object.spec.template.spec);
}

function validateStrategy(object: DaemonSet): FieldError[] {
  const at = spec.child('updateStrategy');
  const strategy = object.spec?.updateStrategy ?? {};
  const { type, rollingUpdate } = strategy;
  if (type === 'OnDelete') return [];
  if (type !== 'RollingUpdate')
    return [notSupported(at, goSyntax('apps.DaemonSetUpdateStrategy', strategy), ['RollingUpdate', 'OnDelete'])];
  if (!rollingUpdate) return [required(at.child('rollingUpdate'))];
  const [unavailableAt, surgeAt] = [at.child('rollingUpdate', 'maxUnavailable'), at.child('rollingUpdate', 'maxSurge')];
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate;
  const errors = [
    ...validateCountOrPercent(maxUnavailable, unavailableAt),
    ...validateCountOrPercent(maxSurge, surgeAt),
    ...validateAtMost100Percent(maxUnavailable, unavailableAt),
    ...validateAtMost100Percent(maxSurge, surgeAt),
  ];
  const [hasUnavailable, hasSurge] = [countOrPercent(maxUnavailable) !== 0, countOrPercent(maxSurge) !== 0];
  if (hasUnavailable && hasSurge) errors.push(invalidCount(surgeAt, maxSurge, 'may not be set when maxUnavailable is non-zero'));
  if (!hasUnavailable && !hasSurge) errors.push(required(unavailableAt, 'cannot be 0 when maxSurge is 0'));
  return errors;
}

function validate(object: DaemonSet, { release }: ValidationContext): FieldError[] {
  return [
    ...validateDaemonTemplate(object as Workload, release),
    ...validateNotNegative(object.spec?.minReadySeconds, spec.child('minReadySeconds')),
    ...validateStrategy(object),
    ...validateNotNegative(object.spec?.revisionHistoryLimit, spec.child('revisionHistoryLimit')),
  ];
}

const counters = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
];

const status = (object: DaemonSet) =>
  object.status ?? { currentNumberScheduled: 0, desiredNumberScheduled: 0, numberMisscheduled: 0, numberReady: 0 };

export const daemonSet = defineKind<DaemonSet>({
  group: 'apps',
  version: 'v1',
  kind: 'DaemonSet',
  plural: 'daemonsets',
  shortNames: ['ds'],
  categories: ['all'],
  schema: 'io.k8s.api.apps.v1.DaemonSet',
  storageVersionHash: 'dd7pWHUlMKQ=',
  subresources: [
    statusSubresource<DaemonSet>('DaemonSet', (object, old) => [
      ...validateCounters(object, counters),
      ...validateCollisionCount(object, old),
    ]),
  ],
  strategy: {
    tracksGeneration: true,
    setDefaults,
    prepareForCreate(object) {
      object.status = { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 };
      setTemplateGeneration(object, 1);
    },
    prepareForUpdate(object, old) {
      keepOldStatus(object, old);
      const generation = Number(old.metadata.annotations?.[templateGeneration] ?? 0);
      setTemplateGeneration(object, generation + (equalAs('core.v1.PodTemplateSpec', object.spec?.template, old.spec?.template) ? 0 : 1));
    },
    validate,
    validateUpdate: (object, old, context) => [
      ...validate(object, context),
      ...validateSelectorUnchanged(object as Workload, old as Workload),
    ],
  },
  columns: [
    nameColumn(),
    integerColumn('Desired', 'Nodes that should run a pod.', (object) => status(object).desiredNumberScheduled),
    integerColumn('Current', 'Nodes that are running a pod.', (object) => status(object).currentNumberScheduled),
    integerColumn('Ready', 'Nodes whose pod is ready.', (object) => status(object).numberReady),
    integerColumn('Up-to-date', 'Nodes whose pod has the current template.', (object) => status(object).updatedNumberScheduled ?? 0),
    integerColumn(
      'Available',
      'Nodes whose pod has been ready for at least minReadySeconds.',
      (object) => status(object).numberAvailable ?? 0,
    ),
    textColumn(
      'Node Selector',
      'Labels of the nodes.',
      (object) => selectorFromMap(object.spec?.template?.spec?.nodeSelector ?? {}).toString() || '<none>',
    ),
    ageColumn(),
    ...workloadColumns<DaemonSet & Workload>(),
  ],
});
