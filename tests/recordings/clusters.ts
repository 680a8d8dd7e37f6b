/** The cluster states on which page tests check layout and wording. */
import { isSampled } from '../sample.ts';
import { resumedCluster, type Student } from '../simulation/student.ts';
import { SCENES, stateRecorder, type ClusterState } from './cluster-state.ts';

/** A sample has just enough for the scenes to group the nodes, and to shorten the list of pods. */
export const LARGE = isSampled ? { workers: 7, pods: 56 } : { workers: 57, pods: 500 };

const web = (replicas: number): string =>
  `kubectl create deployment web --image=nginx:1.27 --replicas=${replicas} && kubectl rollout status deployment web`;

const CLUSTERS: Record<string, { controlPlanes: number; workers: number; prepare(student: Student): Promise<unknown> }> = {
  empty: { controlPlanes: 1, workers: 1, prepare: async () => undefined },
  healthy: { controlPlanes: 3, workers: 3, prepare: ({ sh }) => sh(web(3)) },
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
