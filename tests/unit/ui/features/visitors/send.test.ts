import { expect, test } from 'vitest';
import type { VisitedTarget } from '#lab';
import { toggleVisitors } from '../../../../../src/ui/features/visitors/send.ts';
import type { LabView } from '../../../../../src/ui/state/lab/lab-view.svelte.ts';
import { recordCalls } from '../cluster/fixtures.ts';

const VISITED: VisitedTarget = { kind: 'Service', namespace: 'shop', name: 'web' };

async function toggle(target: VisitedTarget, rate = 1): Promise<unknown[][]> {
  const { calls, record } = recordCalls();
  const view = {
    lab: { time: { rate }, visitors: { start: record('start'), stop: record('stop') } },
    clock: { setPaused: record('setPaused') },
    visitors: { record: { visits: [{ target: { ...VISITED, name: 'first' } }, { target: { ...VISITED, port: 80 } }] } },
  };
  await toggleVisitors(view as unknown as LabView, target);
  return calls;
}

test('stops only the chosen target, and leaves a paused cluster paused', async () => {
  expect(await toggle(VISITED, 0)).toEqual([['stop', VISITED]]);
});

test.each<VisitedTarget>([
  { ...VISITED, kind: 'Ingress' },
  { ...VISITED, namespace: 'default' },
  { ...VISITED, name: 'cart' },
])('sends visitors to %j as well, and resumes a paused cluster first', async (target) => {
  expect(await toggle(target)).toEqual([['start', target]]);
  expect(await toggle(target, 0)).toEqual([
    ['setPaused', false],
    ['start', target],
  ]);
});
