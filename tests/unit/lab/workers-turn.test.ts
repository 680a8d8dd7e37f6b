/** When the workers of a first boot are switched on. */
import { expect, it } from 'vitest';
import type { LabEvents, MachineInfo } from '#lab';
import { createEvents, type Events } from '../../../src/lab/events.ts';
import { workersTurn } from '../../../src/lab/workers-turn.ts';

const healthy = (count: number) => (events: Events) =>
  events.emit('machine', { components: [{ name: 'load-balancer', facts: { healthy: count } }] } as unknown as MachineInfo);
const time = (labMs: number, mode: string) => (events: Events) => events.emit('time', { labMs, mode } as LabEvents['time']);

it.each<readonly [string, string, (events: Events, closing: AbortController) => void]>([
  ['wait', 'no API server is healthy', healthy(0)],
  ['begin', 'one is', healthy(1)],
  ['wait', 'two seconds have passed', time(12_000, 'granted')],
  ['begin', 'four have', time(14_000, 'granted')],
  ['begin', 'time stands still', time(10_000, 'paused')],
  ['never begin', 'the lab is closed', (_, closing) => closing.abort()],
])('they %s when %s', async (outcome, _when, happen) => {
  const [events, closing] = [createEvents(), new AbortController()];
  const turn = workersTurn(events, 10_000, closing.signal).then(
    () => 'begin',
    () => 'never begin',
  );
  happen(events, closing);
  expect(await Promise.race([turn, new Promise((resolve) => setImmediate(resolve, 'wait'))])).toBe(outcome);
});
