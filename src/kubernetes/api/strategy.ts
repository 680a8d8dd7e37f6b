// The generic part of creating and updating objects (rest.BeforeCreate, rest.BeforeUpdate) around a kind's own strategy.
import { formatTime, semanticEqual, type FieldError, type KubeObject, type ObjectMeta } from '#apimachinery';
import type { Release } from '#releases';
import { templateWarnings } from './core/pod-warnings.ts';
import { equalAs } from './schema/semantic-equality.ts';
import type { Kind, Strategy, StrategyContext, Subresource } from './kind.ts';
import { errorsOfChange, keepStoredTemplate } from './stored-objects.ts';
import { dropDisabledFields } from './feature-gates.ts';
import { validateChangedMetadata, validateNewMetadata } from './metadata-rules.ts';
import { rewordFor, rewordWarnings } from './error-wording.ts';
import { validateStrictAddresses } from './strict-addresses.ts';

const tracksGeneration = (
  { tracksGeneration: setting = false }: Pick<Kind['strategy'], 'tracksGeneration'>,
  { release }: StrategyContext,
): boolean => (typeof setting === 'boolean' ? setting : release.has(setting));

/** The longest usable `generateName` prefix. It leaves room for the random suffix within 63 characters. */
const maxGeneratedPrefix = 58;
const generatedSuffixLength = 5;

function generateName(prefix: string, context: Pick<StrategyContext, 'randomSuffix'>): string {
  return prefix.slice(0, maxGeneratedPrefix) + context.randomSuffix(generatedSuffixLength);
}

/**
 * Prepares a new object in place: sets its generated name, UID, creation time and generation, and runs the kind's hooks. Returns the
 * validation errors.
 */
export function beforeCreate<T extends KubeObject>(kind: Kind<T>, object: T, context: StrategyContext): FieldError[] {
  const { metadata } = object;
  if (!metadata.name && metadata.generateName) metadata.name = generateName(metadata.generateName, context);
  metadata.name ??= '';
  metadata.uid = context.newUid();
  metadata.creationTimestamp = formatTime(context.nowMs);
  delete metadata.selfLink;
  delete metadata.deletionTimestamp;
  delete metadata.deletionGracePeriodSeconds;
  delete metadata.generation;
  if (tracksGeneration(kind.strategy, context)) metadata.generation = 1;
  if (!kind.ownSchema) dropDisabledFields(kind.kind, object, context.release, undefined, context.warn);
  kind.strategy.prepareForCreate?.(object, context);
  object.metadata = inMetaOrder(object.metadata);
  return rewordFor(context.release, [
    ...validateNewMetadata(kind, object.metadata, context.release),
    ...(kind.strategy.validate?.(object, context) ?? []),
    ...validateStrictAddresses(kind, object, context.release),
  ]);
}

/** Whether the generation should increase. Status never counts, and labels and annotations only if the kind opts in. */
function changesDesiredState<T extends KubeObject>(kind: Kind<T>, object: T, old: T, subresource: Subresource<T> | undefined): boolean {
  const desired = ({ metadata, status, apiVersion, kind: _kind, ...rest }: KubeObject & { status?: unknown }): object => rest;
  if (kind.strategy.countsAnnotations && !subresource && !semanticEqual(object.metadata.annotations, old.metadata.annotations)) return true;
  if (kind.strategy.countsLabels && !semanticEqual(object.metadata.labels, old.metadata.labels)) return true;
  const [now, before] = [desired(object), desired(old)];
  return kind.ownSchema ? !semanticEqual(now, before) : !equalAs(kind.schema, now, before);
}

/**
 * Prepares an update in place: restores system-owned metadata, runs the kind's or subresource's hooks, and updates the generation. Returns
 * the validation errors.
 */
