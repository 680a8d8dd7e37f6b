/** xargs builds command lines from its input, and runs each as soon as it's complete. */
import type { Program } from '#host';
import { byteLength } from '#stdlib';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { createConfirm } from '../confirm.ts';
import { checkTextLength } from '../input.ts';
import { keptOpenReader, shareReader } from '../io.ts';
import { notFoundText, prepareLaunch, spawnChild } from '../launch.ts';
import { openOperand, requireFile } from '../operand-file.ts';
import type { OptionSpec } from '../options.ts';
import { createPace, UNITS_PER_PROCESS } from '../pace.ts';
import { readEscapes } from '../printf.ts';
import { BROKEN_PIPE_EXIT_CODE, type Programs } from '../program.ts';
import { quoteWord } from '../quote-word.ts';
import { fromByteString, RecordReader, toByteString } from '../record-reader.ts';

/** xargs runs at most this many commands at once, also with `-P 0`. */
const PARALLEL_MAX = 256;
/** The default and the maximum size of a command line. */
const LINE_BYTES = { usual: 128 * 1024, max: 2 * 1024 ** 2 };
/** The mutually exclusive options, each with the two names that GNU's warning uses for it: as the earlier option, and as the later one. */
const GROUPINGS: Readonly<Record<string, readonly [string, string]>> = {
  n: ['--max-args', '--max-args/-n'],
  L: ['--max-lines', '-L'],
  I: ['--replace', '--replace/-I/-i'],
};

interface Grouping {
  readonly name: string;
  readonly value: string;
}

interface Item {
  readonly text: string;
  readonly endsLine: boolean;
}

function checkNumbers({ isBusybox }: Tool, options: GivenOptions): void {
  for (const { name = ' ', value } of options.sequence) {
    // BusyBox looks only at an option's last value.
    if (!'nLsP'.includes(name) || (isBusybox && value !== options.value(name))) continue;
    const least = name === 'P' ? 0 : 1;
    if (!/^[-+]?\d+$/.test(value))
      throw isBusybox ? new UsageError(`invalid number '${value}'`) : new MisuseError(`invalid number "${value}" for -${name} option`);
    if (Number(value) < least)
      throw isBusybox
        ? new UsageError(`number ${value} is not in ${least}..2147483647 range`)
        : new MisuseError(`value ${value} for -${name} option should be >= ${least}`);
  }
}

async function groupingOf({ isBusybox, stderr }: Tool, options: GivenOptions): Promise<Grouping | undefined> {
  let chosen: Grouping | undefined;
  for (const { name = '', value } of options.sequence) {
    const next = name === 'i' ? { name: 'I', value: value || '{}' } : { name, value };
    if (!GROUPINGS[next.name] || (chosen?.name === 'I' && name === 'n' && (value === '1' || isBusybox))) continue;
    if (chosen && chosen.name !== next.name && !isBusybox) {
      const [earlier] = GROUPINGS[chosen.name]!;
      await stderr.write(
        `xargs: warning: options ${earlier} and ${GROUPINGS[next.name]![1]} are mutually exclusive, ignoring previous ${earlier} value\n`,
      );
    }
    chosen = next;
  }
  if (chosen?.value === '') throw new UsageError('command too long');
  return chosen;
}

function separatorOf(options: GivenOptions): string | undefined {
  const given = options.last('0', 'd');
  if (given?.name !== 'd') return given && '\0';
  const separator = toByteString(readEscapes(given.value, false).text);
  if (separator.length === 1) return separator;
  throw new UsageError(
    `Invalid input delimiter specification ${given.value}: the delimiter must be either a single character or an escape sequence starting with \\.`,
  );
}

/** Splits a line at blanks, or under -I not at all, and removes quotes and backslashes. */
function* wordsOf(line: string, isWhole: boolean, { isBusybox }: Tool): Generator<Item> {
  let text: string | undefined;
  for (const [piece] of line.matchAll(isWhole && isBusybox ? /[^]/g : /"[^"]*"|'[^']*'|\\[^]?|[^]/g)) {
    if (/^[ \t-\r]/.test(piece) && (text === undefined || (!isWhole && (isBusybox || /[ \t]/.test(piece))))) {
      if (text !== undefined) yield { text, endsLine: false };
      text = undefined;
    } else if (isWhole && isBusybox) text = (text ?? '') + piece;
    else if (piece === '"' || piece === "'") {
      const hint = isBusybox ? '' : '; by default quotes are special to xargs unless you use the -0 option';
      throw new UsageError(`unmatched ${piece === '"' ? 'double' : 'single'} quote${hint}`);
    } else text = (text ?? '') + (piece[0] === '\\' ? piece.slice(1) : piece.length > 1 ? piece.slice(1, -1) : piece);
  }
  if (text !== undefined) yield { text, endsLine: true };
}

async function* itemsOf(process: Tool, options: GivenOptions, records: RecordReader, isWhole: boolean): AsyncGenerator<Item> {
  const separator = separatorOf(options);
  const pace = createPace(process);
  let line = '';
  for (let record = await records.read(separator ?? '\n'); record; record = await records.read(separator ?? '\n')) {
    await pace.spend();
    line += fromByteString(record.text);
    if (separator !== undefined) yield { text: line, endsLine: true };
    else if (record.text.replaceAll('\\\\', '').endsWith('\\') && !(await records.isAtEnd())) {
      checkTextLength((line += '\n').length);
      continue;
    } else
      for (const item of wordsOf(line, isWhole, process)) {
        if (item.text !== '' && item.text === options.value('E')) return;
        yield item;
      }
    line = '';
  }
}

