/** yq's help names the flags and operators that it refuses. */
import { expect, it } from 'vitest';
import { yq } from '../../../../../src/os/shell/yq/yq.ts';
import { listedUnder } from '../listed-limits.ts';
import { createWorkbench } from '../workbench.ts';

it('refuses everything that its help lists as not supported', async () => {
  const bench = await createWorkbench({ yq });
  const listed = listedUnder('Not supported', (await bench.run('yq --help')).stdout);
  expect(listed).toEqual(expect.arrayContaining(['--front-matter', 'pivot']));
  for (const name of listed) {
    const [args, refusal] = name.startsWith('--') ? [`${name} .`, name] : [name, `the ${name} operator`];
    expect((await bench.run(`yq -n ${args}`)).stderr).toBe(`Error: the lab's yq doesn't support ${refusal}\n`);
  }
});
