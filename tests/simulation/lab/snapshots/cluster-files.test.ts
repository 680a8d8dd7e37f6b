/** The build names the files of the prepared clusters before it makes them, and browsers keep a file of one name forever. */
// @covers src/lab/simulated/prepared-clusters.ts
// @covers src/os/host/snapshot
import { expect, test } from 'vitest';
import { shapeKey, completeSpec, FIRST_CLUSTER } from '#spec';
import { CURRENT } from '#releases';
import { clusterFiles } from '../../../../scripts/prepared/clusters.ts';
import { planClusters } from '../../../../scripts/prepared/plan.ts';

const WALL_MS = Date.UTC(2026, 0, 1);

test('the same shape and clock give the same bytes', async () => {
  const file = () => clusterFiles(completeSpec({ controlPlanes: 1, workers: 0 }), WALL_MS);
  const [one, other] = [await file(), await file()];
  expect([Buffer.compare(one.cluster, other.cluster), Buffer.compare(one.picture, other.picture)]).toEqual([0, 0]);
});

test('other sources or another clock give other names', () => {
  const plans = [planClusters('a', WALL_MS), planClusters('b', WALL_MS), planClusters('a', WALL_MS + 1)];
  const names = plans.flatMap(({ files }) => files.map(({ name }) => name));
  expect(new Set(names).size).toBe(names.length);
});

test("the first screen's cluster comes first, and it and every base stand alone", () => {
  const { files } = planClusters('a', WALL_MS);
  expect(files[0]).toMatchObject({ spec: { ...FIRST_CLUSTER, kubernetesVersion: CURRENT }, base: undefined });
  expect(files.find(({ key }) => key === shapeKey(completeSpec({ ...FIRST_CLUSTER, kubernetesVersion: '1.35' })))).toHaveProperty(
    'base',
    undefined,
  );
  const bases = files.filter(({ name }) => files.some(({ base }) => base === name));
  expect(new Set(bases.map(({ base }) => base))).toEqual(new Set([undefined]));
});

test.each([{ workers: 1 }, { workers: 2 }])(
  '%o on 1.35, which teachers’ links name, is stored as its differences from the current one',
  (shape) => {
    const { files } = planClusters('a', WALL_MS);
    const [old, current] = [{ ...shape, kubernetesVersion: '1.35' }, shape].map((spec) =>
      files.find(({ key }) => key === shapeKey(completeSpec(spec)))!,
    );
    expect(old!.base).toBe(current!.name);
  },
);
