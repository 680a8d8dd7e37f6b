import { startLabWithAccount, type Lab } from '../lab/server.ts';

export const pods = '/api/v1/namespaces/default/pods';
export const merge = { 'content-type': 'application/merge-patch+json' };

/** The pod `two` runs on worker-1, and the pod `free` has no node. */
export async function startLabWithPods(options?: Parameters<typeof startLabWithAccount>[0]): Promise<Lab> {
  const lab = await startLabWithAccount(options);
  await lab.ask({ method: 'POST', path: '/api/v1/nodes', body: { apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker-1' } } });
  await lab.ask({
    method: 'PATCH',
    path: '/api/v1/nodes/worker-1/status',
    headers: merge,
    body: {
      status: {
        addresses: [
          { type: 'Hostname', address: 'worker-1' },
          { type: 'InternalIP', address: '10.0.0.21' },
        ],
      },
    },
  });
  const containers = [
    { name: 'a', image: 'nginx' },
    { name: 'b', image: 'busybox' },
  ];
  await lab.ask({
    method: 'POST',
    path: pods,
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'two' }, spec: { nodeName: 'worker-1', containers } },
  });
  await lab.ask({
    method: 'POST',
    path: pods,
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'free' }, spec: { containers: [{ name: 'a', image: 'nginx' }] } },
  });
  return lab;
}
