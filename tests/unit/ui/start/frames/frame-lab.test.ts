import { expect, test, vi } from 'vitest';
import type { Lab } from '#lab';
import { frameLab } from '../../../../../src/ui/start/frames/frame-lab.ts';

type Arguments = Parameters<Lab['terminal']>;

function frame(shells: number) {
  const leaving = new AbortController();
  const access = { left: leaving.signal, shells, keepRunning: vi.fn(() => vi.fn()), onTyped: vi.fn(), closeLater: vi.fn() };
  const terminal = vi.fn(async (..._: Arguments) => ({ write: vi.fn(), close: vi.fn() }));
  const unsubscribe = vi.fn();
  const lab = frameLab({ terminal, on: () => unsubscribe } as unknown as Lab, access);
  const openShell = (options?: Arguments[3]) => lab.terminal({ columns: 80, rows: 24 }, vi.fn(), vi.fn(), options);
  return { lab, access, leaving, terminal, unsubscribe, openShell };
}

test.each([
  [0, [1, 2], 3, 1],
  [1, [1], -100_003, -100_001],
])('the frame with the shells %i sees only its own saved tabs, and stores a copy among them', async (shells, seen, number, copyOf) => {
  const { terminal, openShell } = frame(shells);
  const chooseTab = vi.fn((_saved: readonly { number: number }[]) => ({
    tab: { number: 3, title: '' },
    copyOf: 1,
    showsEarlierOutput: false,
  }));
  await openShell({ chooseTab });
  const saved = [1, -100_001, 2, -200_001].map((each) => ({ number: each, title: '' }));
  expect(terminal.mock.lastCall![3]!.chooseTab!(saved)).toEqual({ tab: { number, title: '' }, copyOf, showsEarlierOutput: false });
  expect(chooseTab.mock.lastCall![0].map((tab) => tab.number)).toEqual(seen);
});

test('a frame that leaves ends its subscriptions at once, and its shells later', async () => {
  const { lab, access, leaving, unsubscribe, openShell } = frame(0);
  lab.on('log', () => undefined);
  await openShell();
  expect(unsubscribe).not.toHaveBeenCalled();
  leaving.abort();
  expect([unsubscribe.mock.calls.length, access.closeLater.mock.calls.length]).toEqual([1, 1]);
});
