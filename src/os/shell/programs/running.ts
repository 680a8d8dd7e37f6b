/** Programs that run or locate a command, with the shell's lookup rules: env, timeout, time, nice, nohup, setsid, which. Also printenv. */
import { startMsOf, type Program } from '#host';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { parseSignal } from '../jobs.ts';
import { notFoundText, prepareLaunch, runProgram, spawnChild, type Launch } from '../launch.ts';
import { fileErrorText } from '../messages.ts';
import { resolvePath } from '../paths.ts';
import { DEFAULT_PATH, findExecutable, type Programs } from '../program.ts';

/** Resolves a command. If it can't be run, this prints an error and returns the exit code. */
async function launchOf(
  process: Tool,
  programs: Programs,
  words: readonly string[],
  env = process.env,
): Promise<(Launch & { program: Program }) | number> {
  const [name = '', ...argv] = words;
  const launch = prepareLaunch(name, argv, programs, { files: process.files, cwd: process.cwd, path: env['PATH'] });
  if (launch?.program) return launch;
  await process.stderr.write(
    `${process.name}: ${launch ? `${process.isBusybox ? "can't execute" : 'failed to run command'} '${name}': ${launch.reason}` : notFoundText(process, name)}\n`,
  );
  return launch?.code ?? 127;
}

const endOf = (options: GivenOptions): string => (options.has('0') ? '\0' : '\n');

const listing = (env: Readonly<Record<string, string>>, options: GivenOptions): string =>
  Object.entries(env)
    .map(([name, value]) => `${name}=${value}${endOf(options)}`)
    .join('');

/** env: prints the environment or runs a program in a changed one; -i, -u, -C. */
export const env = (programs: Programs): Program =>
  applet(
    {
      flags: 'i0',
      values: 'uCS',
      stopAtOperand: true,
      long: { 'ignore-environment': 'i', null: '0', unset: 'u', chdir: 'C', 'split-string': 'S' },
    },
    async (process, options) => {
      const variables: Record<string, string> = options.has('i') || options.operands[0] === '-' ? {} : { ...process.env };
      for (const name of options.values('u')) delete variables[name];
      const words = [...(options.value('S')?.split(/\s+/) ?? []), ...options.operands.filter((word, at) => at > 0 || word !== '-')];
      while (/^[^=]+=/.test(words[0] ?? '')) {
        const word = words.shift()!;
        const name = word.slice(0, word.indexOf('='));
        variables[name] = word.slice(name.length + 1);
      }
      if (words.length === 0) return process.stdout.write(listing(variables, options)).then(() => 0);
      if (options.has('0') && !process.isBusybox) throw new MisuseError('cannot specify --null (-0) with command', 125);
      const cwd = resolvePath(process.cwd, options.value('C') ?? '.');
      const kind = options.has('C') ? process.files.stat(cwd)?.kind : 'directory';
      if (kind !== 'directory')
        throw new UsageError(`cannot change directory to '${options.value('C')!}': ${fileErrorText(kind ? 'ENOTDIR' : 'ENOENT')}`, 125);
      return runProgram(process, programs, words, { env: variables, cwd });
    },
    125,
  );

/** Prints all variables, or the values of the named ones. It exits with 1 if one is unset. */
export const printenv = applet({ flags: '0', long: { null: '0' } }, async (process, options) => {
  if (options.operands.length === 0) return process.stdout.write(listing(process.env, options)).then(() => 0);
  let status = 0;
  for (const name of options.operands) {
    const value = process.env[name];
    if (value === undefined) status = 1;
    else await process.stdout.write(value + endOf(options));
  }
  return status;
});

const UNITS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

