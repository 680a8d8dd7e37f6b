/** `helm completion bash` prints the script that many courses put in ~/.bashrc. */
import { bashCompletionScript } from '#kubectl';
import { HelmError, type HelmCommand } from '../command.ts';

export const completion: HelmCommand = {
  name: 'completion',
  short: 'print a completion script for bash',
  long: "Print a completion script for bash. The lab's terminal completes Helm's commands without it.",
  usage: 'bash',
  argCount: [1, 1],
  run({ args: [shell], out }) {
    if (shell !== 'bash') throw new HelmError(`the lab has no ${shell}: use "helm completion bash"`);
    return out(bashCompletionScript('helm'));
  },
};
