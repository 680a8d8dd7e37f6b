/** Replays a real API server's responses to generated options and selectors. */
import { expect, it } from 'vitest';
import { optionsDifferences, readOptions, sampleCases } from '../../../real/options.ts';

it.each(['1.33', '1.34'] as const)('an API server of %s treats options as the real one does', async (version) => {
  expect(await optionsDifferences(version, sampleCases(), readOptions(version))).toEqual([]);
});
