import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createPacedBatch, createSharedBatches } from '../../../../../src/ui/state/updates/frame-batch.ts';
import { UPDATE_INTERVAL_MS, UpdateScheduler } from '../../../../../src/ui/state/updates/update-scheduler.ts';

describe('what the cluster tells', () => {
  const frames: (() => void)[] = [];
  let scheduler: UpdateScheduler;
  const pass = (ms: number): void => {
    vi.advanceTimersByTime(ms);
    frames.splice(0).forEach((frame) => frame());
  };
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    scheduler = new UpdateScheduler();
    vi.stubGlobal('document', { hidden: false });
    vi.stubGlobal('requestAnimationFrame', (callback: () => void) => frames.push(callback));
    vi.stubGlobal('cancelAnimationFrame', () => {});
  });
  afterEach(() => {
    vi.restoreAllMocks();
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  test('is shown once an interval at most, by all its sources at the same one', () => {
    const shown: string[] = [];
    const machines = createPacedBatch(scheduler, () => shown.push('machines'));
    const pods = createPacedBatch(scheduler, () => shown.push('pods'));
    pass(30);
    machines.request();
    machines.request();
    pass(40);
    pods.request();
    expect(shown).toEqual([]);
    pass(UPDATE_INTERVAL_MS);
    expect(shown.toSorted()).toEqual(['machines', 'pods']);
    pass(10 * UPDATE_INTERVAL_MS);
    expect(shown).toHaveLength(2);
  });

  test('is shown in one task, as far as that takes no long one', () => {
    const now = performance.now.bind(performance);
    let workedMs = 0;
    const everyFour = (): number => 4 * UPDATE_INTERVAL_MS;
    vi.spyOn(performance, 'now').mockImplementation(() => now() + workedMs);
    const shown: string[] = [];
    scheduler.at(4 * UPDATE_INTERVAL_MS, () => shown.push('clock'));
    createPacedBatch(scheduler, () => shown.push('leases'), everyFour).request();
    createPacedBatch(
      scheduler,
      () => {
        shown.push('pods');
        workedMs += 20;
      },
      everyFour,
    ).request();
    createPacedBatch(scheduler, () => shown.push('machines'), everyFour).request();
    vi.advanceTimersToNextTimer();
    expect(shown).toEqual(['clock', 'leases', 'pods']);
    vi.advanceTimersToNextTimer();
    expect(shown).toEqual(['clock', 'leases', 'pods', 'machines']);
  });

  test('waits for what it is shown with, and is shown once', () => {
    const shown: string[] = [];
    const shared = createSharedBatches();
    const leases = shared.batch(() => shown.push('leases'));
    const figures = shared.batch(() => shown.push('figures'));
    const forgotten = shared.batch(() => shown.push('forgotten'));
    for (const batch of [leases, figures, forgotten, leases]) batch.request();
    forgotten.cancel();
    pass(10 * UPDATE_INTERVAL_MS);
    expect(shown).toEqual([]);
    shared.show();
    shared.show();
    expect(shown).toEqual(['leases', 'figures']);
  });

  test('is shown although what was due with it failed', () => {
    const shown: string[] = [];
    scheduler.at(UPDATE_INTERVAL_MS, () => {
      throw new Error('nothing to show');
    });
    scheduler.at(UPDATE_INTERVAL_MS, () => shown.push('machines'));
    expect(() => pass(UPDATE_INTERVAL_MS)).toThrow('nothing to show');
    pass(1);
    expect(shown).toEqual(['machines']);
  });

  test('waits in a hidden page for the frame it is seen in', () => {
    vi.stubGlobal('document', { hidden: true });
    const flush = vi.fn();
    const batch = createPacedBatch(scheduler, flush);
    batch.request();
    vi.advanceTimersByTime(10 * UPDATE_INTERVAL_MS);
    expect(flush).not.toHaveBeenCalled();
    pass(0);
    expect(flush).toHaveBeenCalledOnce();
  });

  test('is forgotten when nobody wants it any more', () => {
    const flush = vi.fn();
    const batch = createPacedBatch(scheduler, flush);
    batch.request();
    batch.cancel();
    pass(10 * UPDATE_INTERVAL_MS);
    expect(flush).not.toHaveBeenCalled();
  });
});
