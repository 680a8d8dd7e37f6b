/** The kernel API, as a privileged process uses it. */
import { expect, test } from 'vitest';
import { oneMachine } from '../machines.ts';

async function startPrivileged() {
  const bench = await oneMachine();
  await bench.start({ name: 'init' });
  const { child, process } = await bench.start({ name: 'runtime', privileged: true });
  return { ...bench, runtime: child, kernel: process.kernel! };
}

test('a process can be signaled and awaited until it has exited', async () => {
  const { kernel, settle, start } = await startPrivileged();
  const { pid } = (await start()).child;
  const exit = kernel.wait(pid);
  expect(kernel.signal(pid, 'TERM')).toBe(true);
  expect(await settle(exit)).toEqual({ code: 143, signal: 'TERM' });
  expect([kernel.signal(pid, 'TERM'), kernel.process(pid), await settle(kernel.wait(pid))]).toEqual([false, undefined, undefined]);
});

test('a detached process is a child of PID 1, and outlives its starter', async () => {
  const { kernel, runtime, settle, start } = await startPrivileged();
  await start({ name: 'shim' }, { spawn: (program, options) => kernel.spawnDetached(program, options) });
  runtime.killGroup('KILL');
  await settle(runtime.exit);
  expect(kernel.processes()).toMatchObject([{ name: 'init' }, { name: 'shim', parentPid: 1 }]);
});

test("an overlay's writable layer takes space until its creator exits", async () => {
  const { kernel, runtime, settle } = await startPrivileged();
  const image = kernel.createTmpfs();
  kernel.overlay(image, [], { name: 'web' }).write('/data', 'x'.repeat(5_000));
  expect(image.stat('/data')).toBeUndefined();
  expect(kernel.layerBytes('web')).toBeGreaterThanOrEqual(5_000);
  runtime.kill('KILL');
  await settle(runtime.exit);
  expect(kernel.layerBytes('web')).toBe(0);
});

test('a process gets the address of its network namespace', async () => {
  const { kernel, start } = await startPrivileged();
  kernel.namespaces.create('pod', '10.244.0.2');
  expect((await start({ namespace: 'pod' })).process.network.addresses).toEqual(['10.244.0.2']);
  kernel.namespaces.remove('pod');
  expect(kernel.namespaces.list()).toEqual([{ name: 'host', addresses: ['10.0.0.1'] }]);
});

test('replacing the routing table also removes the managed routes', async () => {
  const { kernel } = await startPrivileged();
  const routes = [{ cidr: '10.244.1.0/24', via: '10.0.0.2' }];
  kernel.setRoutes(routes);
  expect(kernel.routes()).toEqual(routes);
  kernel.setRouteTable([]);
  expect(kernel.routes()).toEqual([]);
});
