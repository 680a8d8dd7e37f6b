/** Replays a recorded session of the real kubectl, with the replies of a real API server. */
import { expect, it } from 'vitest';
import { readPrinters, replay } from '../../../../real/printers/compare.ts';

it('handles misspelled types, roles and ApplySets as the real kubectl did', async () => {
  const recording = readPrinters();
  expect(await replay(recording, recording.session)).toEqual([]);
});
