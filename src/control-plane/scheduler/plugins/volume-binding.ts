/** VolumeBinding: only allows nodes that can reach a pod's volumes, and binds WaitForFirstConsumer claims once a node is chosen. */
import { claimNamesOf, type PersistentVolume, type PersistentVolumeClaim, type Pod, type StorageClass } from '#api';
import { isControlledBy, objectKey } from '#apimachinery';
import { classOf, reservedVolume, resources, SELECTED_NODE, volumeFor, wasBound } from '#client';
import { matchesNodeSelectorTerm } from '#rules';
import { errorMessage } from '#stdlib';
import { unresolvable, type EventInterest, type Handle, type Plugin } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';

/** How long binding may take (VolumeBindingArgs.bindTimeoutSeconds). */
const BIND_TIMEOUT_MS = 600_000;
const CONFLICT = "node(s) didn't match PersistentVolume's node affinity";

const interests: readonly EventInterest[] = [
  { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'] },
  { resource: 'PersistentVolume', actions: ['Add', 'Update'] },
  { resource: 'StorageClass', actions: ['Add', 'Update'] },
  { resource: 'Node', actions: ['Add', 'Update'] },
];

const isBound = (claim: PersistentVolumeClaim): boolean =>
  Boolean(claim.spec?.volumeName) && wasBound(claim) && claim.status?.phase === 'Bound';

/**
 * Whether a node satisfies a volume's node affinity. As in the real scheduler, only labels are compared, so `matchFields` exclude no node.
 */
const isReachable = (volume: PersistentVolume | undefined, { node }: NodeInfo): boolean =>
  volume?.spec?.nodeAffinity?.required?.nodeSelectorTerms.some(({ matchExpressions = [], matchFields = [] }) =>
    matchExpressions.length > 0 ? matchesNodeSelectorTerm({ matchExpressions }, node) : matchFields.length > 0,
  ) ?? true;

/** Whether a class can provision a volume for a node. */
function provisionsFor(storageClass: StorageClass | undefined, { node }: NodeInfo): boolean {
  if (storageClass?.provisioner === 'kubernetes.io/no-provisioner') return false;
  if (!storageClass?.allowedTopologies?.length) return true;
  return storageClass.allowedTopologies.some(
    ({ matchLabelExpressions: all = [] }) =>
      all.length > 0 && all.every(({ key, values }) => values.some((value) => value === node.metadata.labels?.[key])),
  );
}

/** The existing volume chosen for each claim, by claim name. */
type Matches = Map<string, PersistentVolume>;

function matchesOn(node: NodeInfo, claims: readonly PersistentVolumeClaim[], volumes: readonly PersistentVolume[]): Matches {
  const matches: Matches = new Map();
  const free = volumes.filter((volume) => isReachable(volume, node));
  for (const claim of claims) {
    const volume = volumeFor(claim, free);
    if (!volume) continue;
    matches.set(claim.metadata.name, volume);
    free.splice(free.indexOf(volume), 1);
  }
  return matches;
}

/** Returns the reason that a pod can't use a claim on any node, if there is one. */
function claimProblem(pod: Pod, name: string, claim: PersistentVolumeClaim | undefined): string | undefined {
  const isNamed = pod.spec?.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === name);
  const subject = `persistentvolumeclaim "${name}"`;
  if (!claim) return isNamed ? `${subject} not found` : `waiting for ephemeral volume controller to create the ${subject}`;
  if (claim.metadata.deletionTimestamp) return `${subject} is being deleted`;
  if (claim.status?.phase === 'Lost') return `${subject} bound to non-existent persistentvolume "${claim.spec?.volumeName ?? ''}"`;
  if (isNamed || isControlledBy(claim, pod)) return undefined;
  const { namespace = '' } = pod.metadata;
  return `PVC ${namespace}/${name} was not created for pod ${namespace}/${pod.metadata.name} (pod is not owner)`;
}

/** The error for a claim that's deleted while its pod waits for it to be bound. */
function deletionProblem(claim: PersistentVolumeClaim, matches: Matches | undefined): string {
  const subject = matches?.has(claim.metadata.name) ? 'binding' : 'provisioning pvc';
  return `failed to check ${subject}: could not find v1.PersistentVolumeClaim "${objectKey(claim)}"`;
}

