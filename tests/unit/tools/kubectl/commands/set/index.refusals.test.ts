import { expect, it } from 'vitest';
import { createGeneratorBench } from '../generator-bench.ts';

it.each([
  ['set image deploy/web', 'error: at least one image update is required'],
  ['set resources deploy web', 'error: you must specify an update to requests or limits (in the form of --requests/--limits)'],
  [
    'set resources deploy web --limits=cpu=x',
    "error: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
  ],
  ['set env deploy/web OLD=2 --overwrite=false', "error: deployments/web 'OLD' already has a value (1), and --overwrite is false"],
  ['set subject rolebinding b', 'error: you must specify at least one value of user, group or serviceaccount'],
])('refuses kubectl %s', async (line, stderr) => {
  const { bench } = await createGeneratorBench();
  expect(await bench.run(`cd ~ && kubectl ${line}`)).toEqual({ stdout: '', stderr: `${stderr}\n`, code: 1 });
});
