/** What the kubelet's parts do together, on a machine with containerd. */
import { expect, it } from 'vitest';
import { kubelet } from '../../../../src/node/kubelet/kubelet.ts';
import { address, createBench } from '../containerd/machine.ts';
import { fakeApi, type Loose } from './api-server.ts';
import { kubeconfigFor, podNamed } from './node-bench.ts';

async function setUp(...flags: string[]) {
  const bench = await createBench();
  const { machine, simulation } = bench;
  const api = fakeApi();
  let inspect: Loose;
  machine.files.write('/kubelet.conf', kubeconfigFor({}));
  machine.spawn(api.program, { name: 'api' });
  machine.spawn((process) => kubelet({ ...process, telemetry: { ...process.telemetry, onInspect: (answer) => (inspect = answer) } }), {
    name: 'kubelet',
    privileged: true,
    argv: ['--kubeconfig=/kubelet.conf', ...flags],
  });
  const get = (name: string): Loose => api.get('pods', name, 'default');
  const add = (name: string, container: object = {}, spec: object = {}): void => {
    const containers = [{ name: 'main', image: 'busybox:1.36', args: ['sleep', '999'], ...container }];
    const defaults = { nodeName: 'worker-1', restartPolicy: 'Always', terminationGracePeriodSeconds: 1, dnsPolicy: 'Default' };
    api.put('pods', podNamed(name, { ...defaults, containers, ...spec }) as Loose);
  };
  const markDeleted = (name: string): void =>
    api.put('pods', { ...get(name), metadata: { ...get(name).metadata, deletionTimestamp: '2026-01-05T09:00:40Z' } });
  return { ...bench, api, get, add, markDeleted, run: (ms: number) => simulation.run(ms), inspect: () => inspect() };
}

it.each([
  [false, '10.244.1.2'],
  [true, address],
])('a pod with hostNetwork=%s sees the IP address %s', async (hostNetwork, podIp) => {
  const { add, run, machine } = await setUp();
  const env = [{ name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }];
  add('web', { env, args: ['sh', '-c', 'echo $IP; sleep 999'] }, { hostNetwork });
  await run(2_000);
  expect(machine.files.readText('/var/log/pods/default_web_uid-web/main/0.log')).toContain(` F ${podIp}\n`);
});

it('probes decide whether a container has started and is ready, and show in the inspection', async () => {
  const { add, run, get, inspect } = await setUp();
  const probe = (command: string) => ({ exec: { command: [command] }, periodSeconds: 1, failureThreshold: 99 });
  add('starting', { startupProbe: probe('false') });
  add('unready', { startupProbe: probe('true'), readinessProbe: probe('false') });
  add('ready', { readinessProbe: probe('true') });
  await run(4_000);
  expect(['starting', 'unready', 'ready'].map((name) => get(name).status.containerStatuses[0])).toMatchObject([
    { started: false, ready: false },
    { started: true, ready: false },
    { started: true, ready: true },
  ]);
  expect(inspect()).toMatchObject({ pods: Array(3).fill({ status: { phase: 'Running' } }), probes: { length: 4 } });
});

it('a deleted pod gets a final status, and leaves no sandbox, files or probes behind', async () => {
  const { add, run, get, api, markDeleted, call, machine, inspect } = await setUp();
  add('web', { readinessProbe: { exec: { command: ['true'] } } }, { volumes: [{ name: 'data', emptyDir: {} }] });
  await run(2_000);
  markDeleted('web');
  await run(2_200);
  expect(get('web').status).toMatchObject({ phase: 'Failed', containerStatuses: [{ state: { terminated: { exitCode: 137 } } }] });
  await run(1_000);
  const { items } = await call<{ items: unknown[] }>('Runtime/ListPodSandbox', {});
  const directories = ['/var/log/pods', '/var/lib/kubelet/pods'].flatMap((path) => machine.files.list(path));
  expect([api.list('pods'), items, directories, inspect()]).toEqual([[], [], [], { pods: [], probes: [] }]);
});

it("finished and terminating pods don't count toward --max-pods", async () => {
  const { add, run, get, markDeleted } = await setUp('--max-pods=1');
  add('job', { args: ['true'] }, { restartPolicy: 'Never' });
  await run(2_000);
  add('old', {}, { terminationGracePeriodSeconds: 30 });
  await run(1_000);
  add('extra');
  await run(500);
  markDeleted('old');
  add('new');
  await run(1_000);
  expect(['job', 'old', 'extra', 'new'].map((name) => get(name).status.reason ?? get(name).status.phase)).toEqual([
    'Succeeded',
    'Running',
    'OutOfpods',
    'Running',
  ]);
});

it('memory pressure is reported at once, evicts a pod and keeps a new one out', async () => {
  const soft = ['--eviction-soft=memory.available<99.9%', '--eviction-soft-grace-period=memory.available=0s'];
  const { add, run, get, api } = await setUp(...soft, '--node-status-update-frequency=1m');
  add('web');
  await run(11_000);
  add('new');
  await run(500);
  expect(api.get('nodes', 'worker-1')?.['status'].conditions[0]).toMatchObject({ type: 'MemoryPressure', status: 'True' });
  expect([get('web').status, get('new').status]).toMatchObject([
    { phase: 'Failed', reason: 'Evicted', message: expect.stringContaining('low on resource: memory') },
    { phase: 'Failed', reason: 'Evicted', message: expect.stringContaining('The node had condition: [MemoryPressure]') },
  ]);
});
