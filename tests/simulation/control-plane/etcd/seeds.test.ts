/** Many seeds of etcd alone on every run of the tests, and that they reach what is rare; `npm run sim` runs as many as one likes. */
import { describe, expect, it } from 'vitest';
import { runEtcdCore } from './core/etcd-simulation.ts';
import { addMarks, MARKS, noMarks } from './core/marks.ts';

const SEEDS = 300;
/** Real time that they may take on a busy machine. */
const LIMIT_MS = 900_000;

it(`etcd keeps every promise in ${SEEDS} seeds, which reach every rare situation`, { timeout: LIMIT_MS }, async () => {
  const sum = noMarks();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { marks } = await runEtcdCore(`etcd ${seed}`).catch((error: unknown) => {
      throw new Error(`seed ${seed}: npm run sim -- --topology etcd --seed ${seed}`, { cause: error });
    });
    addMarks(sum, marks);
  }
  expect(MARKS.filter((mark) => sum[mark] === 0)).toEqual([]);
});

describe('a seed of etcd', () => {
  it('keeps a lease that ran out just before its leader was elected again', async () => {
    await expect(runEtcdCore('etcd 706258')).resolves.toHaveProperty('trace');
  });

  it('keeps two members when two of three are to be removed at once', async () => {
    await expect(runEtcdCore('etcd 11176')).resolves.toHaveProperty('trace');
  });

  it('lives the same life again, fault by fault', async () => {
    for (const seed of ['etcd 5', 'etcd 11']) {
      const [one, other] = [await runEtcdCore(seed), await runEtcdCore(seed)];
      expect(other).toEqual(one);
      expect((await runEtcdCore(seed, { keep: [] })).trace).not.toBe(one.trace);
    }
  });
});
