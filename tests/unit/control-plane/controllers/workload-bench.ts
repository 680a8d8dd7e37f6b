/** Workload controllers against an API in memory. A stand-in kubelet makes pods ready. */
import type { Pod } from '#api';
import { kubeControllerManager } from '#controllers';
import { fakeCluster, type FakeApi } from '../../kubernetes/client/fake-api.ts';

export const template = (image: string, labels: Record<string, string> = { app: 'web' }) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'c', image }] },
});

/** Makes every living pod Running and Ready. */
export function kubelet(api: FakeApi, now: number): void {
  for (const pod of api.list<Pod>('pods')) {
    if (pod.status?.phase || pod.metadata.deletionTimestamp) continue;
    api.put({
      ...pod,
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: new Date(now).toISOString() }] },
    });
  }
}

export async function cluster(seed: string) {
  const fake = await fakeCluster(seed);
  fake.start(kubeControllerManager, 'kube-controller-manager', [
    '--controllers=replicaset-controller,deployment-controller,daemonset-controller,job-controller',
  ]);
  const settle = async (seconds: number): Promise<void> => {
    for (let at = 0; at < seconds; at++) {
      await fake.simulation.run(1_000);
      kubelet(fake.api, fake.simulation.nowMs);
    }
  };
  await settle(5);
  return { ...fake, settle };
}
export const update = (api: FakeApi, plural: string, change: (spec: Record<string, unknown>) => Record<string, unknown>): void => {
  const object = api.get(plural, 'default/web')!;
  api.put({ ...object, spec: change(object.spec!) });
};
