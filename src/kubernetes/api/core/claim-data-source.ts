// Syncs and validates a claim's `dataSource` and `dataSourceRef` (api/persistentvolumeclaim/util.go).
import { goValue, invalid, isDns1123Label, isDns1123Subdomain, required, type FieldError, type FieldPath } from '#apimachinery';
import { validateFormat } from '../field-rules.ts';
import type { PersistentVolumeClaimSpec } from '../types.ts';

type Reference = NonNullable<PersistentVolumeClaimSpec['dataSource']>;

const isClaimOrSnapshot = ({ apiGroup, kind }: Reference): boolean =>
  apiGroup ? apiGroup === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot' : kind === 'PersistentVolumeClaim';

/**
 * Copies whichever of `dataSource` and `dataSourceRef` is set to the other, in place. A `dataSource` without a `dataSourceRef` is dropped
 * unless it names a claim or a snapshot.
 */
export function normalizeDataSources(spec: PersistentVolumeClaimSpec = {}, old: PersistentVolumeClaimSpec = {}): void {
  const hadSource = Boolean(old.dataSource ?? old.dataSourceRef);
  if (spec.dataSource && !spec.dataSourceRef && !hadSource && !isClaimOrSnapshot(spec.dataSource)) delete spec.dataSource;
  if (spec.dataSource) spec.dataSourceRef ??= { ...spec.dataSource };
  else if (spec.dataSourceRef) spec.dataSource = { ...spec.dataSourceRef };
}

function validateReference(reference: Reference | undefined, at: FieldPath): FieldError[] {
  if (!reference) return [];
  const { apiGroup, kind, name } = reference;
  const errors = [...(name ? [] : [required(at.child('name'))]), ...(kind ? [] : [required(at.child('kind'))])];
  if (apiGroup) errors.push(...validateFormat(at.child('apiGroup'), apiGroup, isDns1123Subdomain));
  else if (kind !== 'PersistentVolumeClaim')
    errors.push(invalid(at, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"));
  return errors;
}

/** Validates `dataSource` and `dataSourceRef`. `at` is the path of the claim's spec. */
export function validateDataSources({ dataSource, dataSourceRef }: PersistentVolumeClaimSpec, at: FieldPath): FieldError[] {
  const errors = [...validateReference(dataSource, at.child('dataSource')), ...validateReference(dataSourceRef, at.child('dataSourceRef'))];
  // Only a claim template gets here with a namespace. A claim's own `dataSourceRef` has already been dropped if it had one, because that
  // feature gate is off.
  if (dataSourceRef?.namespace) {
    errors.push(...validateFormat(at.child('dataSourceRef', 'namespace'), dataSourceRef.namespace, isDns1123Label));
    if (dataSource) errors.push(invalid(at, 'dataSource', 'may not be specified when dataSourceRef.namespace is specified'));
  } else if (
    dataSource &&
    dataSourceRef &&
    (['apiGroup', 'kind', 'name'] as const).some((field) => (dataSource[field] ?? null) !== (dataSourceRef[field] ?? null))
  )
    errors.push(invalid(at, goValue('"dataSource"', '{}'), 'must match dataSourceRef'));
  return errors;
}
