import { expect, test } from 'vitest';
import { tokenCleaner } from '../../../../src/control-plane/controllers/token-cleaner.ts';
import { tokenSecret } from './bootstrap-signer/token-secret.ts';
import { Bench, DROPPED, LOGGED, reactionTo, run, timeAt } from './control-loop-bench.ts';

test('deletes a token when it expires, and keeps one without an expiration', async () => {
  const bench = await run(tokenCleaner, [tokenSecret('brief1', { expiration: timeAt(60) }), tokenSecret('always')]);
  await bench.clock.advance(100_000);
  expect([bench.timesOf('delete'), bench.names('secrets'), bench.logs.error]).toEqual([[60_000], ['bootstrap-token-always'], []]);
  expect(bench.bodyOf('delete')).toMatchObject({ preconditions: { uid: 'bootstrap-token-brief1' } });
});

test.each([
  ['NotFound', DROPPED],
  ['Forbidden', LOGGED],
] as const)('a delete that fails with %s is %s', async (reason, expected) => {
  expect(await reactionTo(reason, 'delete', tokenCleaner, new Bench([tokenSecret('abcdef', { expiration: timeAt(0) })]))).toBe(expected);
});
