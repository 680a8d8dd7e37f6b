import { expect, onTestFinished, test, vi } from 'vitest';
import { startTicker } from '../../../../../src/ui/state/updates/ticker.ts';
import type { UpdateScheduler } from '../../../../../src/ui/state/updates/update-scheduler.ts';

test('a ticker runs while the page is visible, until it is stopped', () => {
  const page = Object.assign(new EventTarget(), { hidden: false });
  vi.stubGlobal('document', page);
  onTestFinished(() => void vi.unstubAllGlobals());
  const setHidden = (hidden: boolean) => Object.assign(page, { hidden }).dispatchEvent(new Event('visibilitychange'));
  let due: (() => void) | undefined;
  function at(_periodMs: number, work: () => void): () => void {
    due = work;
    return () => (due = undefined);
  }
  let ticks = 0;

  const stop = startTicker({ at } as UpdateScheduler, () => ticks++, 500);
  due?.();
  expect(ticks).toBe(2);
  setHidden(true);
  expect([ticks, due]).toEqual([2, undefined]);
  setHidden(false);
  expect(ticks).toBe(3);
  stop();
  setHidden(false);
  expect([ticks, due]).toEqual([3, undefined]);
});