export function volumeBinding({ client, storage: { claims, volumes, classes, waitForClaims } }: Handle): Plugin {
  const claimsOf = (pod: Pod): PersistentVolumeClaim[] =>
    claimNamesOf(pod).flatMap((name) => claims.get(`${pod.metadata.namespace ?? ''}/${name}`) ?? []);
  const isDelayed = ({ spec }: PersistentVolumeClaim): boolean =>
    !spec?.volumeName && classes.get(spec?.storageClassName ?? '')?.volumeBindingMode === 'WaitForFirstConsumer';
  /** The nodes chosen for claims whose pods are being bound. The next pod is scheduled before the cache shows that choice. */
  const assumed = new Map<string, string>();
  const selectedNodeOf = (claim: PersistentVolumeClaim): string | undefined =>
    claim.metadata.annotations?.[SELECTED_NODE] ?? assumed.get(objectKey(claim));
  const forget = (_state: unknown, pod: Pod): void => {
    for (const name of claimNamesOf(pod)) assumed.delete(`${pod.metadata.namespace ?? ''}/${name}`);
  };
  return {
    name: 'VolumeBinding',
    interests,
    preFilter(_state, pod) {
      const names = claimNamesOf(pod);
      if (names.length === 0) return undefined;
      for (const name of names) {
        const problem = claimProblem(pod, name, claims.get(`${pod.metadata.namespace ?? ''}/${name}`));
        if (problem) return { status: unresolvable(problem) };
      }
      const isUnbound = claimsOf(pod).some((claim) => !isBound(claim) && !isDelayed(claim));
      return isUnbound ? { status: unresolvable('pod has unbound immediate PersistentVolumeClaims') } : undefined;
    },
    filter(state, pod, node) {
      const all = claimsOf(pod);
      if (all.some((claim) => isBound(claim) && !isReachable(volumes.get(claim.spec?.volumeName ?? ''), node)))
        return unresolvable(CONFLICT);
      const open = all.filter((claim) => !isBound(claim));
      if (open.length === 0) return undefined;
      const matches = matchesOn(node, open, volumes.list());
      state.set(`VolumeBinding/${node.node.metadata.name}`, matches);
      const isServed = (claim: PersistentVolumeClaim): boolean =>
        [undefined, node.node.metadata.name].includes(selectedNodeOf(claim)) &&
        (matches.has(claim.metadata.name) || provisionsFor(classes.get(classOf(claim)), node));
      return open.every(isServed) ? undefined : unresolvable("node(s) didn't find available persistent volumes to bind");
    },
    reserve(_state, pod, nodeName) {
      for (const claim of claimsOf(pod)) if (!isBound(claim)) assumed.set(objectKey(claim), nodeName);
      return undefined;
    },
    unreserve: forget,
    postBind: forget,
    async preBind(state, pod, nodeName) {
      const open = claimsOf(pod).filter((claim) => !isBound(claim));
      if (open.length === 0) return undefined;
      const matches = state.get(`VolumeBinding/${nodeName}`) as Matches | undefined;
      try {
        for (const claim of open) {
          const { metadata } = claim;
          const volume = matches?.get(metadata.name);
          // If another claim took the volume first, this conflicts and the pod is scheduled again.
          if (volume) await client.update(resources.persistentvolumes, reservedVolume(volume, claim));
          if (volume || metadata.annotations?.[SELECTED_NODE] === nodeName) continue;
          const patch = { metadata: { annotations: { [SELECTED_NODE]: nodeName } } };
          await client.patch(resources.persistentvolumeclaims, metadata.name, metadata.namespace, 'merge', patch);
        }
      } catch (error) {
        return { code: 'Error', reasons: [errorMessage(error)] };
      }
      const findDeleted = (): PersistentVolumeClaim | undefined => open.find((claim) => !claims.get(objectKey(claim)));
      const isDone = await waitForClaims(() => findDeleted() !== undefined || claimsOf(pod).every(isBound), BIND_TIMEOUT_MS);
      const deleted = findDeleted();
      if (isDone && !deleted) return undefined;
      return { code: 'Error', reasons: [`binding volumes: ${deleted ? deletionProblem(deleted, matches) : 'context deadline exceeded'}`] };
    },
  };
}
