import { expect, it } from 'vitest';
import { createKubectlBench } from '../kubectl-bench.ts';

it.each([
  ['deploy web', 'deployments.apps "web" not found'],
  ['a b c', '(at most 2 arguments) saw 3: [a b c]'],
])('attach %s reports: %s', async (args, message) => {
  const { bench } = await createKubectlBench();
  expect((await bench.run(`kubectl attach ${args}`)).stderr).toContain(message);
});
