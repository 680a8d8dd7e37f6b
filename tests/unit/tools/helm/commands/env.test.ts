import { expect, test } from 'vitest';
import { helm } from '../../../../../src/tools/helm/index.ts';
import { runProgram } from '../../run-program.ts';

test.each([
  ['helm env HELM_CACHE_HOME', '/home/student/.cache/helm\n'],
  ['helm env HELM_NAMESPACE', 'default\n'],
  ['helm env HELM_NAMESPACE -n blog', 'blog\n'],
  ['helm env UNKNOWN', '\n'],
])('%s prints only the value', async (line, stdout) => {
  expect(await runProgram(helm, line, { HOME: '/home/student' })).toEqual({ stdout, stderr: '', code: 0 });
});

test('lists all variables in alphabetical order, with quoted values', async () => {
  const lines = (await runProgram(helm, 'helm env --kubeconfig /tmp/config')).stdout.trimEnd().split('\n');
  expect(lines).toEqual(lines.toSorted());
  expect(lines).toEqual(expect.arrayContaining(['HELM_DEBUG="false"', 'HELM_MAX_HISTORY="10"', 'KUBECONFIG="/tmp/config"']));
});
