/** Replays the disk scenarios against the lab, and compares each step with the recording of the real controllers. It needs no binaries. */
// @covers src/control-plane/controllers/attach-detach.ts
// @covers src/control-plane/controllers/attach-detach/placements.ts
// @covers src/control-plane/controllers/attach-detach/sync.ts
import { expect, test } from 'vitest';
import { diskDifferences, playDisksInLab, readDisks } from '../../../real/disks/compare.ts';
import { RECORDED_VERSION } from '../../../real/lab-server.ts';

test('the lab attaches, detaches and places disks as the real controller manager and scheduler did', async () => {
  expect(diskDifferences(readDisks(), await playDisksInLab(RECORDED_VERSION))).toEqual([]);
});
