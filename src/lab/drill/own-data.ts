/** Finds where a pod keeps data that a pod on another node wouldn't have. Pure. */
import type { PodObject } from '#diagnoses';
import { isOfOneNode, volumesOf, type Surroundings, type Volume } from './surroundings.ts';

type PodVolume = NonNullable<PodObject['spec']['volumes']>[number];

const NOT_FILES: readonly (string | undefined)[] = ['Socket', 'CharDevice', 'BlockDevice'];

function writablePaths({ spec }: PodObject, isWanted: (volume: PodVolume) => boolean): string[] {
  const names = (spec.volumes ?? []).filter(isWanted).map(({ name }) => name);
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  const mounts = [...spec.containers, ...sidecars].flatMap(({ volumeMounts = [] }) => volumeMounts);
  return [...new Set(mounts.filter(({ name, readOnly }) => names.includes(name) && !readOnly).map(({ mountPath = '' }) => mountPath))];
}

/** Also counts a PersistentVolume that is a `hostPath`, unless its node affinity keeps the pod with the data. */
export function hostPathsOf(pod: PodObject, around: Pick<Surroundings, 'volumes'>): string[] {
  const loose = volumesOf(pod, around).filter(({ spec }) => spec.hostPath && !spec.nodeAffinity);
  return writablePaths(pod, ({ hostPath, persistentVolumeClaim: claim }) => {
    if (hostPath) return !NOT_FILES.includes(hostPath.type);
    return !!claim && !claim.readOnly && loose.some(({ spec }) => spec.claimRef?.name === claim.claimName);
  });
}

/** A StatefulSet names a claim from its templates after the pod. */
const isPerPod = (claimName: string | undefined, { metadata }: PodObject): boolean => claimName?.endsWith(`-${metadata.name}`) === true;

/** The paths at which each replica would have files of its own. */
export function separatePathsOf(pod: PodObject, around: Surroundings): string[] {
  const isSeparate = ({ emptyDir, ephemeral, persistentVolumeClaim }: PodVolume): boolean =>
    !!emptyDir || !!ephemeral || isPerPod(persistentVolumeClaim?.claimName, pod);
  return [...new Set([...hostPathsOf(pod, around), ...writablePaths(pod, isSeparate)])];
}

/** The volumes that every replica would mount. */
export const commonVolumesOf = (pod: PodObject, around: Surroundings): Volume[] =>
  volumesOf(pod, around).filter(({ spec }) => !isPerPod(spec.claimRef?.name, pod));

/** Whether every replica would need a volume that only one node can use. */
export const needsOneNode = (pod: PodObject, around: Surroundings): boolean =>
  commonVolumesOf(pod, around).some((volume) => isOfOneNode(volume) || !!volume.spec.nodeAffinity);
