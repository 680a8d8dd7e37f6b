// Validation of a pod's volumes (validation.ValidateVolumes).
import {
  duplicate,
  forbiddenField,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  maybeParseQuantity,
  required,
  validateAnnotations,
  validateLabels,
  type FieldError,
  type FieldPath,
  type ObjectMeta,
} from '#apimachinery';
import type { Release } from '#releases';
import { validateEnum, validateFormat, validateRequired } from '../field-rules.ts';
import type { Volume } from '../types.ts';
import { validateFieldRef, validateResourceFieldRef } from './env-validation.ts';
import { validateLocalPath } from './mount-validation.ts';
import { validateClaimSpec } from './persistentvolumeclaim.ts';
import { requires, sharedSourceChecks, type Source, type SourceChecks, validateDriverName } from './shared-volume-sources.ts';

const volumeFieldPaths = ['metadata.annotations', 'metadata.labels', 'metadata.name', 'metadata.namespace', 'metadata.uid'];
const maxMode = 0o777;

function validateMode(mode: number | undefined, at: FieldPath): FieldError[] {
  if (mode === undefined || (mode >= 0 && mode <= maxMode)) return [];
  return [invalid(at, mode, 'must be a number between 0 and 0777 (octal), both inclusive')];
}

/** Validates a file's path in a volume. Names that start with `..` are reserved for the kubelet. */
function validateFilePath(path: string, at: FieldPath): FieldError[] {
  if (!path) return [required(at)];
  const errors = validateLocalPath(path, at);
  return path.startsWith('..') && !path.startsWith('../') ? [...errors, invalid(at, path, "must not start with '..'")] : errors;
}

function validateItems(items: Source<'secret'>['items'], at: FieldPath): FieldError[] {
  return (items ?? []).flatMap(({ key, path, mode }, index) => {
    const field = at.child('items').index(index);
    return [
      ...validateRequired(field.child('key'), key),
      ...validateFilePath(path, field.child('path')),
      ...validateMode(mode, field.child('mode')),
    ];
  });
}

