import { expect, test } from 'vitest';
import { helm } from '../../../../../src/tools/helm/index.ts';
import { runProgram } from '../../run-program.ts';

test('the bash script registers a function that asks Helm for completions', async () => {
  const { stdout } = await runProgram(helm, 'helm completion bash');
  expect(stdout).toContain('helm __completeNoDesc ');
  expect(stdout).toContain('complete -o default -F __start_helm helm\n');
});

test('refuses other shells', async () => {
  expect(await runProgram(helm, 'helm completion zsh')).toEqual({
    stdout: '',
    stderr: expect.stringContaining('the lab has no zsh'),
    code: 1,
  });
});
