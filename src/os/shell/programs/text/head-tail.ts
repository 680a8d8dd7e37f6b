/** head and tail: the beginning and the end of files, by lines or bytes; tail follows what is appended (-f), also by name (-F). */
import { applet, UsageError, type GivenOptions, type Input, type Tool } from '../../applet.ts';
import { readBytes } from '../../input.ts';
import type { Argument } from '../../options.ts';
import { resolvePath } from '../../paths.ts';
import { countsOf, parseCount } from './arguments.ts';
import { orStdin, readInputs } from './inputs.ts';

const NEWLINE = 10;

interface Amount {
  readonly count: number;
  /** The byte that ends a line. Without one, bytes are counted. */
  readonly lineEnd: number | undefined;
  /** `+` or `-` before the count, if any. `tail -n +3` and `head -n -3` count from the opposite end. */
  readonly sign: string;
}

function amountOf(process: Tool, options: GivenOptions, signs: RegExp, fallback = '10'): Amount {
  const given = options.sequence.filter(({ name }) => name === 'n' || name === 'c');
  const amounts = [{ name: 'n', value: fallback }, ...given].map(({ name, value }) => ({
    count: parseCount(process, value.replace(signs, ''), `invalid number of ${name === 'c' ? 'bytes' : 'lines'}`, { hasUnits: true }),
    lineEnd: name === 'c' || (process.isBusybox && options.has('c')) ? undefined : options.has('z') ? 0 : NEWLINE,
    sign: value.slice(0, 1),
  }));
  return amounts.at(-1)!;
}

/** Returns the offset after the first `count` lines. If `bytes` has fewer lines than that, `missing` says how many fewer. */
export function afterLines(bytes: Uint8Array, count: number, lineEnd = NEWLINE): { end: number; missing: number } {
  let end = 0;
  for (let missing = count; missing > 0; missing--) {
    end = bytes.indexOf(lineEnd, end) + 1;
    if (end === 0) return { end: bytes.length, missing };
  }
  return { end, missing: 0 };
}

const afterFirst = (bytes: Uint8Array, count: number, lineEnd: number | undefined): { end: number; missing: number } =>
  lineEnd === undefined ? { end: count, missing: Math.max(0, count - bytes.length) } : afterLines(bytes, count, lineEnd);

/** Returns where the last `count` lines or bytes begin. */
function beforeLast(bytes: Uint8Array, { count, lineEnd }: Amount): number {
  if (count === 0 || lineEnd === undefined) return Math.max(0, bytes.length - count);
  let at = bytes.at(-1) === lineEnd ? bytes.length - 1 : bytes.length;
  for (let left = count; left > 0; left--) {
    at = at === 0 ? -1 : bytes.lastIndexOf(lineEnd, at - 1);
    if (at < 0) return 0;
  }
  return at + 1;
}

/** Returns a function that prints the `==> name <==` heading before a file, if headings are on. */
function headings(process: Tool, options: GivenOptions, fileCount: number): (name: string) => Promise<void> {
  const isBusyboxTail = process.isBusybox && process.name === 'tail';
  const stdinName = isBusyboxTail && options.operands.length > 0 ? '-' : 'standard input';
  const isShown = (options.last('q', 'v')?.name ?? (fileCount > 1 ? 'v' : 'q')) === 'v' || (isBusyboxTail && options.has('v'));
  let before = '';
  return async (name) => {
    if (!isShown) return;
    if (process.isBusybox && !isBusyboxTail && name !== orStdin(options.operands)[0]) before = '\n';
    await process.stdout.write(`${before}==> ${name === '-' ? stdinName : name} <==\n`);
    before = '\n';
  };
}

/** Copies the first lines or bytes to standard output, and reads no further. */
async function copyHead(process: Tool, { reader }: Input, { count, lineEnd }: Amount): Promise<void> {
  for (let left = count; left > 0;) {
    const chunk = await reader.read();
    if (!chunk) return;
    const { end, missing } = afterFirst(chunk, left, lineEnd);
    await process.stdout.write(chunk.subarray(0, end));
    left = missing;
  }
}

