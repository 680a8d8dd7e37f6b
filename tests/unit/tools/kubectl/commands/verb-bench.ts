import { createKubectlBench } from '../kubectl-bench.ts';

/** Has the ConfigMap `conf`, the Node `n1` and the Deployment `web`. */
export async function createVerbBench() {
  const { bench, api } = await createKubectlBench();
  api.objects.set('configmaps/default/conf', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'conf', namespace: 'default', resourceVersion: '1', uid: 'c-1' },
    data: { color: 'blue' },
  });
  api.objects.set('nodes//n1', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1', resourceVersion: '1' }, spec: {} });
  api.objects.set('deployments/default/web', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default', resourceVersion: '1', uid: 'd-1', labels: { app: 'web' } },
    spec: {
      replicas: 1,
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'nginx', image: 'nginx', ports: [{ containerPort: 80 }] }] },
      },
    },
  });
  return { bench, api };
}
