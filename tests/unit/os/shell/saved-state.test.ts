import { expect, it } from 'vitest';
import { copyShellState } from '../../../../src/os/shell/saved-state.ts';
import { createWorkbench } from './workbench.ts';

it.each([
  ['cd /tmp', 'pwd', '/tmp\n'],
  ['export A=1; B=2', 'echo $A $B; printenv A B', '1 2\n1\n'],
  ['list=(a b); declare -A map=([k]=v)', 'echo ${list[1]} ${map[k]}', 'b v\n'],
  ['greet() { echo hi $1; }', 'greet you', 'hi you\n'],
  ['alias k=kubectl', 'alias k', "alias k='kubectl'\n"],
  ['set -o pipefail; umask 077', 'false | true; echo $?; umask', '1\n0077\n'],
])('carries the effect of %s to another shell', async (setup, line, stdout) => {
  const [from, to] = [await createWorkbench(), await createWorkbench()];
  await from.run(setup);
  await to.drive(copyShellState(from.session, to.session));
  expect((await to.run(line)).stdout).toBe(stdout);
});
