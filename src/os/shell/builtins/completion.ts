/** Builtins that set how Tab completes a command: complete and compopt. They support functions and word lists. */
import { singleQuoted } from '../quoting.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import type { CompletionSpec } from '../state.ts';
import { forEachOperand, printLines, refuse, refuseUsage, warnOfNoEffect, withOptions, type BuiltinBody } from './builtin.ts';

/** The option letters that `complete` and `compgen` share. */
export const COMPLETION_LETTERS = 'abcdefkvA:G:W:X:P:S:';

const shown = (name: string, { options, function: body, words }: CompletionSpec): string =>
  [
    'complete',
    ...options.map((option) => `-o ${option}`),
    ...(words === undefined ? [] : [`-W ${singleQuoted(words)}`]),
    ...(body === undefined ? [] : [`-F ${body}`]),
    name,
  ].join(' ');

const complete: BuiltinBody = async ({ has, value, values, operands, sequence }, shell) => {
  const { completions } = shell.state;
  const options = [...new Set(values('o'))].sort();
  const invalid = options.find((option) => !/^((bash)?default|(dir|file)names|no(quote|sort|space)|plusdirs)$/.test(option));
  if (invalid !== undefined) return refuse(shell, 'complete', `${invalid}: invalid option name`, 2);
  if (has('r') && !has('p') && completions.size === 0) return 0;
  if (has('p') || has('r') || sequence.length === 0)
    return forEachOperand(operands.length > 0 ? operands : [...completions.keys()], (name) => {
      const known = completions.get(name);
      if (!known) return refuse(shell, 'complete', `${name}: no completion specification`);
      if (has('p') || !has('r')) return printLines(shell, [shown(name, known)]);
      completions.delete(name);
      return 0;
    });
  if (operands.length === 0) return refuseUsage(shell, 'complete');
  for (const { name, value: word } of sequence)
    if (name === 'o' ? !/default|nospace/.test(word) : name && !'FW'.includes(name))
      await warnOfNoEffect(shell, 'complete', `-${name} ${word}`.trim());
  for (const name of operands) completions.set(name, { options, function: value('F'), words: value('W') });
  return 0;
};

async function compopt(args: readonly string[], shell: RunningShell): Promise<number> {
  const { openCompletion } = shell.state;
  if (!openCompletion) return refuse(shell, 'compopt', 'not currently executing completion function');
  for (let at = 0; at < args.length; at += 2)
    if (args[at + 1] === 'nospace') openCompletion.noSpace = args[at] === '-o';
    else await warnOfNoEffect(shell, 'compopt', args.slice(at, at + 2).join(' '));
  return 0;
}

export const completionBuiltins: readonly Builtin[] = [
  withOptions('complete', `${COMPLETION_LETTERS}pro:F:C:`, complete),
  { name: 'compopt', letters: 'o:', run: compopt },
];
