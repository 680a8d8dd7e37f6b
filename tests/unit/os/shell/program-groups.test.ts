/** The generic programs are named before their code loads, so the names have to match that code. */
import { expect, test } from 'vitest';
import { PROGRAM_GROUPS } from '../../../../src/os/shell/programs/index.ts';

test.each(PROGRAM_GROUPS)('group %# names exactly the programs that it loads', async ({ load, names }) => {
  const loaded = (await load())(new Map()).map(([name]) => name);
  expect(names.split(/\s+/).sort()).toEqual(loaded.sort());
});