/** Validates downward API items. As in Kubernetes, the errors' paths omit the item's index. */
function validateDownward(items: Source<'downwardAPI'>['items'], at: FieldPath): FieldError[] {
  return (items ?? []).flatMap(({ path, fieldRef, resourceFieldRef, mode }) => {
    const errors = validateFilePath(path, at.child('path'));
    if (fieldRef) {
      errors.push(...validateFieldRef(fieldRef, at.child('fieldRef'), volumeFieldPaths));
      if (resourceFieldRef) errors.push(invalid(at, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'));
    } else if (!resourceFieldRef) errors.push(required(at, 'one of fieldRef and resourceFieldRef is required'));
    else
      errors.push(
        ...validateRequired(at.child('resourceFieldRef', 'containerName'), resourceFieldRef.containerName),
        ...(resourceFieldRef.containerName || resourceFieldRef.resource
          ? validateResourceFieldRef(resourceFieldRef, at.child('resourceFieldRef'))
          : []),
      );
    return [...errors, ...validateMode(mode, at.child('mode'))];
  });
}

function validateProjected({ defaultMode, sources }: Source<'projected'>, at: FieldPath): FieldError[] {
  const errors = validateMode(defaultMode, at.child('defaultMode'));
  const paths = new Set<string>();
  const checkDuplicatePaths = (items: readonly { path: string }[] | undefined, owner?: string): void => {
    for (const { path } of items ?? []) {
      if (path && paths.has(path)) errors.push(invalid(at, owner ?? path, 'conflicting duplicate paths'));
      paths.add(path);
    }
  };
  (sources ?? []).forEach(({ secret, configMap, downwardAPI, serviceAccountToken: token }, index) => {
    const field = at.child('sources').index(index);
    for (const [name, source] of Object.entries({ secret, configMap })) {
      if (!source) continue;
      errors.push(...validateRequired(field.child(name, 'name'), source.name), ...validateItems(source.items, field.child(name)));
      checkDuplicatePaths(source.items, source.name);
    }
    errors.push(...validateDownward(downwardAPI?.items, field.child('downwardAPI')));
    checkDuplicatePaths(downwardAPI?.items);
    if (token) {
      const seconds = token.expirationSeconds ?? 3600;
      const expiration = field.child('serviceAccountToken', 'expirationSeconds');
      if (seconds < 600) errors.push(invalid(expiration, seconds, 'may not specify a duration less than 10 minutes'));
      if (seconds > 2 ** 32) errors.push(invalid(expiration, seconds, 'may not specify a duration larger than 2^32 seconds'));
      errors.push(...validateFilePath(token.path, at.child('path')));
    }
    if ([secret, configMap, downwardAPI, token].filter(Boolean).length > 1)
      errors.push(forbiddenField(field, 'may not specify more than 1 volume type per source'));
  });
  return errors;
}

function validateCsi({ driver, nodePublishSecretRef: secret }: Source<'csi'>, at: FieldPath): FieldError[] {
  return [
    ...validateDriverName(at.child('driver'), driver),
    ...(secret && !secret.name ? [required(at.child('nodePublishSecretRef', 'name'))] : []),
    ...validateFormat(at.child('name'), secret?.name || undefined, isDns1123Subdomain),
  ];
}

/** Validates the metadata of a claim template, which may have only labels and annotations. */
export function validateTemplateMetadata(metadata: Pick<ObjectMeta, 'labels' | 'annotations'> | undefined, at: FieldPath): FieldError[] {
  const { labels, annotations, ...others } = metadata ?? {};
  return [
    ...validateAnnotations(annotations, at.child('annotations')),
    ...validateLabels(labels, at.child('labels')),
    ...Object.entries(others).flatMap(([name, value]) => (value ? [forbiddenField(at.child(name), 'cannot be set')] : [])),
  ];
}

function validateEphemeral({ volumeClaimTemplate: template }: Source<'ephemeral'>, at: FieldPath): FieldError[] {
  const field = at.child('volumeClaimTemplate');
  if (!template) return [required(field)];
  return [
    ...validateTemplateMetadata(template.metadata, field.child('metadata')),
    ...validateClaimSpec(template.spec, field.child('spec')),
  ];
}

const sourceChecks: SourceChecks = {
  ...sharedSourceChecks,
  emptyDir: ({ sizeLimit }, at) =>
    (maybeParseQuantity(sizeLimit)?.nanos ?? 0n) < 0n
      ? [forbiddenField(at.child('sizeLimit'), 'SizeLimit field must be a valid resource quantity')]
      : [],
  gitRepo: ({ repository, directory = '' }, at) => [
    ...validateRequired(at.child('repository'), repository),
    ...validateLocalPath(directory, at.child('directory')),
  ],
  secret: ({ secretName, defaultMode, items }, at) => [
    ...validateRequired(at.child('secretName'), secretName),
    ...validateMode(defaultMode, at.child('defaultMode')),
    ...validateItems(items, at),
  ],
  persistentVolumeClaim: requires('claimName'),
  downwardAPI: ({ defaultMode, items }, at) => [...validateMode(defaultMode, at.child('defaultMode')), ...validateDownward(items, at)],
  configMap: ({ name, defaultMode, items }, at) => [
    ...validateRequired(at.child('name'), name),
    ...validateMode(defaultMode, at.child('defaultMode')),
    ...validateItems(items, at),
  ],
  projected: validateProjected,
  csi: validateCsi,
  ephemeral: validateEphemeral,
  image: ({ pullPolicy }, at) => validateEnum(at.child('pullPolicy'), pullPolicy, ['Always', 'IfNotPresent', 'Never']),
};
type SourceName = keyof typeof sourceChecks;
/** The volume source types in validation order. If several are set, the first is accepted and the others are reported. */
const sourceNames =
  `emptyDir hostPath gitRepo gcePersistentDisk awsElasticBlockStore secret nfs iscsi glusterfs flocker persistentVolumeClaim rbd
cinder cephfs quobyte downwardAPI fc flexVolume configMap azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk storageos
projected scaleIO csi ephemeral image`.split(/\s/) as SourceName[];

/** How the API server spells these sources in its error about a second volume source. The typo is the real server's. */
const spellingInErrors: Partial<Record<SourceName, string>> = { downwardAPI: 'downwarAPI', cephfs: 'cephFS' };

/** Checks that an ephemeral volume's claim name, `POD-VOLUME`, is a valid object name. */
function validateClaimName({ name, ephemeral }: Volume, podName: string | undefined, at: FieldPath): FieldError[] {
  if (!ephemeral || !podName || !name) return [];
  const claim = `${podName}-${name}`;
  return isDns1123Subdomain(claim).map((message) => invalid(at.child('name'), name, `PVC name ${JSON.stringify(claim)}: ${message}`));
}

function validateSource(volume: Volume, at: FieldPath): FieldError[] {
  const [first, ...others] = sourceNames.filter((name) => volume[name]);
  if (!first) return [required(at, 'must specify a volume type')];
  return [
    ...sourceChecks[first](volume[first] as never, at.child(first === 'gcePersistentDisk' ? 'persistentDisk' : first)),
    ...others.map((name) => forbiddenField(at.child(spellingInErrors[name] ?? name), 'may not specify more than 1 volume type')),
  ];
}

/** Validates a pod's volumes. Also returns the valid ones, which are the only ones that containers may mount. */
export function validateVolumes(
  volumes: readonly Volume[],
  at: FieldPath,
  release: Release,
  podName?: string,
): { errors: FieldError[]; valid: Volume[] } {
  const errors: FieldError[] = [];
  const valid = new Map<string, Volume>();
  // In older releases, a template may omit an image volume's reference.
  const requiresReference = podName !== undefined || release.has('requiresImageVolumeReference');
  volumes.forEach((volume, index) => {
    const field = at.index(index);
    const own = [
      ...(requiresReference && sourceNames.find((name) => volume[name]) === 'image'
        ? validateRequired(field.child('image', 'reference'), volume.image?.reference)
        : []),
      ...validateSource(volume, field),
      ...validateClaimName(volume, podName, field),
      ...validateRequired(field.child('name'), volume.name, isDns1123Label),
    ];
    if (valid.has(volume.name)) own.push(duplicate(field.child('name'), volume.name));
    if (own.length === 0) valid.set(volume.name, volume);
    errors.push(...own);
  });
  return { errors, valid: [...valid.values()] };
}
