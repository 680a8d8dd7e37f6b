/** Replays the recorded objects of a new API server. */
// @covers src/control-plane/apiserver/flowcontrol/configuration.ts
// @covers src/kubernetes/releases/changes/schema.ts
import { expect, it } from 'vitest';
import { digestsOf, labObjects, readDigests } from '../../../../real/bootstrap.ts';

it.each(['1.33', '1.34'] as const)('a new API server of %s creates the same objects as the real one', async (version) => {
  expect(digestsOf(await labObjects(version))).toEqual(readDigests(version));
});
