/** Replays the recorded responses of a real API server against the lab. It needs no binaries. */
import { expect, test } from 'vitest';
import { listDifferences, readDifferences, replaySample } from './sample.ts';

test('the lab responds like the real API server, except in the listed cases', async () => {
  const results = await replaySample('1.33');
  expect(results.length).toBeGreaterThan(500);
  const hint = '`npm run test:real -- --replay` shows the differences, and `--update` rewrites their list';
  expect(listDifferences(results), hint).toEqual(readDifferences('1.33'));
});
