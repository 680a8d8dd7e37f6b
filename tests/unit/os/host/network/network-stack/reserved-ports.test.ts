import { expect, test } from 'vitest';
import { createTimerHeap } from '../../../../../../src/os/host/machine/timers.ts';
import { ReservedPorts } from '../../../../../../src/os/host/network/network-stack/reserved-ports.ts';
import { HOST } from './fixtures.ts';

const FROZEN_PID = 8;

function reserveTwoPorts() {
  const timers = createTimerHeap();
  const reserved = new ReservedPorts(
    timers,
    (task) => task(),
    (pid) => pid === FROZEN_PID,
  );
  reserved.reserve([
    ['TCP', HOST, 80, 7],
    ['TCP', HOST, 81, FROZEN_PID],
  ]);
  const delivered: number[] = [];
  const held = [80, 81, 82].filter((port) => reserved.hold('TCP', { address: HOST, port }, () => void delivered.push(port)));
  return { timers, reserved, delivered, held };
}

test('a connection to a reserved port waits until the port is bound', () => {
  const { reserved, delivered, held } = reserveTwoPorts();
  expect([held, delivered]).toEqual([[80, 81], []]);
  reserved.release('TCP', { address: HOST, port: 81 });
  expect(delivered).toEqual([81]);
});

test('a reservation expires unless its process is frozen', () => {
  const { timers, reserved, delivered } = reserveTwoPorts();
  for (const run of timers.takeDue(5_000) ?? []) run();
  expect([delivered, reserved.list()]).toEqual([[80], [['TCP', HOST, 81, FROZEN_PID]]]);
});
