/** The cluster states on which page tests check layout and wording. */
import { CURRENT, releaseNamed } from '#releases';
import { isSampled } from '../sample.ts';
import { holderOf } from '../simulation/control-plane.ts';
import { resumedCluster, type Student } from '../simulation/student.ts';
import { SCENES, stateRecorder, type ClusterState } from './cluster-state.ts';

/** A sample has just enough for the scenes to group the nodes, and to shorten the list of pods. */
export const LARGE = isSampled ? { workers: 7, pods: 56 } : { workers: 57, pods: 500 };

const web = (replicas: number): string =>
  `kubectl create deployment web --image=nginx:1.27 --replicas=${replicas} && kubectl rollout status deployment web`;

const CLUSTERS: Record<string, { controlPlanes: number; workers: number; prepare(student: Student): Promise<unknown> }> = {
  empty: { controlPlanes: 1, workers: 1, prepare: async () => undefined },
  healthy: { controlPlanes: 3, workers: 3, prepare: ({ sh }) => sh(web(3)) },
  'crash-loop': {
    controlPlanes: 3,
    workers: 3,
    prepare: ({ sh }) => sh(`kubectl run crash --image=busybox --overrides='{"spec":{"nodeName":"worker-1"}}' -- false; sleep 25`),
  },
  'frozen-proxy': { controlPlanes: 3, workers: 3, prepare: ({ lab, settle }) => settle(lab.machines.freeze('worker-2', 'kube-proxy')) },
  'frozen-kubelet-and-two-off': {
    controlPlanes: 3,
    workers: 3,
    prepare: ({ lab, settle, powerOff }) =>
      settle(lab.machines.freeze('control-plane-1', 'kubelet')).then(() => powerOff('worker-2', 'worker-3')),
  },
  'two-managers': {
    controlPlanes: 3,
    workers: 3,
    async prepare(student) {
      const old = await holderOf(student, 'kube-controller-manager');
      await student.settle(student.lab.machines.freeze(old, 'kube-controller-manager'));
      await student.simulation.run(25_000);
      await student.settle(student.lab.machines.thaw(old, 'kube-controller-manager'));
    },
  },
  'mixed-versions': {
    controlPlanes: 3,
    workers: 3,
    prepare({ sh }) {
      const { patch, newestPatch } = releaseNamed(CURRENT);
      const change = `s/v${CURRENT}.${patch}/v${CURRENT}.${newestPatch}/`;
      return sh(`ssh control-plane-2 sudo sed -i ${change} /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30`);
    },
  },
  flooded: {
    controlPlanes: 1,
    workers: 1,
    prepare: ({ lab, settle, simulation }) => settle(lab.faults.begin('noisy-client')).then(() => simulation.run(25_000)),
  },
  'without-control-plane': {
    controlPlanes: 1,
    workers: 1,
    prepare: ({ sh, powerOff }) => sh('sleep 40').then(() => powerOff('control-plane')),
  },
  [`large-${LARGE.pods}`]: {
    controlPlanes: 1,
    workers: LARGE.workers,
    prepare: ({ sh }) => sh(`${web(LARGE.pods)} && kubectl run last --image=nginx:1.27`, 600_000),
  },
};

export const CLUSTER_NAMES = Object.keys(CLUSTERS);

export async function recordCluster(name: string): Promise<ClusterState> {
  const { prepare, ...spec } = CLUSTERS[name]!;
  const student = await resumedCluster(name, spec);
  const recordState = stateRecorder(student.lab);
  await prepare(student);
  await student.simulation.run(2_000);
  const state = await recordState(SCENES);
  await student.simulation.run(5_000);
  student.lab.close();
  return state;
}
