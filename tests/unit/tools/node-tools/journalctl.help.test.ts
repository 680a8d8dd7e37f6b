/** journalctl's help names the options and formats that it refuses. */
import { expect, it } from 'vitest';
import type { NodeServices } from '#systemd';
import { journalctl } from '../../../../src/tools/node-tools/journalctl.ts';
import { listedUnder } from '../../os/shell/listed-limits.ts';
import { createWorkbench } from '../../os/shell/workbench.ts';

it('refuses everything that its help lists as not supported', async () => {
  // Neither the help nor a refusal reads the journal.
  const bench = await createWorkbench({ journalctl: journalctl({} as NodeServices) });
  const listed = listedUnder('Not supported', (await bench.run('journalctl --help')).stdout);
  expect(listed).toEqual(expect.arrayContaining(['--list-boots', '-D', '-o verbose']));
  for (const option of listed)
    expect((await bench.run(`journalctl ${option}`)).stderr).toBe(
      `journalctl: the lab doesn't support ${option.replace(/^-o (.*)/, "the output format '$1'")}\n`,
    );
});
