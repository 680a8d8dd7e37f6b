// Validation of PersistentVolumes (validation.ValidatePersistentVolumeSpec).
import {
  forbiddenField,
  goValue,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  maybeParseQuantity,
  notSupported,
  path,
  required,
  semanticEqual,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { validateEnum, validateFormat, validateImmutable, validateRequired } from '../field-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { PersistentVolume } from '../types.ts';
import { validateAccessModes, volumeModes } from './access-modes.ts';
import { validateNodeSelector } from './scheduling-validation.ts';
import { hasNoBacksteps, sharedSourceChecks, validateIscsi, type Source, validateDriverName } from './shared-volume-sources.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import type { Validation } from '../kind.ts';

type Spec = NonNullable<PersistentVolume['spec']>;

const at = path('spec');
const csiSecrets = ['controllerPublishSecretRef', 'controllerExpandSecretRef', 'nodePublishSecretRef', 'nodeExpandSecretRef'] as const;

function validateCsi(csi: NonNullable<Spec['csi']>, field: FieldPath): FieldError[] {
  return [
    ...validateDriverName(field.child('driver'), csi.driver),
    ...validateRequired(field.child('volumeHandle'), csi.volumeHandle),
    ...csiSecrets.flatMap((name) => {
      const secret = csi[name];
      if (!secret) return [];
      return [
        ...validateRequired(field.child(name, 'name'), secret.name, isDns1123Subdomain),
        ...validateRequired(field.child(name, 'namespace'), secret.namespace, isDns1123Label),
      ];
    }),
  ];
}

/** Extends a volume source's check, so that its `secretRef`, if set, must have a namespace. */
const withSecretNamespace =
  <T>(check: (source: T, field: FieldPath) => FieldError[]) =>
  (source: T & { secretRef?: { namespace?: string } }, field: FieldPath): FieldError[] => [
    ...check(source, field),
    ...(source.secretRef ? validateRequired(field.child('secretRef', 'namespace'), source.secretRef.namespace) : []),
  ];

const sourceChecks = {
  ...sharedSourceChecks,
  iscsi: (source: Source<'iscsi'>, field: FieldPath) => validateIscsi(source, field, ''),
  cinder: withSecretNamespace(sharedSourceChecks.cinder),
  storageos: withSecretNamespace(sharedSourceChecks.storageos),
  local: (source: { path: string }, field: FieldPath) => validateRequired(field.child('path'), source.path, hasNoBacksteps),
  csi: validateCsi,
};
/** The volume source types in validation order. If several are set, the first is accepted and the others are reported. */
const sourceNames =
  `hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile
vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi`.split(/\s/) as (keyof typeof sourceChecks)[];

function validateSource(spec: Spec, field: FieldPath): FieldError[] {
  const present = sourceNames.filter((name) => spec[name]);
  if (present.length === 0) return [required(field, 'must specify a volume type')];
  return present.flatMap((name, index) => {
    // Accept a flexVolume as a second source, because Kubernetes omits that check.
    if (index > 0 && name !== 'flexVolume')
      return [forbiddenField(field.child(name === 'cephfs' ? 'cephFS' : name), 'may not specify more than 1 volume type')];
    const errors = sourceChecks[name](spec[name] as never, field.child(name === 'gcePersistentDisk' ? 'persistentDisk' : name));
    return name === 'local' && !spec.nodeAffinity
      ? [...errors, required(field.child('nodeAffinity'), 'Local volume requires node affinity')]
      : errors;
  });
}

/** Validates the inline volume spec in a VolumeAttachment. It must have a CSI source, and no fields that concern binding to a claim. */
export function validateInlineVolume(spec: Spec, field: FieldPath): FieldError[] {
  const context = 'in the context of inline volumes';
  const refuse = (name: keyof Spec): FieldError[] =>
    spec[name] ? [forbiddenField(field.child(name), `may not be specified ${context}`)] : [];
  const only = (name: keyof Spec, value: string, detail: string): FieldError[] =>
    (spec[name] ?? value) === value ? [] : [forbiddenField(field.child(name), detail)];
  return [
    ...refuse('claimRef'),
    ...refuse('capacity'),
    ...(spec.csi ? [] : [required(field.child('csi'), `has to be specified ${context}`)]),
    ...validateAccessModes(spec.accessModes, field.child('accessModes'), ''),
    ...only('persistentVolumeReclaimPolicy', 'Retain', `may only be Retain ${context}`),
    ...refuse('nodeAffinity'),
    ...validateSource(spec, field),
    ...refuse('storageClassName'),
    ...only('volumeMode', 'Filesystem', `may not specify volumeMode other than Filesystem ${context}`),
  ];
}

function validateCapacity(capacity: Readonly<Record<string, string | number>> | undefined): FieldError[] {
  const field = at.child('capacity');
  const amounts = Object.entries(capacity ?? {});
  const errors = amounts.length ? [] : [required(field)];
  if (capacity?.['storage'] === undefined || amounts.length > 1) errors.push(notSupported(field, goSyntax('R', capacity), ['storage']));
  for (const [name, amount] of amounts) {
    const nanos = maybeParseQuantity(amount)?.nanos ?? 0n;
    if (nanos < 0n) errors.push(invalid(field.key(name), goValue(String(nanos / 1_000_000_000n)), 'must be a valid resource quantity'));
    if (nanos <= 0n) errors.push(invalid(field.key(name), String(amount), 'must be greater than zero'));
  }
  return errors;
}

function validateNodeAffinity({ nodeAffinity }: Spec): FieldError[] {
  if (!nodeAffinity) return [];
  const field = at.child('nodeAffinity', 'required');
  return nodeAffinity.required
    ? validateNodeSelector(nodeAffinity.required, field)
    : [required(field, 'must specify required node constraints')];
}

function validateAttributesClass({ volumeAttributesClassName: name, csi }: Spec): FieldError[] {
  if (name === undefined) return [];
  const field = at.child('volumeAttributesClassName');
  const errors = name ? validateFormat(field, name, isDns1123Subdomain) : [required(field, 'an empty string is disallowed')];
  return csi ? errors : [...errors, required(at.child('csi'), 'has to be specified when using volumeAttributesClassName')];
}

function validateVolume({ spec = {} }: PersistentVolume): FieldError[] {
  const policy = at.child('persistentVolumeReclaimPolicy');
  const recyclesRoot = spec.persistentVolumeReclaimPolicy === 'Recycle' && /^\/+$/.test(spec.hostPath?.path ?? '');
  return [
    ...validateAccessModes(spec.accessModes, at.child('accessModes'), ''),
    ...validateCapacity(spec.capacity),
    ...validateEnum(policy, spec.persistentVolumeReclaimPolicy, ['Delete', 'Recycle', 'Retain']),
    ...validateNodeAffinity(spec),
    ...validateSource(spec, at),
    ...(recyclesRoot ? [forbiddenField(policy, "may not be 'recycle' for a hostPath mount of '/'")] : []),
    ...validateFormat(at.child('storageClassName'), spec.storageClassName || undefined, isDns1123Subdomain),
    ...validateEnum(at.child('volumeMode'), spec.volumeMode, volumeModes),
    ...validateAttributesClass(spec),
  ];
}

function validateVolumeUpdate(object: PersistentVolume, old: PersistentVolume): FieldError[] {
  const errors = validateVolume(object);
  const [now, before] = [{ ...object.spec }, old.spec ?? {}];
  // Allow an update to add `controllerExpandSecretRef` if it wasn't set before.
  if (now.csi && !before.csi?.controllerExpandSecretRef) now.csi = { ...now.csi, controllerExpandSecretRef: undefined };
  if (!sourceNames.every((name) => equalAs('core.v1.PersistentVolumeSpec', { [name]: now[name] }, { [name]: before[name] })))
    errors.push(forbiddenField(at.child('persistentvolumesource'), 'spec.persistentvolumesource is immutable after creation'));
  errors.push(...validateImmutable(path('volumeMode'), now.volumeMode, before.volumeMode));
  if (before.nodeAffinity && !semanticEqual(now.nodeAffinity, before.nodeAffinity)) {
    const detail = 'field is immutable, except for updating from beta label to GA';
    errors.push(invalid(path('nodeAffinity'), goSyntax('*VolumeNodeAffinity', now.nodeAffinity), detail));
  }
  if (before.volumeAttributesClassName && now.volumeAttributesClassName === undefined)
    errors.push(forbiddenField(at.child('volumeAttributesClassName'), 'update from non-nil value to nil is forbidden'));
  return errors;
}

export const persistentVolumeValidation: Validation<PersistentVolume> = {
  validate: validateVolume,
  validateUpdate: validateVolumeUpdate,
};
