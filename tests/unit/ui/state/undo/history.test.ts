// @covers src/texts/text-of.ts
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { CHANGE_DELAY_MS, SNAPSHOT_WAIT_MS, STEPS_MAX } from '../../../../../src/ui/state/undo/history.svelte.ts';
import { setUp } from './fixtures.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('the history', () => {
  test('keeps a snapshot only if a change follows, even a late one', async () => {
    const { act, change, labels, kept } = setUp();
    await act('read');
    await act('write');
    await vi.advanceTimersByTimeAsync(100);
    change(1);
    await act('read again');
    await vi.advanceTimersByTimeAsync(CHANGE_DELAY_MS);
    change(2);
    expect([labels(), [...kept.values()]]).toEqual([['write'], [0]]);
  });

  test('gives a slow command its step, in the order of the snapshots', async () => {
    const { act, change, labels, history, settle } = setUp();
    await settle(history.begin('slow'));
    await act('quick', 1);
    await vi.advanceTimersByTimeAsync(60_000);
    change(2);
    expect(labels()).toEqual(['slow', 'quick']);
  });

  test('walks back step by step, and forward again', async () => {
    const { act, undo, cluster, history, settle, labels, kept } = setUp();
    for (const value of [1, 2, 3]) await act(`set ${value}`, value);
    const seen: number[] = [];
    const redo = () => settle(history.redo());
    for (const move of [undo, undo, redo, undo, () => undo(0), redo, redo, redo]) seen.push(await move().then(() => cluster.value));
    expect(seen).toEqual([2, 1, 2, 1, 0, 1, 2, 3]);
    expect([labels(), kept.size]).toEqual([['set 1', 'set 2', 'set 3'], 3]);
  });

  test('keeps Redo past a command that only reads, and frees it at the next change', async () => {
    const { act, undo, history, kept } = setUp();
    await act('one', 1);
    await act('two', 2);
    await undo(0);
    await act('read');
    expect(history.undone.map(({ steps }) => steps.length)).toEqual([2]);
    await act('three', 3);
    expect([history.undone, [...kept.values()]]).toEqual([[], [0]]);
  });

  test('stays as it was when a restore fails', async () => {
    const { act, undo, cluster, labels, history, kept } = setUp();
    await act('one', 1);
    cluster.refuses = 'restore';
    await expect(undo()).rejects.toThrow('not restored');
    expect([labels(), history.undone, kept.size]).toEqual([['one'], [], 1]);
  });

  test('lets an action go ahead without a snapshot, and says so if it changes something', async () => {
    const { act, cluster, irreversible, history, change, kept, undo } = setUp();
    await act('one', 1);
    cluster.isBooting = true;
    await act('read');
    await act('early', 2);
    Object.assign(cluster, { isBooting: false, takeMs: 2 * SNAPSHOT_WAIT_MS });
    await Promise.all([history.begin('waiting'), vi.advanceTimersByTimeAsync(SNAPSHOT_WAIT_MS)]);
    change(3);
    await vi.advanceTimersByTimeAsync(SNAPSHOT_WAIT_MS);
    cluster.refuses = 'take';
    await act('large', 4);
    expect([irreversible, kept.size]).toEqual([['early: booting', 'waiting: slow', 'large: refused'], 1]);
    expect([(await undo())?.why, cluster.value, history.undone]).toEqual(['refused', 0, []]);
  });

  test('forgets steps whose snapshots are gone, and keeps a bounded number', async () => {
    const { act, labels, snapshots, history, kept } = setUp();
    for (let value = 1; value <= STEPS_MAX + 1; value++) await act(`set ${value}`, value);
    await snapshots.remove(history.steps[0]!.snapshot.id);
    expect([labels()[0], kept.size]).toEqual(['set 3', STEPS_MAX - 1]);
  });

  test('never removes the snapshot of a lesson', async () => {
    const { act, undo, snapshots, history, kept, settle } = setUp();
    const snapshot = await settle(snapshots.take());
    history.add(snapshot, 'step 1');
    await undo();
    await act('one', 1);
    expect(kept.has(snapshot.id)).toBe(true);
  });

  test("offers a lesson's step only once something has followed it", async () => {
    const { act, snapshots, history, settle, labels } = setUp();
    history.add(await settle(snapshots.take()), 'step 1', true);
    expect(labels()).toEqual([]);
    history.add(await settle(snapshots.take()), 'step 2', true);
    expect(labels()).toEqual(['step 1']);
    await act('one', 1);
    expect(labels()).toEqual(['step 1', 'step 2', 'one']);
  });
});

describe('a destructive action', () => {
  const SLOW_MS = 2 * SNAPSHOT_WAIT_MS;
  const finish = async <T>(promise: T) => (await Promise.all([promise, vi.advanceTimersByTimeAsync(3 * SLOW_MS)]))[0];

  test.each([
    ['takes its snapshot during a boot', { isBooting: true }, {}, [], 'undoable'],
    ['waits for a slow snapshot', { takeMs: SLOW_MS }, { ms: 2 * SLOW_MS }, ['reset: slow'], 'undoable'],
    ['can be canceled while it waits', { takeMs: SLOW_MS }, { agrees: false }, ['reset: slow'], 'canceled'],
    ['stops waiting if the learner says so', { takeMs: SLOW_MS }, {}, ['reset: slow'], 'done'],
    ['can be canceled if the snapshot fails', { refuses: 'take' }, { agrees: false }, ['reset: refused'], 'canceled'],
    ['goes without a failed snapshot if the learner says so', { refuses: 'take' }, {}, ['reset: refused'], 'done'],
  ])('%s', async (_name, trouble, answer, asked, result) => {
    const { cluster, learner, history, change, labels, kept } = setUp();
    Object.assign(cluster, trouble);
    Object.assign(learner, answer);
    const action = await finish(history.beginDestructive('reset'));
    if (action) change(1);
    expect([learner.asked, !action ? 'canceled' : labels().length > 0 ? 'undoable' : 'done']).toEqual([asked, result]);
    expect([...kept.values()]).toEqual(result === 'undoable' ? [0] : []);
  });

  test('gives a running command the snapshot that it lacks, but leaves a script alone', async () => {
    const { cluster, history, change, labels, undo } = setUp();
    cluster.isBooting = true;
    expect(history.protectCommand()).toBeUndefined();
    await history.begin('remove a node');
    change(1);
    expect(await finish(history.protectCommand())).toBe(true);
    expect(history.protectCommand()).toBeUndefined();
    change(2);
    expect(labels()).toEqual(['remove a node']);
    await undo();
    expect(cluster.value).toBe(1);
  });

  test('Undo itself waits for the snapshot that Redo needs, and asks if there is none', async () => {
    const { act, cluster, learner, history, undo, labels } = setUp();
    await act('one', 1);
    await act('two', 2);
    cluster.takeMs = SLOW_MS;
    await finish(undo());
    expect([cluster.value, history.undone.length]).toEqual([1, 1]);
    [cluster.refuses, learner.agrees] = ['take', false];
    await undo();
    expect([cluster.value, labels(), learner.asked]).toEqual([1, ['one'], ['Undo: refused']]);
  });
});
