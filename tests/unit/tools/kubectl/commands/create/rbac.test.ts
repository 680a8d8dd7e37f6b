import { expect, it } from 'vitest';
import { createKubectlBench } from '../../kubectl-bench.ts';

it.each([
  ['a = b, c=d', '[{"matchLabels":{"a":"b","c":"d"}}]'],
  [
    'app',
    'error: invalid argument "app" for "--aggregation-rule" flag: malformed pair, expect string=string\nSee \'kubectl create clusterrole --help\' for usage.\n',
  ],
])('create clusterrole --aggregation-rule=%s', async (rule, output) => {
  const { bench } = await createKubectlBench();
  const line = `kubectl create clusterrole r --aggregation-rule='${rule}' --dry-run=client -o jsonpath={..clusterRoleSelectors} 2>&1`;
  expect((await bench.run(line)).stdout).toBe(output);
});
