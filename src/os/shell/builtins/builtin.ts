/** Helpers for builtins: parsing options, printing, and reporting errors. */
import { ShellError } from '../control-flow.ts';
import { messageFor, type DialectMessage } from '../dialect.ts';
import { isSpecialBuiltin } from '../errors.ts';
import { HelpRequest, OptionError, readOptions, type GivenOptions } from '../options.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';

const importUsage = () => import('./usage.ts');

/** Lazily imports a module that few scripts need. If the import fails, the command fails with status 126. */
export const loadPart = <Module>(shell: RunningShell, importer: () => Promise<Module>): Promise<Module> =>
  shell.host.process.load(importer).catch((error: unknown) => {
    throw new ShellError(`Input/output error (${String(error)})`, { status: 126 });
  });

/** Prints a builtin's error, `bash: name: text`, and returns `status`. For a special builtin of dash or ash, it throws instead. */
export async function refuse(shell: RunningShell, name: string, words: DialectMessage, status = 1): Promise<number> {
  if (isSpecialBuiltin(shell.state, name)) throw new ShellError(words);
  await shell.complain(words, name);
  return status;
}

/** Like `refuse`, with the usual status of an error: 1 in bash, and 2 in dash and ash. */
export const fail = (shell: RunningShell, name: string, words: DialectMessage): Promise<number> =>
  refuse(shell, name, words, shell.state.dialect === 'bash' ? 1 : 2);

/** Reports a malformed command line. bash adds the builtin's usage line, and sometimes prints only that. */
export async function refuseUsage(shell: RunningShell, name: string, words: DialectMessage = ''): Promise<number> {
  const { dialect } = shell.state;
  if (messageFor(words, dialect)) await refuse(shell, name, words);
  if (dialect === 'bash') await shell.writer(2).write(`${name}: usage: ${(await loadPart(shell, importUsage)).usageOf(name)}\n`);
  return 2;
}

export const warnOfNoEffect = (shell: RunningShell, name: string, subject: string): Promise<void> =>
  shell.complain(`warning: ${subject} has no effect in this lab`, name);

/** Prints lines, and returns the status 0. */
export async function printLines(shell: RunningShell, lines: readonly string[]): Promise<number> {
  if (lines.length > 0) await shell.writer(1).write(`${lines.join('\n')}\n`);
  return 0;
}

/** Runs `action` for each operand, and returns the highest status. */
export async function forEachOperand(words: readonly string[], action: (word: string) => Promise<number> | number): Promise<number> {
  let status = 0;
  for (const word of words) status = Math.max(status, await action(word));
  return status;
}

export const isName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text);

/** Reads a decimal number, and returns NaN for anything else. */
export const integerOf = (text: string): number => (/^\s*[-+]?\d{1,18}\s*$/.test(text) ? Number(text) : NaN);

export const invalidName = (word: string, name = word): DialectMessage => ({
  bash: `\`${word}': not a valid identifier`,
  dash: `${name}: bad variable name`,
});

export const invalidOption = (option: string): DialectMessage => ({
  bash: `${option}: invalid option`,
  dash: `Illegal option ${option}`,
  ash: `illegal option ${option}`,
});

async function refuseOption(shell: RunningShell, name: string, error: OptionError): Promise<number> {
  const letter = error.letter ?? '-';
  if (error.kind === 'missing-value') {
    const rest = `arg for -${letter} option`;
    return refuseUsage(shell, name, { bash: `-${letter}: option requires an argument`, dash: `No ${rest}`, ash: `no ${rest}` });
  }
  const usage = shell.state.dialect === 'bash' ? (await loadPart(shell, importUsage)).usageOf(name) : '';
  if (usage && error instanceof HelpRequest) return printLines(shell, [`${name}: ${usage}`]).then(() => 2);
  const isReal = usage
    .match(/(?<=-)\w+/g)
    ?.join('')
    .includes(letter);
  return isReal ? refuse(shell, name, `-${letter}: not supported in this lab`, 2) : refuseUsage(shell, name, invalidOption(`-${letter}`));
}

export type BuiltinBody = (options: GivenOptions, shell: RunningShell, name: string) => Promise<number>;

function tryOptions(args: readonly string[], letters: string): GivenOptions | OptionError {
  const spec = { flags: letters.replace(/.:/g, ''), values: letters.match(/.(?=:)/g)?.join('') ?? '', stopAtOperand: true };
  try {
    return readOptions(letters.startsWith('*') ? ['--', ...args] : args, spec);
  } catch (error) {
    if (error instanceof OptionError) return error;
    throw error;
  }
}

/**
 * Defines a builtin whose options precede its operands. `letters` lists them as for `getopts`. If it starts with `*`, the body gets every
 * word as an operand, and reads any options itself.
 */
export const withOptions = (name: string, letters: DialectMessage, body: BuiltinBody): Builtin => ({
  name,
  letters,
  async run(args, shell) {
    const known = messageFor(letters, shell.state.isLenient ? 'bash' : shell.state.dialect);
    const options = tryOptions(args, known);
    return options instanceof OptionError ? refuseOption(shell, name, options) : body(options, shell, name);
  },
});
