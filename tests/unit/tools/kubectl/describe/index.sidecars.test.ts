import { expect, it } from 'vitest';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';

const container = (cpu: string) => ({ name: `uses-${cpu}`, resources: { requests: { cpu } } });
const sidecar = { ...container('200m'), restartPolicy: 'Always' };

it.each([
  ['before an init container adds to it', [sidecar, container('500m')], '700m'],
  ['after an init container does not add to it', [container('500m'), sidecar], '500m'],
  ['adds to the containers', [sidecar], '300m'],
])('a sidecar %s', async (_title, initContainers, cpu) => {
  const { bench, api } = await createKubectlBench();
  api.objects.set('nodes//n', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n' } });
  const spec = { nodeName: 'n', initContainers, containers: [container('100m')] };
  api.objects.set('pods/default/web', { ...pod('web'), spec } as never);
  expect((await bench.run('kubectl describe node n')).stdout).toMatch(new RegExp(`default +web +${cpu} `));
});
