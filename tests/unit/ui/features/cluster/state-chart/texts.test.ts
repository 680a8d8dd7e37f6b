import { expect, test } from 'vitest';
import { causeText, delayText } from '../../../../../../src/ui/features/cluster/state-chart/texts.ts';

test('a delay is rounded up to seconds, and whole minutes from two on are minutes', () => {
  expect([9_200, 60_000, 120_000, 160_000, 300_000].map(delayText)).toEqual(['10 s', '60 s', '2 min', '160 s', '5 min']);
});

test('a transition names its cause and its details, without a restart count of zero', () => {
  const causeOf = (restartCount: number) =>
    causeText({ event: 'CRASHED', detail: { exitCode: 3, restartCount, delayMs: 20_000 } } as never);
  expect([0, 2].map(causeOf)).toEqual(['crashed, exit code 3, wait 20 s', 'crashed, exit code 3, restart 2, wait 20 s']);
});
