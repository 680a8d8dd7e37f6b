/** The `read` builtin reads one record from a file, a pipe or the terminal, and splits it into variables. */
import type { Stop, Terminal } from '#host';
import { demandLength } from '../input.ts';
import { readerOf, type SharedReader } from '../io.ts';
import { JobSignalled } from '../jobs.ts';
import { readOptions, UsageError, type GivenOptions } from '../options.ts';
import type { RunningShell } from '../running-shell.ts';
import { setVariable, variableText } from '../state.ts';
import { LineEditor } from '../terminal/line-editor.ts';
import { isName, refuse } from './builtin.ts';
import { waitUnlessTrapped } from '../traps.ts';

const [NEWLINE, BACKSLASH] = [10, 92];
const TIMED_OUT = 142;

interface InputRecord {
  readonly text: string;
  readonly status: number;
}

const isContinuationByte = (byte = 0): boolean => (byte & 0xc0) === 0x80;

/** Adds bytes up to the delimiter or the count, and gives the rest back. It returns 1 at the end of the input. */
async function readInto(bytes: number[], reader: SharedReader, options: GivenOptions, signal: AbortSignal): Promise<number> {
  const delimiter = options.has('N') ? undefined : (options.value('d') ?? '\n').charCodeAt(0) || 0;
  let left = Number(options.last('n', 'N')?.value ?? Infinity);
  while (left > 0) {
    const chunk = await reader.read(signal);
    if (!chunk) return 1;
    demandLength(bytes.length);
    let at = 0;
    for (; at < chunk.length && left > 0; at++) {
      const byte = chunk[at]!;
      if (byte === NEWLINE && !options.has('r') && bytes.at(-1) === BACKSLASH && bytes.at(-2) !== BACKSLASH) bytes.pop();
      else if (byte === delimiter) left = 0;
      else {
        bytes.push(byte);
        if (!isContinuationByte(chunk[at + 1])) left--;
      }
    }
    reader.unread(chunk.subarray(at));
  }
  return 0;
}

async function readRecord(shell: RunningShell, reader: SharedReader, options: GivenOptions): Promise<InputRecord> {
  const { terminal } = reader;
  const giveBack = terminal?.borrow({ ...(options.has('s') && { echo: false }), ...(options.last('n', 'N', 'd') && { icanon: false }) });
  const finished = new AbortController();
  const bytes: number[] = [];
  let stopTimer: Stop | undefined;
  try {
    if (terminal && options.has('p')) await shell.writer(2).write(options.value('p')!);
    const reading = new Promise<number>((resolve, reject) => {
      if (options.has('t')) stopTimer = shell.host.process.clock.after(Number(options.value('t')) * 1000, () => resolve(TIMED_OUT));
      readInto(bytes, reader, options, finished.signal).then(resolve, reject);
    });
    let status = await waitUnlessTrapped(shell, reading);
    // Only bash keeps reading after a trap.
    while (typeof status === 'string') status = shell.state.dialect === 'bash' ? await waitUnlessTrapped(shell, reading) : 1;
    return { text: new TextDecoder().decode(new Uint8Array(bytes)), status };
  } finally {
    if (terminal) finished.abort();
    stopTimer?.();
    giveBack?.();
  }
}

/** This is `read -e`. */
async function editRecord(shell: RunningShell, terminal: Terminal, options: GivenOptions): Promise<InputRecord> {
  const result = await new LineEditor(terminal, { history: shell.state.history }).read(options.value('p') ?? '', options.value('i'));
  if (result.kind === 'interrupt') throw new JobSignalled('INT');
  return result.kind === 'line' ? { text: result.text, status: 0 } : { text: '', status: 1 };
}

function splitRecord(text: string, ifs: string, names: number): string[] {
  if (ifs === '') return [text];
  const isBlank = (at: number): boolean => at < text.length && ifs.includes(text[at]!) && /\s/.test(text[at]!);
  let [at, end] = [0, text.length];
  const skipBlanks = (): void => {
    while (at < end && isBlank(at)) at++;
  };
  skipBlanks();
  while (end > at && isBlank(end - 1)) end--;
  const fields: string[] = [];
  let start = at;
  while (fields.length < names - 1 && at < end) {
    if (!ifs.includes(text[at]!)) {
      at++;
      continue;
    }
    fields.push(text.slice(start, at));
    // Blanks around another separator belong to it.
    skipBlanks();
    if (at < end && ifs.includes(text[at]!)) at++;
    skipBlanks();
    start = at;
  }
  const rest = text.slice(start, end);
  return rest === '' && fields.length > 0 ? fields : [...fields, rest];
}

function problemOf(shell: RunningShell, options: GivenOptions): string | undefined {
  const [count = '0', timeout = '0', fd] = [options.last('n', 'N')?.value, options.value('t'), options.value('u')];
  if (!/^\d+$/.test(count)) return `${count}: invalid number`;
  if (!/^\d*\.?\d*$/.test(timeout)) return `${timeout}: invalid timeout specification`;
  if (fd !== undefined && !shell.io.get(Number(fd))?.reader) return `${fd}: invalid file descriptor: Bad file descriptor`;
  const invalid = [...options.values('a'), ...options.operands].find((name) => !isName(name.replace(/\[.+\]$/, '')));
  return invalid === undefined ? undefined : `\`${invalid}': not a valid identifier`;
}

export async function read(args: readonly string[], shell: RunningShell): Promise<number> {
  let options: GivenOptions;
  try {
    options = readOptions(args, { flags: 'ers', values: 'adinNptu' });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return refuse(shell, 'read', error.message.replace(/^(.*) -- '(.)'$/, '-$2: $1'), 2);
  }
  const problem = problemOf(shell, options);
  if (problem) return refuse(shell, 'read', problem);
  const { state } = shell;
  const reader = readerOf(shell.io, Number(options.value('u') ?? 0));
  const edited = options.has('e') && !options.last('s', 'n', 'N', 'd', 't') && reader.terminal;
  const record = await (edited ? editRecord(shell, edited, options) : readRecord(shell, reader, options));
  const text = options.has('r') ? record.text : record.text.replace(/\\([^])/g, '$1');
  const ifs = options.has('N') ? '' : (variableText(state, 'IFS') ?? ' \t\n');
  const [array, names] = [options.value('a'), options.operands];
  if (array) setVariable(state, array, new Map((text === '' ? [] : splitRecord(text, ifs, Infinity)).entries()));
  else if (names.length === 0) setVariable(state, 'REPLY', text);
  else {
    const fields = splitRecord(text, ifs, names.length);
    names.forEach((name, index) => setVariable(state, name, fields[index] ?? ''));
  }
  return record.status;
}
