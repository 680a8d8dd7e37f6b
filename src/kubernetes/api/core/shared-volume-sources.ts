// Validates the volume sources that pods and PersistentVolumes share. Of these, the lab can mount only hostPath and nfs.
import {
  invalid,
  isDns1123Label,
  isInRange,
  notSupported,
  required,
  type FieldError,
  type FieldPath,
  isDns1123Subdomain,
  tooLong,
} from '#apimachinery';
import { validateEnum, validateFormat, validateRequired } from '../field-rules.ts';
import type { Volume } from '../types.ts';

type SourceName = Exclude<keyof Volume, 'name'>;
export type Source<N extends SourceName> = NonNullable<Volume[N]>;
export type SourceChecks = { [N in SourceName]-?: (source: Source<N>, at: FieldPath) => FieldError[] };

const hostPathTypes = ['', 'BlockDevice', 'CharDevice', 'Directory', 'DirectoryOrCreate', 'File', 'FileOrCreate', 'Socket'];
const iscsiName = /^(iqn\.\d{4}-\d{2}\.[a-zA-Z0-9-.]+:[^,;*&$|\s]+|eui.[a-zA-Z0-9]{16}|naa.[a-zA-Z0-9]{32})$/;
const managedDiskUri = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const blobUri = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

/** Rejects `..` in a host path. */
export const hasNoBacksteps = (text: string): string[] => (text.split('/').includes('..') ? ["must not contain '..'"] : []);

/** Returns a check that the named fields aren't empty. */
export const requires =
  <T>(...names: (keyof T & string)[]) =>
  (source: T, at: FieldPath): FieldError[] =>
    names.flatMap((name) => (String(source[name] ?? '') ? [] : [required(at.child(name))]));

const validatePartition = (partition: number | undefined, at: FieldPath): FieldError[] =>
  validateFormat(at.child('partition'), partition, (value) => (value >= 0 && value <= 255 ? [] : isInRange(value, 1, 255)));

const validateLun = (lun: number | undefined, at: FieldPath): FieldError[] =>
  validateFormat(at.child('lun'), lun, (value) => isInRange(value, 0, 255));

const validateSecretName = (reference: { name?: string } | undefined, at: FieldPath): FieldError[] =>
  reference ? validateRequired(at.child('secretRef', 'name'), reference.name) : [];

/** Checks an iSCSI source. `hint` is appended to the error if a name doesn't start with iqn, eui or naa. */
export function validateIscsi(source: Source<'iscsi'>, at: FieldPath, hint = ' starting with iqn, eui, or naa'): FieldError[] {
  const isName = (name: string): string[] =>
    iscsiName.test(name) ? [] : [`must be valid format${/^(iqn|eui|naa)/.test(name) ? '' : hint}`];
  return [
    ...validateRequired(at.child('targetPortal'), source.targetPortal),
    ...validateRequired(at.child('iqn'), source.iqn, isName),
    ...validateLun(source.lun, at),
    ...((source.chapAuthDiscovery || source.chapAuthSession) && !source.secretRef ? [required(at.child('secretRef'))] : []),
    ...validateFormat(at.child('initiatorname'), source.initiatorName, isName),
  ];
}

function validateAzureDisk({ diskName, diskURI, cachingMode, kind = 'Shared' }: Source<'azureDisk'>, at: FieldPath): FieldError[] {
  const [prefix, form] = kind === 'Managed' ? ['/subscriptions/', managedDiskUri] : ['https://', blobUri];
  return [
    ...validateRequired(at.child('diskName'), diskName),
    ...validateRequired(at.child('diskURI'), diskURI),
    ...validateEnum(at.child('cachingMode'), cachingMode, ['None', 'ReadOnly', 'ReadWrite']),
    ...validateEnum(at.child('kind'), kind, ['Dedicated', 'Managed', 'Shared']),
    ...(diskURI.startsWith(prefix) ? [] : [notSupported(at.child('diskURI'), diskURI, [form])]),
  ];
}

