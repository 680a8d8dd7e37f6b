import { expect, test } from 'vitest';
import { helm } from '../../../../../src/tools/helm/index.ts';
import { runProgram } from '../../run-program.ts';

test.each([
  [
    'helm version',
    'version.BuildInfo{Version:"v4.2.0", GitCommit:"06468084e85c244c712834933d25ea232a4c2093", GitTreeState:"clean", GoVersion:"go1.26.3", KubeClientVersion:"v1.36"}\n',
  ],
  ['helm version --short', 'v4.2.0+g0646808\n'],
  ['helm version --template {{.Version}}', 'v4.2.0'],
])('%s prints what Helm 4.2.0 prints', async (line, stdout) => {
  expect(await runProgram(helm, line)).toEqual({ stdout, stderr: '', code: 0 });
});

test('a template with an unknown field fails', async () => {
  expect(await runProgram(helm, 'helm version --template {{.Major}}')).toMatchObject({
    stderr: expect.stringMatching(/^Error: .*Major/),
    code: 1,
  });
});
