/** `SEEDS=a,b` and `ACTIONS=500` choose other runs, and `REPLAY=FILE` repeats one that failed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { useAtRandom, type Action } from './random-user/random-user.ts';

const { SEEDS = 'suite', ACTIONS = '150', REPLAY } = process.env;
const script = REPLAY ? (JSON.parse(readFileSync(REPLAY, 'utf8')) as Action[]) : undefined;
const count = script?.length ?? Number(ACTIONS);

test.each(SEEDS.split(','))('the page survives a random user with the seed %s', { timeout: 120_000 + count * 3_000 }, async (seed) => {
  expect((await useAtRandom(seed, count, script)).size).toBeGreaterThan(1);
});
