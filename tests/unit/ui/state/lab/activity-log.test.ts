import { expect, test } from 'vitest';
import { ActivityLog } from '../../../../../src/ui/state/lab/activity-log.svelte.ts';

test('the log has the latest 200 entries, the newest first', () => {
  const log = new ActivityLog();
  const fact = { lane: 'cluster', message: ['ready'] } as const;
  for (let second = 1; second <= 101; second++) log.add([fact, fact], second * 1_000, false);
  expect([0, 1, 2, 199, 200].map((at) => log.entries[at]?.id)).toEqual([202, 201, 200, 3, undefined]);
  expect(log.entries[0]?.wallMs).toBe(101_000);
});
