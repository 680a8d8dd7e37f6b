import { expect, test } from 'vitest';
import { MACHINE_PROCESSES } from '#host';
import { oneMachine } from '../machines.ts';

async function startContainer() {
  const bench = await oneMachine();
  const outside = await bench.start({ name: 'outside', pidNamespace: MACHINE_PROCESSES });
  const first = await bench.start({ name: 'first', pidNamespace: 'container' });
  const second = await bench.start({ name: 'second' }, first.process);
  return { ...bench, outside, first, second, peers: second.process.peers! };
}

test('a container numbers its processes from 1 and sees no others', async () => {
  const { peers } = await startContainer();
  expect(peers.processes()).toMatchObject([
    { name: 'first', pid: 1, parentPid: 0 },
    { name: 'second', pid: 2, parentPid: 1 },
  ]);
  expect(peers.signal(3, 'TERM')).toBe(false);
});

test('PID 1 gets only the signals that it handles from inside its container', async () => {
  const { simulation, peers, first } = await startContainer();
  let hangUps = 0;
  first.process.onSignal('HUP', () => hangUps++);
  for (const signal of ['TERM', 'KILL', 'STOP', 'HUP'] as const) peers.signal(1, signal);
  await simulation.run(1);
  expect([first.child.state, hangUps]).toEqual(['running', 1]);
});

test("the host's namespace sees and signals every process", async () => {
  const { settle, outside, peers, second } = await startContainer();
  const host = outside.process.peers!;
  expect(host.processes().map(({ name }) => name)).toEqual(['outside', 'first', 'second']);
  host.signal(host.processes()[2]!.pid, 'TERM');
  expect(await settle(second.child.exit)).toEqual({ code: 143, signal: 'TERM' });
  expect(peers.processes().map(({ name }) => name)).toEqual(['first']);
});
