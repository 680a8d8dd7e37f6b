import { expect, test } from 'vitest';
import { oneMachine } from '../machines.ts';

test("log lines and facts carry the process's component and unit", async () => {
  const { machine, start } = await oneMachine();
  const { telemetry, pid } = (await start({ component: 'etcd', unit: 'etcd.service' })).process;
  telemetry.log('warning', 'slow');
  telemetry.publishState('etcd', 'running');
  telemetry.facts({ leader: true });
  expect(machine.takeTelemetry()).toMatchObject({
    logs: [{ component: 'etcd', unit: 'etcd.service', pid, level: 'warning', message: 'slow' }],
    components: [{ name: 'etcd', state: 'running', facts: { leader: true } }],
  });
});

test("a span joins its parent's trace, and lasts until it's ended", async () => {
  const { simulation, machine, start } = await oneMachine();
  const { telemetry } = (await start()).process;
  const { traceparent } = telemetry.span('parent');
  const span = telemetry.span('child', { a: 1 }, traceparent);
  await simulation.run(20);
  span.end({ b: 2 });
  const { traceId, parentSpanId, attributes, startMs, endMs } = machine.takeTelemetry().spans[0]!;
  expect([`00-${traceId}-${parentSpanId}-01`, attributes, Math.round(endMs - startMs)]).toEqual([traceparent, { a: 1, b: 2 }, 20]);
});

test('an exit removes what the process registered, except the lifecycle that it leaves for its successor', async () => {
  const { simulation, machine, start } = await oneMachine();
  const { process, finish } = await start();
  const { inspectors, loadHistory, lifecycles } = machine.recorder;
  const registered = () => [inspectors.has('app'), loadHistory.readers.has('app'), [...lifecycles].map((describe) => describe())];
  process.telemetry.onInspect(() => 'answer');
  process.telemetry.onLoad(() => 'load');
  process.telemetry.trackLifecycle(() => 'running');
  process.telemetry.leaveLifecycle('key', () => 'exited');
  expect(registered()).toEqual([true, true, ['running']]);
  finish(0);
  await simulation.run(1);
  expect(registered()).toEqual([false, false, ['exited']]);
  expect((await start()).process.telemetry.takeLifecycle('key')).toBe('exited');
  expect(lifecycles.size).toBe(0);
});
