/** Describes the source of a pod's volume or of a PersistentVolume, such as emptyDir, hostPath or CSI. */
import type { PersistentVolume, Volume } from '#api';
import { assignments, type Pairs } from './fields.ts';
import { hanging, type Outline } from './outline.ts';

type PersistentSpec = NonNullable<PersistentVolume['spec']>;
type Sources = Required<Omit<Volume, 'name'> & Pick<PersistentSpec, 'local'>>;

/** Formats a volume's key-value pairs, each with the four leading spaces that kubectl adds there. */
function paddedPairs(label: string, pairs: Pairs, none = '    <none>'): Outline {
  const texts = assignments(pairs).map((text) => `    ${text}`);
  return hanging(label, texts.length ? texts : [none]);
}

const SOURCES: { readonly [Key in keyof Sources]?: (source: Sources[Key], isPersistent: boolean) => Outline } = {
  emptyDir: ({ medium, sizeLimit }) => ({
    Type: "EmptyDir (a temporary directory that shares a pod's lifetime)",
    Medium: medium,
    SizeLimit: sizeLimit ?? '<unset>',
  }),
  hostPath: ({ path, type }, isPersistent) => ({
    Type: 'HostPath (bare host directory volume)',
    Path: path,
    HostPathType: type ?? (isPersistent ? '<none>' : ''),
  }),
  local: ({ path }) => ({ Type: 'LocalVolume (a persistent volume backed by local storage on a node)', Path: path }),
  nfs: ({ server, path, readOnly }) => ({
    Type: 'NFS (an NFS mount that lasts the lifetime of a pod)',
    Server: server,
    Path: path,
    ReadOnly: !!readOnly,
  }),
  csi: (csi) => [
    { Type: 'CSI (a Container Storage Interface (CSI) volume source)', Driver: csi.driver, FSType: csi.fsType },
    { 'VolumeHandle?': 'volumeHandle' in csi && String(csi.volumeHandle), ReadOnly: !!csi.readOnly },
    paddedPairs('VolumeAttributes', csi.volumeAttributes, '<none>'),
  ],
  secret: ({ secretName, optional }) => ({ Type: 'Secret (a volume populated by a Secret)', SecretName: secretName, Optional: !!optional }),
  configMap: ({ name, optional }) => ({ Type: 'ConfigMap (a volume populated by a ConfigMap)', Name: name, Optional: !!optional }),
  persistentVolumeClaim: ({ claimName, readOnly }) => ({
    Type: 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    ClaimName: claimName,
    ReadOnly: !!readOnly,
  }),
  downwardAPI: ({ items }) => ({
    Type: 'DownwardAPI (a volume populated by information about the pod)',
    Items: (items ?? []).map(
      ({ path, fieldRef, resourceFieldRef }) => `${fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? ''} -> ${path}`,
    ),
  }),
  image: ({ reference, pullPolicy }) => ({
    Type: 'Image (a container image or OCI artifact)',
    Reference: reference,
    PullPolicy: pullPolicy,
  }),
  projected: ({ sources }) => [
    { Type: 'Projected (a volume that contains injected data from multiple sources)' },
    sources?.map(({ secret, downwardAPI, configMap, serviceAccountToken }) => [
      secret && { SecretName: secret.name, Optional: !!secret.optional },
      configMap && { ConfigMapName: configMap.name, Optional: !!configMap.optional },
      downwardAPI && { DownwardAPI: true },
      serviceAccountToken && { TokenExpirationSeconds: serviceAccountToken.expirationSeconds ?? 3600 },
    ]),
  ],
  ephemeral: ({ volumeClaimTemplate: claim }) => [
    { Type: 'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)' },
    { StorageClass: claim?.spec.storageClassName, Volume: claim?.spec.volumeName },
    paddedPairs('Labels', claim?.metadata?.labels),
    paddedPairs('Annotations', claim?.metadata?.annotations),
    { Capacity: '', 'Access Modes': '', VolumeMode: claim?.spec.volumeMode },
  ],
};

export function volumeSource(volume: Volume | PersistentSpec, isPersistent = false): Outline {
  const found = Object.entries(volume).find(([key, source]) => source && Object.hasOwn(SOURCES, key));
  return found ? SOURCES[found[0] as keyof Sources]!(found[1] as never, isPersistent) : '<unknown>';
}