function validateQuobyte({ registry, tenant = '', volume }: Source<'quobyte'>, at: FieldPath): FieldError[] {
  const detail = 'must be a host:port pair or multiple pairs separated by commas';
  const errors: FieldError[] = [];
  if (!registry) errors.push(required(at.child('registry'), detail));
  else if (tenant.length > 64) errors.push(required(at.child('tenant'), 'must be a UUID and may not exceed a length of 64 characters'));
  else if (!registry.split(',').every((pair) => /^(\[[^\]]*\]|[^:]*):[^:]*$/.test(pair)))
    errors.push(invalid(at.child('registry'), registry, detail));
  return [...errors, ...validateRequired(at.child('volume'), volume)];
}

function validateFibreChannel({ targetWWNs, wwids, lun }: Source<'fc'>, at: FieldPath): FieldError[] {
  const field = at.child('targetWWNs');
  if (!targetWWNs) return wwids ? [] : [required(field, 'must specify either targetWWNs or wwids, but not both')];
  return [
    ...(wwids ? [invalid(field, targetWWNs, 'targetWWNs and wwids can not be specified simultaneously')] : []),
    ...(lun === undefined ? [required(at.child('lun'), 'lun is required if targetWWNs is specified')] : validateLun(lun, at)),
  ];
}

function validateFlocker({ datasetName, datasetUUID }: Source<'flocker'>, at: FieldPath): FieldError[] {
  if (!datasetName && !datasetUUID) return [required(at, 'one of datasetName and datasetUUID is required')];
  return [
    ...(datasetName && datasetUUID ? [invalid(at, 'resource', 'datasetName and datasetUUID can not be specified simultaneously')] : []),
    ...(datasetName?.includes('/') ? [invalid(at.child('datasetName'), datasetName, "must not contain '/'")] : []),
  ];
}

export const sharedSourceChecks = {
  hostPath: ({ path, type }, at) => [
    ...validateRequired(at.child('path'), path, hasNoBacksteps),
    ...validateEnum(at.child('type'), path ? type : undefined, hostPathTypes),
  ],
  nfs: ({ server, path }, at) => [
    ...validateRequired(at.child('server'), server),
    ...validateRequired(at.child('path'), path),
    ...(path.startsWith('/') ? [] : [invalid(at.child('path'), path, 'must be an absolute path')]),
  ],
  gcePersistentDisk: ({ pdName, partition }, at) => [...validateRequired(at.child('pdName'), pdName), ...validatePartition(partition, at)],
  awsElasticBlockStore: ({ volumeID, partition }, at) => [
    ...validateRequired(at.child('volumeID'), volumeID),
    ...validatePartition(partition, at),
  ],
  iscsi: validateIscsi,
  glusterfs: requires('endpoints', 'path'),
  flocker: validateFlocker,
  rbd: requires('monitors', 'image'),
  cinder: ({ volumeID, secretRef }, at) => [...validateRequired(at.child('volumeID'), volumeID), ...validateSecretName(secretRef, at)],
  cephfs: requires('monitors'),
  quobyte: validateQuobyte,
  fc: validateFibreChannel,
  flexVolume: ({ driver, options = {} }, at) => [
    ...validateRequired(at.child('driver'), driver),
    ...Object.keys(options)
      .filter((key) => /^([^/]*\.)?(kubernetes|k8s)\.io(\/|$)/i.test(key))
      .map((key) => invalid(at.child('options').key(key), key, 'kubernetes.io and k8s.io namespaces are reserved')),
  ],
  azureFile: requires('secretName', 'shareName'),
  vsphereVolume: requires('volumePath'),
  photonPersistentDisk: requires('pdID'),
  portworxVolume: requires('volumeID'),
  azureDisk: validateAzureDisk,
  storageos: ({ volumeName, volumeNamespace, secretRef }, at) => [
    ...validateRequired(at.child('volumeName'), volumeName, isDns1123Label),
    ...validateFormat(at.child('volumeNamespace'), volumeNamespace, isDns1123Label),
    ...validateSecretName(secretRef, at),
  ],
  scaleIO: requires('gateway', 'system', 'volumeName'),
} satisfies Partial<SourceChecks>;

const maxDriverName = 63;

/** Checks the name of a CSI driver, ignoring case. */
export function validateDriverName(field: FieldPath, name: string): FieldError[] {
  return [
    ...(name ? [] : [required(field)]),
    ...(name.length > maxDriverName ? [tooLong(field, maxDriverName)] : []),
    ...validateFormat(field, name, (text) => isDns1123Subdomain(text.toLowerCase())),
  ];
}
