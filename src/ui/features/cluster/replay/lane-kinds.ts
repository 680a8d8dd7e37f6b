/** Finds the kind of component whose look a lane of the replay has. */
import { replayTexts } from '#texts/en/replay.ts';
import type { ComponentKind } from '../../../components/component-kinds.ts';

/** Returns the kind for the name of a lane. Clients other than kubectl and extension servers have none. */
export function kindOfLane(name: string): ComponentKind | undefined {
  const { lanes } = replayTexts();
  return new Map<string, ComponentKind>([
    ['kubectl', 'kubectl'],
    [lanes.balancer, 'load-balancer'],
    [lanes.apiServer, 'kube-apiserver'],
    [lanes.etcd, 'etcd'],
    [lanes.leader, 'etcd'],
    [lanes.followers, 'etcd'],
    [lanes.controllers, 'kube-controller-manager'],
    [lanes.scheduler, 'kube-scheduler'],
    [lanes.kubelet, 'kubelet'],
    [lanes.runtime, 'containerd'],
  ]).get(name);
}
