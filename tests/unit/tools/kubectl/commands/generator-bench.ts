import { createKubectlBench } from '../kubectl-bench.ts';

/** Has two files to generate from, the ConfigMap `conf` and the Deployment `web`. */
export async function createGeneratorBench(env?: Readonly<Record<string, string>>) {
  const { bench, api } = await createKubectlBench(env);
  bench.machine.files.write('/home/student/env.txt', 'K=v\n');
  bench.machine.files.write('/home/student/app.conf', 'a: b\n');
  api.objects.set('configmaps/default/conf', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'conf', namespace: 'default', resourceVersion: '1' },
    data: { color: 'blue' },
  });
  api.objects.set('deployments/default/web', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default', resourceVersion: '1', uid: 'd-1' },
    spec: {
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'nginx', image: 'nginx:1', env: [{ name: 'OLD', value: '1' }] }] },
      },
    },
  });
  return { bench, api };
}
