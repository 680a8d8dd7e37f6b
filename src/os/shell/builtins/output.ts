/** Builtins that only print or test: echo, printf, test, [. */
import { echoText, formatPrintf, plainEchoText } from '../printf.ts';
import { setVariable } from '../state.ts';
import { evaluateTest, TestSyntaxError, testScopeOf } from '../test-expression.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { messageFor, type DialectMessage } from '../dialect.ts';
import { refuse } from './builtin.ts';

/** A text as printf %q writes it: a backslash before what has a meaning. */
const escapeForShell = (text: string): string =>
  text === ''
    ? "''"
    : /[\n\t\r]/.test(text)
      ? `$'${text.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\t', '\\t').replaceAll('\r', '\\r')}'`
      : text.replace(/[^\w@%+=:./-]/g, '\\$&');

async function printf(args: readonly string[], shell: RunningShell): Promise<number> {
  let words = args;
  let variable: string | undefined;
  if (words[0] === '-v') {
    variable = words[1];
    words = words.slice(2);
  }
  if (words[0] === '--') words = words.slice(1);
  const [format, ...rest] = words;
  if (format === undefined) {
    await shell.writer(2).write('printf: usage: printf [-v var] format [arguments]\n');
    return 2;
  }
  const result = formatPrintf(format, rest, escapeForShell);
  if (variable !== undefined) setVariable(shell.state, variable, result.text);
  else await shell.writer(1).write(result.text);
  for (const error of result.errors) {
    const value = /^(.*): invalid number$/.exec(error)?.[1];
    if (shell.state.dialect === 'ash') await shell.complain(value === undefined ? error : `invalid number '${value}'`);
    else await refuse(shell, 'printf', { bash: error, dash: value === undefined ? error : `${value}: expected numeric value` });
  }
  return result.errors.length ? 1 : 0;
}

async function test(name: 'test' | '[', args: readonly string[], shell: RunningShell): Promise<number> {
  // ash names neither the script nor the builtin here.
  const fail = async (words: DialectMessage): Promise<number> => {
    if (shell.state.dialect === 'ash') await shell.writer(2).write(`${shell.host.process.name}: ${messageFor(words, 'ash')}\n`);
    else await shell.complain(words, name);
    return 2;
  };
  if (name === '[' && args.at(-1) !== ']') return fail({ bash: "missing `]'", dash: 'missing ]' });
  try {
    return evaluateTest(name === '[' ? args.slice(0, -1) : args, testScopeOf(shell)) ? 0 : 1;
  } catch (error) {
    if (error instanceof TestSyntaxError) return fail(error.messages);
    throw error;
  }
}

/** The builtins of this file. */
export const outputBuiltins: readonly Builtin[] = [
  {
    name: 'echo',
    run: async (args, shell) => (await shell.writer(1).write(shell.state.dialect === 'dash' ? plainEchoText(args) : echoText(args)), 0),
  },
  { name: 'printf', run: printf },
  { name: 'test', run: (args, shell) => test('test', args, shell) },
  { name: '[', run: (args, shell) => test('[', args, shell) },
];