const sizeOf = (words: readonly string[]): number => words.reduce((sum, word) => sum + byteLength(word) + 1, 0);

async function* commandsOf(process: Tool, options: GivenOptions): AsyncGenerator<readonly string[]> {
  const { isBusybox } = process;
  const { name: mode, value = '' } = (await groupingOf(process, options)) ?? {};
  const file = options.value('a') ?? '-';
  const records = new RecordReader(
    requireFile(() => openOperand(process, file), `${isBusybox ? "can't open" : 'Cannot open input file'} '${file}'`),
  );
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  const limit = Math.min(LINE_BYTES.max, Number(options.value('s') ?? LINE_BYTES.usual));
  const room = limit - sizeOf(command);
  if (room < 0) throw new UsageError(`${isBusybox ? "can't" : 'cannot'} fit single argument within argument list size limit`);
  const mustFit = !isBusybox && (mode === 'L' || (mode === 'n' && options.has('x')));
  const batch: string[] = [];
  let [size, count, isEmpty] = [0, 0, true];
  const take = (): string[] => {
    size = count = 0;
    return [...command, ...batch.splice(0)];
  };
  try {
    for await (const { text, endsLine } of itemsOf(process, options, records, mode === 'I')) {
      const bytes = sizeOf([text]);
      isEmpty = false;
      if (bytes > (mode === 'I' ? limit : room)) throw new UsageError('argument line too long');
      if (mode === 'I') {
        yield command.map((word) => word.split(value).join(text));
        continue;
      }
      if (size + bytes > room) {
        if (mustFit) throw new UsageError('argument list too long');
        yield take();
      }
      batch.push(text);
      size += bytes;
      if (mode && (mode === 'n' || endsLine) && ++count >= Number(value)) yield take();
    }
  } catch (error) {
    // After an error in the input, GNU xargs still runs the command with the arguments that it has read so far.
    if (error instanceof UsageError && batch.length > 0 && !isBusybox && !mustFit && !options.has('x')) yield take();
    throw error;
  }
  if (batch.length > 0 || (isEmpty && mode !== 'I' && !options.has('r'))) yield take();
}

async function run(process: Tool, options: GivenOptions, programs: Programs): Promise<number> {
  const { terminal, files, cwd, env } = process;
  checkNumbers(process, options);
  if (options.has('E') && options.last('0', 'd') && !process.isBusybox)
    await process.stderr.write('xargs: warning: the -E option has no effect if -0 or -d is used.\n\n');
  if (options.last('p', 'o') && !terminal) throw new UsageError('failed to open /dev/tty for reading: No such device or address');
  const confirm = options.has('p') && createConfirm({ ...process, stdin: terminal!.input });
  const input = options.has('o') ? terminal!.input : options.has('a') ? process.stdin : undefined;
  const stdin = input && keptOpenReader(shareReader(input));
  const parallel = Math.min(PARALLEL_MAX, Number(options.value('P') ?? 1) || PARALLEL_MAX);
  const running = new Set<Promise<void>>();
  const pace = createPace(process);
  let status = 0;
  let fatal: UsageError | undefined;
  try {
    for await (const words of commandsOf(process, options)) {
      await pace.spend(UNITS_PER_PROCESS);
      const shown = (): string => (process.isBusybox ? words : words.map(quoteWord)).join(' ');
      if (confirm && !(await confirm(`${shown()}?...`))) continue;
      if (options.has('t') && !confirm) await process.stderr.write(`${shown()}\n`);
      const [name = '', ...argv] = words;
      const launch = prepareLaunch(name, argv, programs, { files, cwd, path: env['PATH'] });
      if (!launch?.program) throw new UsageError(launch ? `${name}: ${launch.reason}` : notFoundText(process, name), launch?.code ?? 127);
      const ended = spawnChild(process, launch, { stdin, isOneOfMany: true }).exit.then(({ code, signal }): void => {
        running.delete(ended);
        if (signal || code === BROKEN_PIPE_EXIT_CODE) fatal ??= new UsageError(`${name}: terminated by signal ${code - 128}`, 125);
        else if (code === 255) fatal ??= new UsageError(`${name}: exited with status 255; aborting`, 124);
        else if (code !== 0) status = 123;
      });
      running.add(ended);
      if (running.size >= parallel) await Promise.race(running);
      if (fatal) break;
    }
  } catch (error) {
    // If a command has already failed, use its exit code instead of the one for the input error.
    throw error instanceof UsageError && error.exitCode === 1 && status && !process.isBusybox
      ? new UsageError(error.message, status)
      : error;
  } finally {
    await Promise.all(running);
  }
  if (fatal) throw fatal;
  return status;
}

const OPTIONS: OptionSpec = {
  flags: 'r0txpo',
  values: 'nILdPsaE',
  optionalValues: 'i',
  stopAtOperand: true,
  long: {
    'no-run-if-empty': 'r',
    null: '0',
    'max-args': 'n',
    'max-procs': 'P',
    verbose: 't',
    delimiter: 'd',
    'arg-file': 'a',
    replace: 'i',
  },
};

export const xargs = (programs: Programs): Program => applet(OPTIONS, (process, options) => run(process, options, programs));
