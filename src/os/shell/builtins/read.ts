/** The `read` builtin reads one record from a file, a pipe or the terminal, and splits it into variables. */
import type { Stop, Terminal } from '#host';
import { bytesOf, textOf } from '#stdlib';
import type { DialectMessage } from '../dialect.ts';
import { expandReference } from '../expand.ts';
import { checkTextLength } from '../input.ts';
import { readerOf, type SharedReader } from '../io.ts';
import { JobSignalled } from '../jobs.ts';
import type { Argument, GivenOptions } from '../options.ts';
import { assignValue } from '../references.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { setVariable, variableOf, variableText } from '../state.ts';
import { LineEditor } from '../terminal/line-editor.ts';
import { fail, integerOf, invalidName, isName, withOptions } from './builtin.ts';
import { waitUnlessTrapped } from '../traps.ts';

const [NEWLINE, BACKSLASH] = [10, 92];
const TIMED_OUT = 142;

interface InputRecord {
  readonly text: string;
  readonly status: number;
}

interface RecordFormat {
  readonly delimiter: number | undefined;
  /** The most characters to read, or bytes with `countsBytes`. */
  readonly count?: number;
  readonly countsBytes?: boolean;
  /** Whether a backslash is an ordinary character (`read -r`). */
  readonly isRaw: boolean;
  readonly keepsNul?: boolean;
}

const isContinuationByte = (byte = 0): boolean => (byte & 0xc0) === 0x80;

/** Appends input to `bytes` up to the delimiter or the count, and pushes the rest back to the reader. Returns 1 at the end of the input. */
export async function readInto(bytes: number[], reader: SharedReader, format: RecordFormat, signal?: AbortSignal): Promise<number> {
  let [left, total, isEscaped] = [(format.count ?? Infinity) - bytes.length, 0, false];
  while (left > 0) {
    const chunk = await reader.read(signal);
    if (!chunk) return 1;
    let at = 0;
    for (; at < chunk.length && left > 0; at++) {
      const byte = chunk[at]!;
      const isEscape: boolean = byte === BACKSLASH && !format.isRaw && !isEscaped;
      if (byte === NEWLINE && isEscaped) bytes.pop();
      else if (byte === format.delimiter && !isEscaped) left = 0;
      else if (byte !== 0 || format.keepsNul) {
        bytes.push(byte);
        if (!format.countsBytes && !isEscape && !(byte >= 0x80 && isContinuationByte(chunk[at + 1]))) left--;
      }
      if (format.countsBytes) left--;
      isEscaped = isEscape;
    }
    checkTextLength((total += at));
    reader.unread(chunk.subarray(at));
  }
  return 0;
}

function formatOf(options: GivenOptions, isBash: boolean): RecordFormat {
  const count = Number(options.last('n', 'N')?.value ?? Infinity);
  const delimiter = options.has('N') ? undefined : (bytesOf(options.value('d') ?? '\n')[0] ?? 0);
  return { delimiter, count: isBash ? count : count || Infinity, countsBytes: !isBash, isRaw: options.has('r') };
}

/** Implements `read -t 0`, which consumes nothing and succeeds if a read wouldn't block. */
function poll(shell: RunningShell, reader: SharedReader): Promise<number> {
  const finished = new AbortController();
  return new Promise<number>((resolve, reject) => {
    shell.host.process.clock.after(1, () => resolve(1));
    reader.read(finished.signal).then((chunk) => {
      if (chunk) reader.unread(chunk);
      resolve(0);
    }, reject);
  }).finally(() => finished.abort());
}

async function readRecord(shell: RunningShell, reader: SharedReader, options: GivenOptions): Promise<InputRecord> {
  const { terminal } = reader;
  const isBash = shell.state.dialect === 'bash';
  const restoreMode = terminal?.borrow({ ...(options.has('s') && { echo: false }), ...(options.last('n', 'N', 'd') && { icanon: false }) });
  const finished = new AbortController();
  const { clock } = shell.host.process;
  const { depth } = shell.stack;
  const { bytes, startMs } = shell.stack.enter('builtin', () => ({ bytes: [] as number[], startMs: clock.monotonicMs() }));
  let stopTimer: Stop | undefined;
  try {
    if (terminal && options.has('p')) await shell.writer(2).write(options.value('p')!);
    const reading = new Promise<number>((resolve, reject) => {
      const leftMs = Math.max(0, Number(options.value('t')) * 1000 - (clock.monotonicMs() - startMs));
      if (options.has('t')) stopTimer = clock.after(leftMs, () => resolve(isBash ? TIMED_OUT : 1));
      readInto(bytes, reader, formatOf(options, isBash), finished.signal).then(resolve, reject);
    });
    let status = await waitUnlessTrapped(shell, reading);
    // Only bash keeps reading after a trap.
    while (typeof status === 'string') status = isBash ? await waitUnlessTrapped(shell, reading) : 1;
    return { text: textOf(new Uint8Array(bytes)), status };
  } finally {
    shell.stack.unwind(depth);
    finished.abort();
    stopTimer?.();
    restoreMode?.();
  }
}

