/** How the lab controls and inspects a machine from outside. */
import { expect, test } from 'vitest';
import { boot, oneMachine } from '../machines.ts';

test('a signal reaches a component by its name', async () => {
  const { machine, start } = await oneMachine();
  await start({ component: 'etcd' });
  expect([machine.signal('etcd', 'STOP'), machine.signal('kubelet', 'STOP')]).toEqual([true, false]);
  expect([machine.componentState('etcd'), machine.componentState('kubelet')]).toEqual(['stopped', undefined]);
});

test('a frozen machine runs its timers only after it thaws', async () => {
  const { simulation, machine, start } = await oneMachine();
  let calls = 0;
  (await start()).process.clock.after(10, () => calls++);
  machine.signal(undefined, 'STOP');
  await simulation.run(100);
  expect([machine.isFrozen, calls]).toEqual([true, 0]);
  machine.signal(undefined, 'CONT');
  await simulation.run(100);
  expect([machine.isFrozen, calls]).toEqual([false, 1]);
});

test('clock skew shifts only the wall clock', async () => {
  const { machine, start } = await oneMachine();
  const { clock } = (await start()).process;
  const [wallMs, monotonicMs] = [clock.wallMs(), clock.monotonicMs()];
  machine.setClockSkew(60_000);
  expect([Math.round(clock.wallMs() - wallMs), clock.monotonicMs()]).toEqual([60_000, monotonicMs]);
});

test('a slow disk delays a write', async () => {
  const { simulation, machine, settle, start } = await oneMachine();
  const { disk } = (await start()).process;
  const startMs = simulation.nowMs;
  machine.setDiskLatency(500);
  await settle(disk.records('set').put({ key: 'value' }));
  expect(simulation.nowMs - startMs).toBeCloseTo(500, -1);
});

test('sync empties the page cache, so that a power cut loses nothing', async () => {
  const { simulation, machine, settle, start } = await oneMachine();
  const { disk, files } = (await start()).process;
  files.write('/etc/note', 'kept');
  await settle(disk.log('wal', 'relaxed').append(1, ['entry'], ''));
  expect(machine.pageCache().batches).toHaveLength(1);
  await settle(machine.sync());
  expect([machine.pageCache().batches, machine.isIdle, machine.pendingDiskOperations]).toEqual([[], true, 0]);
  simulation.powerOff('a');
  expect((await boot(simulation, 'a', 1)).files.readText('/etc/note')).toBe('kept');
});

test('the session processes exclude system processes, and shutting down ends both kinds', async () => {
  const { machine, start } = await oneMachine();
  const init = await start({ name: 'init' });
  const shell = await start({ name: 'bash', isUser: true }, init.process);
  expect(machine.sessionProcesses()).toEqual([{ name: 'bash', isUser: true }]);
  machine.shutDown();
  expect([init.child.state, shell.child.state]).toEqual(['dead', 'dead']);
});
