import { expect, it } from 'vitest';
import type { JournalEntry } from '#systemd';
import { dmesg } from '../../../../../src/tools/node-tools/system/dmesg.ts';
import { services } from '../../../cluster/shells/root-shell-bench.ts';
import { createWorkbench } from '../../../os/shell/workbench.ts';

const BOOTED_MS = Date.UTC(2026, 0, 5, 9);
const ENTRIES = [
  { wallMs: BOOTED_MS + 1_500, priority: 4, message: 'low memory' },
  { wallMs: BOOTED_MS + 62_000, priority: 3, message: 'killed' },
] as JournalEntry[];

it.each([
  ['dmesg', '[    1.500000] low memory\n[   62.000000] killed\n'],
  ['dmesg -T -l err,crit', '[Mon Jan  5 09:01:02 2026] killed\n'],
  ['dmesg -t --level warn', 'low memory\n'],
  ['dmesg -l loud', "dmesg: unknown level 'loud'\n"],
])('%s', async (line, output) => {
  const bench = await createWorkbench({ dmesg: dmesg({ ...services, journal: { entries: () => ENTRIES } }) }, {}, BOOTED_MS);
  const { stdout, stderr } = await bench.run(line);
  expect(stdout + stderr).toBe(output);
});