export function beforeUpdate<T extends KubeObject>(
  kind: Kind<T>,
  object: T,
  old: T,
  context: StrategyContext,
  subresource?: Subresource<T>,
): FieldError[] {
  const { metadata } = object;
  const oldMetadata = old.metadata;
  metadata.name ||= oldMetadata.name;
  if (!metadata.namespace && oldMetadata.namespace) metadata.namespace = oldMetadata.namespace;
  metadata.uid ||= oldMetadata.uid;
  metadata.creationTimestamp ||= oldMetadata.creationTimestamp;
  delete metadata.selfLink;
  for (const key of ['deletionTimestamp', 'deletionGracePeriodSeconds', 'generation'] as const) restoreField(metadata, oldMetadata, key);
  if (oldMetadata.generateName && !metadata.generateName) metadata.generateName = oldMetadata.generateName;
  const { strategy } = subresource ?? {};
  // A pod's status update gets the stored spec back, so only its status needs checking.
  const gated = kind.kind === 'Pod' && subresource?.name === 'status' ? { ...object, spec: undefined } : object;
  if (!kind.ownSchema) dropDisabledFields(kind.kind, gated, context.release, old, context.warn);
  if (!subresource && kind.group === 'apps') keepStoredTemplate(object, old);
  if (strategy) strategy.prepareForUpdate(object, old, context);
  else kind.strategy.prepareForUpdate?.(object, old, context);
  if (tracksGeneration(kind.strategy, context) && changesDesiredState(kind, object, old, subresource)) {
    object.metadata.generation = (oldMetadata.generation ?? 0) + 1;
  }
  object.metadata = inMetaOrder(object.metadata);
  const validatorOf =
    (rule: Strategy<T>['validateUpdate']) =>
    (now: T, before: T): FieldError[] => [
      ...validateChangedMetadata(kind, now.metadata, before.metadata, context.release),
      ...(rule?.(now, before, context) ?? []),
      ...validateStrictAddresses(kind, now, context.release, before),
    ];
  const { validateUpdate, validateStatus } = kind.strategy;
  const isStatus = subresource?.name === 'status';
  const validate = validatorOf((isStatus && validateStatus) || (strategy ? strategy.validateUpdate : validateUpdate));
  if (validate(object, old).length === 0) return [];
  // Ignore the errors that the stored object already has. Except for status updates, find those with the main resource's validation: a
  // subresource may reject even an unchanged object, as resize does for a static pod, and that error must still be reported.
  const errors = errorsOfChange(kind, [object, old], context.release, validate, isStatus ? validate : validatorOf(validateUpdate));
  return rewordFor(context.release, errors);
}

function restoreField<K extends keyof ObjectMeta>(metadata: ObjectMeta, oldMetadata: ObjectMeta, key: K): void {
  if (oldMetadata[key] === undefined) delete metadata[key];
  else metadata[key] = oldMetadata[key];
}

/** The order in which Kubernetes writes an object's metadata. */
export const metadataOrder: readonly (keyof ObjectMeta)[] = [
  'name',
  'generateName',
  'namespace',
  'selfLink',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'labels',
  'annotations',
  'ownerReferences',
  'finalizers',
  'managedFields',
];

/** Returns a copy of the metadata with its fields in `metadataOrder`, and without the unset ones. */
function inMetaOrder(metadata: ObjectMeta): ObjectMeta {
  const ordered: Partial<Record<keyof ObjectMeta, unknown>> = {};
  for (const key of metadataOrder) if (metadata[key] !== undefined && metadata[key] !== null) ordered[key] = metadata[key];
  return ordered as ObjectMeta;
}

/** Texts for Warning headers about an object. */
export function warningsFor<T extends KubeObject>(
  kind: Kind<T>,
  object: T,
  release: Release,
  old?: T,
  subresource?: Subresource<T>,
): string[] {
  if (subresource) return old ? (subresource.strategy?.warnings?.(object, old) ?? []) : [];
  const own = kind.strategy.warnings?.(object, old, release) ?? [];
  return rewordWarnings(release, [...own, ...(kind.ownSchema ? [] : templateWarnings(object, old))]);
}

/** Value of a selectable field of an object; undefined if the kind does not support it. */
export function selectableFieldOf<T extends KubeObject>(kind: Kind<T>, object: T, field: string): string | undefined {
  if (field === 'metadata.name') return object.metadata.name;
  if (field === 'metadata.namespace' && kind.scope === 'Namespaced') return object.metadata.namespace ?? '';
  return kind.selectableFields.find((selectable) => selectable.name === field)?.value(object);
}
