/** What builtins share. */
import { ShellError } from '../control-flow.ts';
import type { DialectMessage } from '../dialect.ts';
import { isSpecialBuiltin } from '../errors.ts';
import type { RunningShell } from '../running-shell.ts';

/** Prints a builtin's complaint, `bash: name: text`, and gives `status`. For a special builtin of dash or ash, it throws instead. */
export async function refuse(shell: RunningShell, name: string, words: DialectMessage, status = 1): Promise<number> {
  if (isSpecialBuiltin(shell.state, name)) throw new ShellError(words);
  await shell.complain(words, name);
  return status;
}

/** Whether a text may name a variable. */
export function isName(text: string): boolean {
  return /^[A-Za-z_]\w*$/.test(text);
}

/** Refuses the first leading option that has a letter other than `letters`. Undefined: the builtin understands all of them. */
export function refuseUnknownOption(
  shell: RunningShell,
  command: string,
  args: readonly string[],
  letters: string,
): Promise<number> | undefined {
  const end = args.findIndex((arg) => arg === '--' || !/^-./.test(arg));
  const unknown = args
    .slice(0, end < 0 ? undefined : end)
    .flatMap((arg) => [...arg.slice(1)])
    .find((letter) => !letters.includes(letter));
  if (unknown === undefined) return undefined;
  return refuse(
    shell,
    command,
    { bash: `-${unknown}: invalid option`, dash: `Illegal option -${unknown}`, ash: `illegal option -${unknown}` },
    2,
  );
}
