/** kube-controller-manager against an API in memory, with real watches and work queues. */
import type { Pod } from '#api';
import { kubeControllerManager } from '#controllers';
import type { Program } from '#host';
import { fakeCluster, type FakeApi } from '../../kubernetes/client/fake-api.ts';
import { selfSignedPem } from '../apiserver/lab/process.ts';

export const ROOT_CA = selfSignedPem('kubernetes').certificate;
const FLAGS = [
  '--leader-elect=true',
  '--root-ca-file=/ca.crt',
  '--allocate-node-cidrs=true',
  '--cluster-cidr=10.244.0.0/16',
  '--bind-address=127.0.0.1',
  '--use-service-account-credentials=true',
];
const withCa: Program = (process) => {
  process.files.write('/ca.crt', ROOT_CA);
  return kubeControllerManager(process);
};
export const namespace = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name },
  spec: { finalizers: ['kubernetes'] },
  status: { phase: 'Active' },
});

/** `manager` starts the program with kubeadm's flags. */
export async function cluster(seed: string) {
  const fake = await fakeCluster(seed);
  fake.api.put(namespace('default'));
  fake.api.put(namespace('kube-system'));
  return { ...fake, manager: () => fake.start(withCa, 'kube-controller-manager', FLAGS) };
}

/** Stands in for the kubelet by making every new pod Running and Ready. */
export function startPods(api: FakeApi, now: number): void {
  for (const pod of api.list<Pod>('pods')) {
    if (pod.status?.phase || pod.metadata.deletionTimestamp) continue;
    api.put({
      ...pod,
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: new Date(now).toISOString() }] },
    });
  }
}

/** Starts only the workload controllers. `settle` advances the time, and starts new pods every second. */
export async function workloadCluster(seed: string) {
  const fake = await fakeCluster(seed);
  fake.start(kubeControllerManager, 'kube-controller-manager', [
    '--controllers=replicaset-controller,deployment-controller,daemonset-controller,job-controller',
  ]);
  const settle = async (seconds: number): Promise<void> => {
    for (let at = 0; at < seconds; at++) {
      await fake.simulation.run(1_000);
      startPods(fake.api, fake.simulation.nowMs);
    }
  };
  await settle(5);
  return { ...fake, settle };
}

export const updateSpec = (api: FakeApi, plural: string, change: (spec: Record<string, unknown>) => Record<string, unknown>): void => {
  const object = api.get(plural, 'default/web')!;
  api.put({ ...object, spec: change(object.spec!) });
};
