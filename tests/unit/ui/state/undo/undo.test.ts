import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab, SnapshotInfo } from '#lab';
import { Recording, type Moment } from '../../../../../src/ui/state/undo/recording.svelte.ts';
import { Undo } from '../../../../../src/ui/state/undo/undo.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Undo over a cluster that is one number. */
function setUp() {
  const cluster = { value: 0 };
  const values: number[] = [];
  const listeners = new Map<string, (event?: SnapshotInfo[]) => void>();
  const list = () => values.map((_, at) => ({ id: `${at}`, name: '', wallMs: at }));
  const snapshots = {
    list: async () => list(),
    remove: async () => undefined,
    async take() {
      values.push(cluster.value);
      listeners.get('snapshots')!(list());
      return list().at(-1);
    },
    async restore(id: string) {
      cluster.value = values[Number(id)]!;
      listeners.get('restore')!();
    },
  };
  const recording = new Recording();
  const captureMoment = () => ({ pods: { items: [] }, nodes: { items: [] }, leases: { items: [] } }) as unknown as Moment;
  const lab = { snapshots, on: listeners.set.bind(listeners) } as unknown as Lab;
  const undo = new Undo({ boot: { phase: 'ready' }, recording, captureMoment, notify: vi.fn() }, lab, false);

  /** With `isNoticed`, the change has a mark of its own, which arrives before the lab reports the change. */
  async function set(value: number, isNoticed = false): Promise<void> {
    const action = await undo.history.begin(`set ${value}`);
    cluster.value = value;
    if (isNoticed) recording.add({ ...captureMoment(), fact: { lane: 'cluster', message: ['ready'] } });
    listeners.get('change')!();
    action.end();
  }
  return { cluster, recording, undo, set };
}

test('Undo and Redo name the steps that they take, the latest first', async () => {
  const { cluster, undo, set } = setUp();
  for (const value of [1, 2, 3, 4]) await set(value);
  const seen = [];
  for (const move of [() => undo.goBack(), () => undo.goBack(undo.history.steps[1]), () => undo.redo(), () => undo.redo()]) {
    await move();
    seen.push([cluster.value, undo.outcome?.text()]);
  }
  expect(seen).toEqual([
    [3, 'Undone: set 4'],
    [1, 'Undone: set 2 and 1 more'],
    [3, 'Redone: set 2 and 1 more'],
    [4, 'Redone: set 4'],
  ]);
  await set(5);
  expect(undo.outcome).toBeUndefined();
});

test('a step’s mark comes before its consequences, and going back to a mark undoes only what came after it', async () => {
  const { recording, undo, set } = setUp();
  await set(1, true);
  await set(2);
  await set(3, true);
  expect(recording.moments.map((mark) => ['message' in mark.fact && mark.fact.message.join(' '), undo.stepAt(mark)?.label])).toEqual([
    ['before set 1', 'set 1'],
    ['ready', 'set 2'],
    ['before set 2', 'set 2'],
    ['before set 3', 'set 3'],
    ['ready', undefined],
  ]);
});

test('a lesson starts without steps, and the learner’s own return after it', async () => {
  const { undo, set } = setUp();
  await set(1);
  undo.changeCluster(true);
  expect(undo.history.steps).toEqual([]);
  await set(2);
  undo.changeCluster(false);
  expect(undo.history.steps).toMatchObject([{ label: 'set 1' }]);
});
