import { expect, it } from 'vitest';
import { createWorkbench } from '../workbench.ts';

it.each([
  ['env -i -0 A=1 B=2', 'A=1\u0000B=2\u0000', 0],
  ['env -0 true', '', 125],
  ['A=1 printenv -0 A', '1\u0000', 0],
  ['touch f; timeout 1 ./f', '', 126],
  ['timeout 1 ./missing', '', 127],
  ['timeout 0 sleep 0.2', '', 0],
  ['timeout -k 0.1 0 sleep 0.2', '', 0],
])("`%s` gives GNU's result", async (line, stdout, code) => {
  const bench = await createWorkbench();
  expect(await bench.alone(line)).toMatchObject({ stdout, code });
});
