/** An undo history over a cluster that is one number. */
import { vi } from 'vitest';
import type { SnapshotInfo } from '#lab';
import { textOf } from '../../../../../src/texts/text-of.ts';
import { History } from '../../../../../src/ui/state/undo/history.svelte.ts';

export function setUp() {
  const cluster = { value: 0, isBooting: false, takeMs: 10, refuses: '' };
  const kept = new Map<string, number>();
  const irreversible: string[] = [];
  /** The questions so far. Each is answered after `ms`, unless it's withdrawn first. */
  const learner = { asked: [] as string[], agrees: true, ms: 0 };
  let count = 0;
  const infoOf = (id: string): SnapshotInfo => ({ id, name: '', wallMs: 0 });
  const snapshots = {
    async take() {
      if (cluster.refuses === 'take') throw new Error('too large');
      // eslint-disable-next-line no-restricted-globals -- the timers are fake
      await new Promise((resolve) => setTimeout(resolve, cluster.takeMs));
      kept.set(`${++count}`, cluster.value);
      return infoOf(`${count}`);
    },
    restore(id: string) {
      if (cluster.refuses === 'restore' || !kept.has(id)) return Promise.reject(new Error('not restored'));
      cluster.value = kept.get(id)!;
      return Promise.resolve(history.noteRestore());
    },
    remove(id: string) {
      kept.delete(id);
      return Promise.resolve(history.keepOnly([...kept.keys()].map(infoOf)));
    },
  };
  const history: History = new History({
    snapshots,
    isBooting: () => cluster.isBooting,
    onStep: () => undefined,
    mayGoWithout: (label, { why }, signal) =>
      new Promise((resolve) => {
        learner.asked.push(`${textOf(label)}: ${why}`);
        signal?.addEventListener('abort', () => resolve(false));
        // eslint-disable-next-line no-restricted-globals -- the timers are fake
        setTimeout(() => resolve(learner.agrees), learner.ms);
      }),
    onIrreversible: (label, { why }) => irreversible.push(`${textOf(label)}: ${why}`),
  });
  const settle = async <T>(promise: Promise<T>): Promise<T> => (await Promise.all([promise, vi.advanceTimersByTimeAsync(20)]))[0];
  const change = (value: number): void => {
    cluster.value = value;
    history.noteChange();
  };
  const act = async (label: string, value?: number): Promise<void> => {
    const action = await settle(history.begin(label));
    if (value !== undefined) change(value);
    action.end();
  };
  const undo = (at?: number) => settle(history.goBack(at === undefined ? at : history.steps[at], () => undefined));
  const labels = (): string[] => history.steps.map(({ label }) => textOf(label));
  return { cluster, learner, kept, irreversible, snapshots, history, settle, change, act, undo, labels };
}
