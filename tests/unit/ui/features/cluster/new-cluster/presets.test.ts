import { expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { completeSpec, FIRST_CLUSTER, planMachines, whySpecInvalid } from '#spec';
import { changesFor, PRESETS } from '../../../../../../src/ui/features/cluster/new-cluster/presets.ts';
import { newClusterSpec, readParameters, specAddress } from '../../../../../../src/ui/state/parameters.ts';

const FIRST = completeSpec(FIRST_CLUSTER);
const MACHINES = { course: 0, oneNode: 3, stacked: 8, external: 11, blank: 8 };

test.each(PRESETS)('$id is the same cluster after any other preset or release', ({ id, shape }) => {
  const others = PRESETS.map((other) => completeSpec(changesFor(other.shape, FIRST), FIRST));
  for (const present of [FIRST, { ...FIRST, seed: 7 }, { ...FIRST, kubernetesVersion: '1.33' }, ...others]) {
    const spec = completeSpec(changesFor(shape, present), present);
    expect(whySpecInvalid(spec)).toEqual([]);
    expect(spec).toMatchObject({ kubernetesVersion: CURRENT, seed: 1 });
    expect(planMachines(spec)).toHaveLength(MACHINES[id]);
  }
});

test.each(PRESETS)('the URL of $id opens the same cluster', ({ shape }) => {
  const changes = changesFor(shape, FIRST);
  expect(completeSpec(newClusterSpec(readParameters(specAddress('', changes))))).toEqual(completeSpec(changes));
});

test('a preset names no seed, so that it can resume a prepared cluster', () => {
  for (const { shape } of PRESETS) expect(changesFor(shape, FIRST)).not.toHaveProperty('seed');
});
