import { expect, it } from 'vitest';
import type { Build, Together } from '../../../bench/benchmark.ts';
import { runPair } from '../../../bench/pairs.ts';

const buildNamed = (name: string) => ({ site: () => name, simulator: () => name });
const BUILDS = [buildNamed('new'), buildNamed('older')] as const;

/** Two phases, which take the new build longer. */
function twoPhases(log: string[], isSimultaneous: boolean, failing = '') {
  async function runBuild(build: Build, together: Together) {
    const name = build.site();
    for (const phase of [1, 2]) {
      await together();
      log.push(`${name} starts ${phase}`);
      if (name === 'new') await new Promise(setImmediate);
      if (name === failing) throw new Error(`${name} failed`);
      log.push(`${name} ends ${phase}`);
    }
    return { letters: name.length };
  }
  return { name: 'two phases', isSimultaneous, runBuild };
}

it('starts each phase of a simultaneous pair only when both have finished the last', async () => {
  const log: string[] = [];
  expect(await runPair(twoPhases(log, true), BUILDS, 0)).toEqual([{ letters: 3 }, { letters: 5 }]);
  expect(log.indexOf('older starts 1')).toBeLessThan(log.indexOf('new ends 1'));
  expect(log.indexOf('older starts 2')).toBeGreaterThan(log.indexOf('new ends 1'));
});

it('lets other pairs take turns, and keeps the figures in the order of the builds', async () => {
  const log: string[] = [];
  expect(await runPair(twoPhases(log, false), BUILDS, 1)).toEqual([{ letters: 3 }, { letters: 5 }]);
  expect(log.slice(3, 5)).toEqual(['older ends 2', 'new starts 1']);
});

it('lets one run finish if the other fails, and then reports the failure', async () => {
  const log: string[] = [];
  await expect(runPair(twoPhases(log, true, 'new'), BUILDS, 0)).rejects.toThrow('new failed');
  expect(log.at(-1)).toBe('older ends 2');
});
