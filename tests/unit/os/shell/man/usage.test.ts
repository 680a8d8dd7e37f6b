/** The help of a small program names the options that it refuses or ignores. */
import { expect, it } from 'vitest';
import { listedUnder } from '../listed-limits.ts';
import { createWorkbench } from '../workbench.ts';

it.each([
  ['diff', '-y', 2],
  ['date', '-s', 1],
])('%s lists and refuses %s', async (program, option, code) => {
  const bench = await createWorkbench();
  expect(listedUnder('Not supported', (await bench.run(`${program} --help`)).stdout)).toEqual([option]);
  expect(await bench.run(`${program} ${option}`)).toMatchObject({
    stderr: `${program}: the lab doesn't support the option ${option}\n`,
    code,
  });
});

it.each([
  ['sed', ['--posix', '--debug']],
  ['touch', ['-h']],
  ['cat', []],
])('%s lists %j as having no effect', async (program, options) => {
  const bench = await createWorkbench();
  expect(listedUnder('No effect', (await bench.run(`${program} --help`)).stdout)).toEqual(options);
});