const SHORT = { flags: 'qv', values: 'nc', numberLetter: 'n' };
const LONG = { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v', 'zero-terminated': 'z' };

function checkBusyboxAmount({ name, value }: Argument): void {
  if (name === 'n' || name === 'c') parseCount({ isBusybox: true }, value.replace(/^-/, ''), '', { hasUnits: true });
}

export const head = applet(
  { ...SHORT, flags: 'qvz', long: LONG, busybox: { ...SHORT, hasOnlyLetters: true, check: checkBusyboxAmount } },
  async (process, options) => {
    const amount = amountOf(process, options, /^-/);
    const heading = headings(process, options, options.operands.length);
    const print = async (input: Input): Promise<void> => {
      await heading(input.name);
      if (amount.sign !== '-') return copyHead(process, input, amount);
      const bytes = await readBytes(input.reader);
      await process.stdout.write(bytes.subarray(0, beforeLast(bytes, amount)));
    };
    return readInputs(process, options.operands, print, { usesDirectories: true });
  },
);

/** Prints the end of an input, and returns the input's size. With `+N`, lines pass through as they arrive. */
async function copyTail(process: Tool, { reader }: Input, amount: Amount): Promise<number> {
  if (amount.sign !== '+') {
    const bytes = await readBytes(reader);
    await process.stdout.write(bytes.subarray(beforeLast(bytes, amount)));
    return bytes.length;
  }
  let [size, left] = [0, Math.max(0, amount.count - 1)];
  for (let chunk = await reader.read(); chunk; chunk = await reader.read()) {
    const { end, missing } = afterFirst(chunk, left, amount.lineEnd);
    await process.stdout.write(chunk.subarray(end));
    [size, left] = [size + chunk.length, missing];
  }
  return size;
}

/** A file that tail follows. `printed` counts the bytes printed so far, and is undefined while the file is missing. */
interface Followed {
  readonly name: string;
  readonly path: string;
  printed: number | undefined;
}

/** Waits until something changes at one of the files, or until the time is up. */
async function changed(process: Tool, followed: readonly Followed[], timeoutMs: number | undefined): Promise<void> {
  const stops: (() => void)[] = [];
  await new Promise<void>((resolve) => {
    if (timeoutMs !== undefined) stops.push(process.clock.after(timeoutMs, resolve));
    for (const { path } of followed) stops.push(process.files.watch(path, () => resolve()));
  });
  for (const stop of stops) stop();
}

/**
 * Prints the data that is appended to the files (`tail -f`). With `--pid`, it checks at every interval whether that process still exists,
 * and exits once it doesn't.
 */
async function follow(
  process: Tool,
  followed: readonly Followed[],
  heading: (name: string) => Promise<void>,
  pid: number | undefined,
  intervalMs: number,
): Promise<void> {
  let last = followed.at(-1);
  process.progress?.remember('followed', followed);
  process.progress?.mark('continuous');
  for (;;) {
    const isLastRound = pid && !(process.peers ?? process.kernel ?? process.userProcesses)?.processes().some((info) => info.pid === pid);
    for (const file of followed) {
      // Skip devices but keep waiting, because `tail -f /dev/null` is used to keep containers running.
      if (file.path.startsWith('/dev/')) continue;
      const stat = process.files.stat(file.path);
      const size = stat?.kind === 'file' ? stat.sizeBytes : undefined;
      if (size === undefined && file.printed !== undefined && !process.isBusybox)
        await process.stderr.write(`tail: '${file.name}' has become inaccessible: No such file or directory\n`);
      if (size !== undefined && file.printed === undefined && !process.isBusybox)
        await process.stderr.write(`tail: '${file.name}' has appeared;  following new file\n`);
      if (size !== undefined && file.printed !== undefined && size < file.printed) {
        await process.stderr.write(`tail: ${file.name}: file truncated\n`);
        file.printed = 0;
      }
      if (size !== undefined && size > (file.printed ?? 0)) {
        if (file !== last) await heading(file.name);
        last = file;
        await process.stdout.write(process.files.readBytes(file.path).subarray(file.printed ?? 0));
      }
      file.printed = size;
    }
    if (isLastRound) return;
    await changed(process, followed, pid ? intervalMs : undefined);
  }
}

const INTERVAL_MIN_MS = 50;

function readIntervalMs(process: Tool, options: GivenOptions): number {
  const text = options.value('s') ?? '1';
  const isFraction = /^\d*\.\d+$/.test(text);
  if (isFraction && process.isBusybox) throw Object.assign(new UsageError(`invalid number '${text}'`), { isGnuOnly: true });
  const seconds = isFraction ? Number(text) : parseCount(process, text, 'invalid number of seconds');
  return Math.max(INTERVAL_MIN_MS, seconds * 1000);
}

export const tail = applet(
  {
    ...SHORT,
    flags: 'fFqvz',
    values: 'ncs',
    longValues: ['pid'],
    long: { ...LONG, follow: 'f', retry: 'retry', 'sleep-interval': 's' },
    longOptionalValues: ['follow'],
    busybox: { ...SHORT, flags: 'fFqv', values: 'ncs' },
  },
  async (process, options) => {
    // `tail +2` is an old form of `tail -n +2`.
    const oldCount = process.isBusybox || process.argv.length <= 2 ? /^\+\d+$/.exec(process.argv[0] ?? '')?.[0] : undefined;
    const names = orStdin(options.operands.slice(oldCount ? 1 : 0));
    const digit = process.isBusybox || names.length < 2 ? undefined : /^-(\d)/.exec(process.argv[0]!)?.[1];
    if (digit) throw new UsageError(`option used in invalid context -- ${digit}`);
    const amount = amountOf(process, options, /^[-+]/, oldCount);
    const [pid, intervalMs] = [countsOf(process, options)('pid', 'invalid PID'), readIntervalMs(process, options)];
    const heading = headings(process, options, names.length);
    const isFollowing = options.has('f') || options.has('F');
    if (amount.count === 0 && amount.sign !== '+' && !isFollowing && !process.isBusybox) return 0;
    const isByName = options.has('F') || (isFollowing && (options.has('retry') || options.value('f') === 'name'));
    const resumed = process.progress?.get<Followed[]>('followed');
    const opened = resumed ?? [];
    let status = 0;
    for (const name of resumed ? [] : names) {
      let printed: number | undefined;
      const print = async (input: Input): Promise<void> => {
        await heading(name);
        printed = await copyTail(process, input, amount);
      };
      status |= await readInputs(process, [name], print, { usesDirectories: !isFollowing });
      if (printed !== undefined || isByName) opened.push({ name, path: resolvePath(process.cwd, name), printed });
    }
    if (opened.length === 0 && (process.isBusybox || isFollowing))
      throw new UsageError(process.isBusybox ? 'no files' : 'no files remaining');
    const followed = opened.filter(({ name }) => name !== '-');
    if (isFollowing && followed.length > 0) await follow(process, followed, heading, pid, intervalMs);
    return status;
  },
);
