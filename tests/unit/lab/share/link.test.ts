import { expect, test } from 'vitest';
import type { Lab } from '#lab';
import { DEFAULT_SPEC, type ClusterSpec } from '#spec';
import { linkTo, readWork } from '../../../../src/lab/share/link.ts';

/** Reads the work of a lab without files. Each machine is given as `ROLE` or `ROLE NAME`. */
function workOf(history: string, spec: Partial<ClusterSpec> = {}, machines = ['control-plane']) {
  const list = async () => machines.map((each) => ({ roles: each.split(' ').slice(0, 1), name: each.split(' ')[1] }));
  const run = async (line: string) => ({ exitCode: 0, stdout: line.includes('cat ~/.bash_history') ? `${history}\n` : '' });
  return readWork({ spec: { ...DEFAULT_SPEC, ...spec }, machines: { list }, run } as unknown as Lab);
}

test('a link has the machines that there are now, and every setting that differs from the default', async () => {
  const spec = {
    kubernetesVersion: '1.34',
    topology: 'external',
    untainted: true,
    zones: 2,
    seed: 7,
    proxyMode: 'ipvs',
    cloudProvider: 'lab',
    addons: ['ingress', 'storage'],
  } as const;
  const machines = ['control-plane', 'control-plane', 'etcd', 'worker', 'worker', 'worker', 'host a', 'host b', 'workstation'];
  const link = new URL(linkTo('https://example.org/lab/?cluster=mine#map', await workOf('', spec, machines)));
  expect([link.origin, link.pathname, link.hash]).toEqual(['https://example.org', '/lab/', '']);
  expect(Object.fromEntries(link.searchParams)).toEqual({
    kubernetesVersion: '1.34',
    topology: 'external',
    etcdMembers: '1',
    controlPlanes: '2',
    workers: '3',
    untainted: '1',
    hosts: 'a,b',
    zones: '2',
    seed: '7',
    proxyMode: 'ipvs',
    cloudProvider: 'lab',
    addons: 'ingress,storage',
    ephemeral: '1',
  });
  expect((await workOf('', { profile: 'killercoda' })).shape).toHaveProperty('profile', 'killercoda');
});

test('a link replays the commands in order, without those that would wait', async () => {
  const replayed = [
    'kubectl apply -f web.yaml',
    'kubectl logs web',
    'kubectl exec web -- ls',
    'kubectl top pods',
    'kubectl port-forward web 8080:80 &',
    'ssh worker-1 uptime',
    'cat web.yaml',
    'ping -c 1 worker-1',
  ];
  const waiting = [
    'kubectl edit deployment web',
    'kubectl exec -it web -- sh',
    'kubectl get pods --watch',
    'kubectl port-forward web 8080:80',
    'kubectl logs web --follow',
    'kubectl get pods | less',
    'watch kubectl get pods',
    'sudo -i',
    'cat > web.yaml',
    'ping worker-1',
    'exit',
    'nano web.yaml',
  ];
  const link = new URL(linkTo('https://example.org/', await workOf([...waiting, ...replayed].join('\n'))));
  expect(Buffer.from(link.searchParams.get('run')!, 'base64url').toString().split('\n')).toEqual(replayed);
});
