import { createKubectlBench } from '../kubectl-bench.ts';

/** Has the tainted Nodes `one` and `two`. */
export async function createNodeBench() {
  const { bench, api } = await createKubectlBench();
  for (const name of ['one', 'two'])
    api.objects.set(`nodes//${name}`, {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, resourceVersion: '1' },
      spec: { taints: [{ key: 'old', effect: 'NoSchedule' }] },
    });
  return { bench, api };
}
