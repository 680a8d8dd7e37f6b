/** crictl's help names the commands and flags that it refuses. */
import { expect, it } from 'vitest';
import { crictl } from '../../../../src/tools/crictl/index.ts';
import { listedUnder } from '../../os/shell/listed-limits.ts';
import { createWorkbench } from '../../os/shell/workbench.ts';

it.each([
  ['crictl', 'port-forward'],
  ['crictl', '--enable-tracing'],
  ['crictl logs', '--limit-bytes'],
  ['crictl pull', '--creds'],
])('%s --help lists %s, and everything in that list is refused', async (command, example) => {
  const bench = await createWorkbench({ crictl });
  const listed = listedUnder('Not supported', (await bench.run(`${command} --help`)).stdout);
  expect(listed).toContain(example);
  for (const name of listed)
    expect((await bench.run(`${command} ${name} 1 ps`)).stderr).toMatch(new RegExp(`the lab doesn't support (crictl )?${name}"`));
});
