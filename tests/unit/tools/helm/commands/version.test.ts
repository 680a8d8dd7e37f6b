import { expect, test } from 'vitest';
import { helm } from '../../../../../src/tools/helm/index.ts';
import { runProgram } from '../../run-program.ts';

test.each([
  [
    'helm version',
    'version.BuildInfo{Version:"v3.19.0", GitCommit:"3d8990f0836691f0229297773f3524598f46bda6", GitTreeState:"clean", GoVersion:"go1.24.7"}\n',
  ],
  ['helm version --short', 'v3.19.0+g3d8990f\n'],
  ['helm version --template {{.Version}}', 'v3.19.0'],
])('%s prints what Helm 3.19.0 prints', async (line, stdout) => {
  expect(await runProgram(helm, line)).toEqual({ stdout, stderr: '', code: 0 });
});

test('a template with an unknown field fails', async () => {
  expect(await runProgram(helm, 'helm version --template {{.Major}}')).toMatchObject({
    stderr: expect.stringMatching(/^Error: .*Major/),
    code: 1,
  });
});
