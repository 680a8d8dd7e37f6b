/** Builtins that only print or test: echo, printf, test, [. */
import type { Reference } from '../arithmetic.ts';
import { expandReference } from '../expand.ts';
import { echoText, formatPrintf } from '../printf.ts';
import { backslashQuoted } from '../quoting.ts';
import { assignValue } from '../references.ts';
import { evaluateTest, TestSyntaxError, testScopeOf } from '../test-expression.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { messageFor, type DialectMessage } from '../dialect.ts';
import { invalidName, loadPart, refuse, refuseUsage, withOptions, type BuiltinBody } from './builtin.ts';

const importDate = () => import('../date/format.ts');

/** Returns the formatter for printf's `%(…)T`, where the time -1 means now, and -2 the shell's start. */
async function timeFormatter(shell: RunningShell): Promise<(seconds: number, format: string) => string> {
  const { formatDate } = await loadPart(shell, importDate);
  const { clock } = shell.host.process;
  const startMs = clock.wallMs() - clock.monotonicMs() + shell.host.startedMs;
  return (seconds, format) =>
    formatDate(seconds === -1 ? clock.wallMs() : seconds === -2 ? startMs : new Date(seconds * 1000).getTime() || 0, format);
}

const printf: BuiltinBody = async ({ values, operands }, shell) => {
  const dialect = shell.state.isLenient ? 'bash' : shell.state.dialect;
  let target: Reference | undefined;
  for (const name of values('v')) {
    target = await expandReference(name, shell);
    if (!target) return refuse(shell, 'printf', invalidName(name), 2);
  }
  const [format, ...args] = operands.slice(Number(dialect === 'ash' && operands[0] === '--'));
  if (format === undefined && dialect === 'ash') return shell.complain('usage: printf FORMAT [ARGUMENT...]').then(() => 2);
  if (format === undefined) return refuseUsage(shell, 'printf', { bash: '', dash: 'usage: printf format [arg ...]' });
  const formatTime = dialect === 'bash' && format.includes(')T') ? await timeFormatter(shell) : undefined;
  const { text, errors, status } = formatPrintf(format, args, backslashQuoted, { dialect, formatTime });
  for (const error of errors) await shell.complain(error, dialect === 'ash' ? undefined : 'printf');
  await (target ? assignValue(shell, target, text.split('\0', 1)[0]!) : shell.writer(1).write(text));
  return status;
};

const strictPrintf = withOptions('printf', { bash: 'v:', dash: '', ash: '*' }, printf);

/** Runs printf. A format that starts with `-`, such as `--- %s`, is an invalid option in bash and dash. */
function runPrintf(args: readonly string[], shell: RunningShell): Promise<number> {
  const looksLikeOption = /^-(?!v|-?$|-help$)/.test(args[0] ?? '');
  const isFormat = looksLikeOption && (shell.state.dialect === 'ash' || shell.state.isLenient);
  return strictPrintf.run(isFormat ? ['--', ...args] : args, shell);
}

async function test(name: 'test' | '[', args: readonly string[], shell: RunningShell): Promise<number> {
  // ash prefixes the errors of `test` with only its own name, without the script's or the builtin's.
  const fail = async (words: DialectMessage): Promise<number> => {
    if (shell.state.dialect === 'ash') await shell.writer(2).write(`${shell.host.process.name}: ${messageFor(words, 'ash')}\n`);
    else await shell.complain(words, name);
    return 2;
  };
  if (name === '[' && args.at(-1) !== ']') return fail({ bash: "missing `]'", dash: 'missing ]' });
  const words = name === '[' ? args.slice(0, -1) : args;
  try {
    return evaluateTest(words, testScopeOf(shell), name === '[' ? ']' : undefined) ? 0 : 1;
  } catch (error) {
    if (error instanceof TestSyntaxError) return fail(error.messages);
    throw error;
  }
}

export const outputBuiltins: readonly Builtin[] = [
  {
    name: 'echo',
    letters: 'neE',
    run: async (args, shell) => (await shell.writer(1).write(echoText(args, shell.state.dialect, shell.state.shopt.has('xpg_echo'))), 0),
  },
  { ...strictPrintf, run: runPrintf },
  { name: 'test', run: (args, shell) => test('test', args, shell) },
  { name: '[', run: (args, shell) => test('[', args, shell) },
];
