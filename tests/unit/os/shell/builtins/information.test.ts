/** The expected results are those of bash. */
import { expect, it } from 'vitest';
import { createWorkbench } from '../workbench.ts';

it.each([
  ['help -s pwd', 'pwd: pwd [-LP]\n', 0],
  ['help zzz', "bash: line 1: help: no help topics match `zzz'.  Try `help help' or `man -k zzz' or `info zzz'.\n", 1],
  ['enable cd nope', 'bash: line 1: enable: nope: not a shell builtin\n', 1],
  ['set +h; hash ls', 'bash: line 1: hash: hashing disabled\n', 1],
  ['f() { :; }; hash f cd', '', 0],
  ["echo 'f() { caller 0; }; f' > script; bash script", '1 main script\n', 0],
])('%s', async (line, output, exitCode) => {
  const { stdout, stderr, code } = await (await createWorkbench()).alone(line);
  expect([stdout + stderr, code]).toEqual([output, exitCode]);
});
