import { expect, it } from 'vitest';
import { createNodeTurns } from '../../../../src/lab/simulated/node-turns.ts';

it('runs turns in order, each after all microtasks of the one before it', async () => {
  const turn = createNodeTurns();
  const seen: string[] = [];
  const work = async (name: string): Promise<void> => {
    seen.push(`${name} begins`);
    for (let step = 0; step < 20; step++) await Promise.resolve();
    seen.push(`${name} ends`);
  };
  const names = Array.from({ length: 40 }, (_, at) => String(at));
  for (const name of names) turn(() => void work(name));
  await new Promise<void>(turn);
  expect(seen).toEqual(names.flatMap((name) => [`${name} begins`, `${name} ends`]));
});

it('lets the event loop run between turns', async () => {
  const turn = createNodeTurns();
  let hasRun = false;
  setImmediate(() => (hasRun = true));
  for (let turns = 0; turns < 20; turns++) await new Promise<void>(turn);
  expect(hasRun).toBe(true);
});