/** Implements `read -e`. */
async function editRecord(shell: RunningShell, terminal: Terminal, options: GivenOptions): Promise<InputRecord> {
  const result = await new LineEditor(terminal, { history: shell.state.history }).read(options.value('p') ?? '', options.value('i'));
  if (result.kind === 'interrupt') throw new JobSignalled('INT');
  return result.kind === 'line' ? { text: result.text, status: 0 } : { text: '', status: 1 };
}

/** Splits a record into at most `count` fields, of which the last takes the rest. A separator after a backslash doesn't count. */
function splitRecord(text: string, ifs: string, count: number, isRaw: boolean): string[] {
  const isBlank = (at: number): boolean => at < text.length && ifs.includes(text[at]!) && /[ \t-\r]/.test(text[at]!);
  let at = 0;
  const skipBlanks = (): void => {
    while (isBlank(at)) at++;
  };
  const fields: string[] = [];
  for (skipBlanks(); at < text.length;) {
    const start = at;
    while (at < text.length && !ifs.includes(text[at]!)) at += text[at] === '\\' && !isRaw ? 2 : 1;
    let end = at;
    // Skip one separator: at most one non-blank IFS character, plus the IFS whitespace around it.
    skipBlanks();
    if (at < text.length && ifs.includes(text[at]!)) at++;
    skipBlanks();
    if (fields.length === count - 1 && at < text.length) for (at = end = text.length; isBlank(end - 1);) end--;
    fields.push(text.slice(start, end));
  }
  return isRaw ? fields : fields.map((field) => field.replace(/\\([^]?)/g, '$1'));
}

/** Returns an error message if the value of `-u` isn't a valid file descriptor. */
export function descriptorProblem(shell: RunningShell, fd: string): DialectMessage | undefined {
  if (!(integerOf(fd) >= 0)) return { bash: `${fd}: invalid file descriptor specification`, dash: 'invalid file descriptor' };
  return shell.io.get(Number(fd))?.reader || shell.state.dialect !== 'bash'
    ? undefined
    : `${fd}: invalid file descriptor: Bad file descriptor`;
}

function problemOf(shell: RunningShell, { name, value }: Argument): DialectMessage | undefined {
  if ((name === 'n' || name === 'N') && !(integerOf(value) >= 0)) return { bash: `${value}: invalid number`, dash: 'invalid count' };
  if (name === 't' && !/^\d*\.?\d*$/.test(value)) return { bash: `${value}: invalid timeout specification`, dash: 'invalid timeout' };
  return name === 'u' ? descriptorProblem(shell, value) : undefined;
}

async function store(text: string, options: GivenOptions, shell: RunningShell): Promise<number> {
  const { state } = shell;
  const array = options.value('a');
  const names = options.operands.length > 0 ? options.operands : ['REPLY'];
  const ifs = options.has('N') || (!array && options.operands.length === 0) ? '' : (variableText(state, 'IFS') ?? ' \t\n');
  const fields = splitRecord(text, ifs, array ? Infinity : names.length, options.has('r'));
  if (array !== undefined) {
    if (!isName(array)) return fail(shell, 'read', invalidName(array));
    if (variableOf(state, array)?.isAssociative) return fail(shell, 'read', `${array}: not an indexed array`);
    setVariable(state, array, new Map());
    for (const [key, field] of fields.entries()) await assignValue(shell, { name: array, key }, field);
    return 0;
  }
  for (const [at, name] of names.entries()) {
    const reference = await expandReference(name, shell);
    if (!reference) return fail(shell, 'read', invalidName(name));
    await assignValue(shell, reference, fields[at] ?? '', { command: 'read' });
  }
  return 0;
}

export const read: Builtin = withOptions(
  'read',
  { bash: 'ersa:d:i:n:N:p:t:u:', dash: 'rp:', ash: 'rsd:n:p:t:u:' },
  async (options, shell) => {
    const dialect = shell.state.isLenient ? 'bash' : shell.state.dialect;
    const [first] = options.operands;
    const invalid = dialect === 'ash' ? options.operands.find((name) => !isName(name)) : undefined;
    if (invalid !== undefined) return shell.complain(`read: '${invalid}': bad variable name`).then(() => 1);
    const lacksName = dialect === 'dash' && first === undefined;
    const checked = dialect === 'ash' ? [...'ntu'].flatMap((name) => options.last(name) ?? []) : options.sequence;
    const problem = lacksName ? 'arg count' : checked.map((option) => problemOf(shell, option)).find(Boolean);
    if (problem) return fail(shell, 'read', problem);
    const reader = readerOf(shell.io, Number(options.value('u') ?? 0));
    if (Number(options.value('t')) === 0) return poll(shell, reader);
    if (dialect === 'bash' && first !== undefined && !isName(first.replace(/\[.+\]$/, ''))) return fail(shell, 'read', invalidName(first));
    const edited = options.has('e') && !options.last('s', 'n', 'N', 'd', 't') && reader.terminal;
    const { text, status } = await (edited ? editRecord(shell, edited, options) : readRecord(shell, reader, options));
    return (await store(text, options, shell)) || status;
  },
);
