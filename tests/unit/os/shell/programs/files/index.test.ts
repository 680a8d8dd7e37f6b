import { expect, it } from 'vitest';
import { createWorkbench } from '../../workbench.ts';

it.each([
  ['mkdir a; mkdir -pv a/b/c', "mkdir: created directory 'a/b'\nmkdir: created directory 'a/b/c'\n", 0],
  ['echo a >f; du -mk f; du -km f', '4\tf\n1\tf\n', 0],
  ['mkdir -p a/b; rmdir -pv a/b', "rmdir: removing directory, 'a/b'\nrmdir: removing directory, 'a'\n", 0],
  ['rmdir -v no', "rmdir: removing directory, 'no'\n", 1],
  ['mkdir -p d/e; touch d/e/f; rm -rv d', "removed 'd/e/f'\nremoved directory 'd/e'\nremoved directory 'd'\n", 0],
  ['echo hi | gzip -dcf', 'hi\n', 0],
  ['touch a; gzip -qd a', '', 0],
  ['mkdir d; gzip -q d', '', 2],
])("`%s` gives GNU's result", async (line, stdout, code) => {
  const bench = await createWorkbench();
  expect(await bench.alone(line)).toMatchObject({ stdout, code });
});
