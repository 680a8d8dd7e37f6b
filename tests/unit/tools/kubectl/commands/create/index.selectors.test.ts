import { expect, it } from 'vitest';
import { createKubectlBench } from '../../kubectl-bench.ts';

it.each([
  ['app', '{"matchExpressions":[{"key":"app","operator":"Exists"}]}'],
  ['!a', '{"matchExpressions":[{"key":"a","operator":"DoesNotExist"}]}'],
  ['a in (y,x),c==d', '{"matchExpressions":[{"key":"a","operator":"In","values":["x","y"]}],"matchLabels":{"c":"d"}}'],
  ['a!=b', 'error: "!=" is not a valid label selector operator\n'],
  ['a>1', 'error: "gt" isn\'t supported in label selectors\n'],
  ['a=b=c', `error: couldn't parse the selector string "a=b=c": found '=', expected: ',' or 'end of string'\n`],
])('create pdb --selector=%s', async (selector, output) => {
  const { bench } = await createKubectlBench();
  const line = `kubectl create pdb p --selector='${selector}' --min-available=1 --dry-run=client -o jsonpath={.spec.selector} 2>&1`;
  expect((await bench.run(line)).stdout).toBe(output);
});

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