/** Parses a duration such as `5`, `1.5m` or `2h`. Returns undefined if it's invalid. */
export function secondsOf(text: string): number | undefined {
  if (/^inf(inity)?$/i.test(text)) return Infinity;
  const [, number, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? [];
  return number === undefined ? undefined : Number(number) * UNITS[unit]!;
}

/** Signals that the lab doesn't implement and that terminate a process by default. timeout sends TERM instead. */
const FATAL_SIGNAL = /^(SIG)?(ILL|TRAP|ABRT|BUS|FPE|SEGV|USR2|PIPE|ALRM|XCPU|XFSZ|SYS|[4-8]|1[1-4])$/i;

/** timeout [-s SIGNAL] [-k DURATION] DURATION COMMAND. It exits with 124 if the command times out. */
export const timeout = (programs: Programs): Program =>
  applet(
    {
      flags: 'v',
      ignored: 'v',
      values: 'sk',
      stopAtOperand: true,
      long: { signal: 's', 'kill-after': 'k', foreground: 'foreground', 'preserve-status': 'preserve' },
    },
    async (process, options) => {
      const [duration, ...words] = options.operands;
      if (duration === undefined || words.length === 0) throw new MisuseError(process.isBusybox ? '' : 'missing operand', 125);
      const seconds = secondsOf(duration);
      if (seconds === undefined)
        throw process.isBusybox
          ? new UsageError(`invalid number '${duration}'`)
          : new MisuseError(`invalid time interval '${duration}'`, 125);
      const signalName = options.value('s') ?? 'TERM';
      const signal = parseSignal(signalName) ?? (FATAL_SIGNAL.test(signalName) ? 'TERM' : undefined);
      if (signal === undefined) throw new MisuseError(`'${signalName}': invalid signal`, 125);
      const more = secondsOf(options.value('k') ?? '');
      if (options.has('k') && more === undefined) throw new MisuseError(`invalid time interval '${options.value('k')!}'`, 125);
      const launch = await launchOf(process, programs, words);
      if (typeof launch === 'number') return launch;
      const child = spawnChild(process, launch);
      const kill: typeof child.kill = (name) => (options.has('foreground') ? child.kill(name) : child.killGroup(name));
      const timer = process.progress?.remember('timer', { isOver: false }) ?? { isOver: false };
      const spentMs = process.clock.monotonicMs() - startMsOf(process);
      const at = (second: number, act: () => void): (() => void) => process.clock.after(Math.max(0, second * 1000 - spentMs), act);
      // A duration of 0 turns the limit off. BusyBox instead times out after one second, which is when it first checks the time.
      const limit = seconds || (process.isBusybox ? 1 : Infinity);
      const expire = (): void => {
        timer.isOver = true;
        if (signal) kill(signal);
      };
      const hasSignal = timer.isOver && process.progress?.has(`trapped ${signal}`);
      const stops = limit < Infinity && !hasSignal ? [at(limit, expire)] : [];
      if (more && limit + more < Infinity) stops.push(at(limit + more, () => kill('KILL')));
      const { code } = await child.exit;
      for (const stop of stops) stop();
      // BusyBox returns the command's own exit code, even after a timeout.
      return timer.isOver && !options.has('preserve') && !process.isBusybox ? 124 : code;
    },
    125,
  );

/** Implements time, nice, nohup, setsid and stdbuf. They run the command without changing its priority, session or buffering. */
const passThrough =
  (spec: { flags?: string; values?: string; ignored?: string }) =>
  (programs: Programs): Program =>
    applet({ ...spec, stopAtOperand: true }, async (process, options) => {
      if (process.name === 'nice' && process.argv.length === 0) return process.stdout.write('0\n').then(() => 0);
      if (options.operands.length === 0) throw new MisuseError(process.isBusybox ? '' : 'missing operand', 125);
      const startMs = startMsOf(process);
      const code = await runProgram(process, programs, options.operands);
      if (process.name !== 'time') return code;
      const ms = process.clock.monotonicMs() - startMs;
      const spent = `${Math.floor(ms / 60_000)}m ${((ms % 60_000) / 1000).toFixed(2)}s`;
      await process.stderr.write(
        options.has('p') ? `real ${(ms / 1000).toFixed(2)}\nuser 0.00\nsys 0.00\n` : `real\t${spent}\nuser\t0m 0.00s\nsys\t0m 0.00s\n`,
      );
      return code;
    });

export const which = (programs: Programs): Program =>
  applet({ flags: 'a' }, async (process, options) => {
    let status = 0;
    for (const name of options.operands) {
      const { files, cwd, env } = process;
      const whole = env['PATH'] ?? DEFAULT_PATH;
      const paths = (options.has('a') ? whole.split(':') : [whole]).flatMap((path) => {
        const found = findExecutable(name, programs, { files, cwd, path });
        return found && found.kind !== 'refused' ? `${found.path}\n` : [];
      });
      if (paths.length > 0) await process.stdout.write([...new Set(paths)].join(''));
      else status = 1;
    }
    return status;
  });

export const time = passThrough({ flags: 'pv', ignored: 'v' });
export const nice = passThrough({ values: 'n', ignored: 'n' });
export const nohup = passThrough({});
export const setsid = passThrough({ flags: 'cfw', ignored: 'f' });
export const stdbuf = passThrough({ values: 'ioe' });
