/** VolumeRestrictions: lets only one pod use a ReadWriteOncePod claim. The real plugin also checks cloud disks, which the lab lacks. */
import type { Pod } from '#api';
import { objectKey } from '#apimachinery';
import { unschedulable, type Handle, type Plugin } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';

const NAME = 'VolumeRestrictions';
const CONFLICT = 'node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode';

const claimKeysOf = ({ metadata, spec }: Pod): string[] =>
  (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: source }) => (source ? `${metadata.namespace ?? ''}/${source.claimName}` : []));

export function volumeRestrictions({ storage }: Handle): Plugin {
  const hasTakenClaim = (pod: Pod, nodes: readonly NodeInfo[]): boolean =>
    claimKeysOf(pod)
      .filter((key) => storage.claims.get(key)?.spec?.accessModes?.includes('ReadWriteOncePod'))
      .some((key) =>
        nodes.some(({ pods }) => pods.some((other) => objectKey(other) !== objectKey(pod) && claimKeysOf(other).includes(key))),
      );
  return {
    name: NAME,
    interests: [
      { resource: 'AssignedPod', actions: ['Delete'] },
      { resource: 'PersistentVolumeClaim', actions: ['Add'] },
    ],
    preFilter: (state, pod, nodes) => void state.set(NAME, hasTakenClaim(pod, nodes)),
    // The filter rejects each node, instead of preFilter rejecting the pod, so that preemption can free the claim.
    filter: (state) => (state.get(NAME) ? unschedulable(CONFLICT) : undefined),
  };
}
