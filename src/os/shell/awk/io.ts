/** An awk program's input, files, pipes and commands. Like mawk and BusyBox, the program sees byte strings. */
import { BrokenPipeError, createPipe, FileError, seededRandom, type ByteWriter, type Pipe, type Random } from '#host';
import { ignoreFailure } from '#stdlib';
import { UsageError, type Tool } from '../applet.ts';
import { ITEMS_MAX } from '../input.ts';
import { openForWriting } from '../io.ts';
import { runProgram, type ChildOptions } from '../launch.ts';
import { failureText } from '../messages.ts';
import { openOperand, tryFile } from '../operand-file.ts';
import { createPace, FILTER_BUSY_AFTER_TURNS, pacedReader, UNITS_PER_PROCESS, type Pace } from '../pace.ts';
import { resolvePath } from '../paths.ts';
import type { Programs } from '../program.ts';
import { fromByteString, RecordReader } from '../record-reader.ts';
import type { AwkState } from './state.ts';
import { AwkError } from './syntax.ts';
import { unescaped } from './tokens.ts';
import { numberOf, textOf } from './values.ts';

/** An open file or pipe, which awk refers to by name. A pipe's `close` returns its command's exit code. */
interface Stream<End> {
  readonly end: End;
  readonly close?: () => Promise<number>;
}

/** The usual limit on a process's open files. */
const STREAMS_MAX = 1_024;
/** Because of buffering, a real awk writes about this many bytes before it notices that a command such as `head` has stopped reading. */
const BUFFERED_BYTES = 65_536;

function buffered(pipe: ByteWriter): ByteWriter {
  let lostBytes = 0;
  return {
    ...pipe,
    write: (chunk) =>
      pipe.write(chunk).catch((error: unknown) => {
        if (!(error instanceof BrokenPipeError) || lostBytes > BUFFERED_BYTES) throw error;
        lostBytes += chunk.length;
      }),
  };
}

/** Sets a variable if a command-line argument has the form `name=value`, and returns whether it does. */
export function assignWord(state: AwkState, word: string): boolean {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=([^]*)$/.exec(word) ?? [];
  if (name) state.set(name, state.inputText(unescaped(value)));
  return name !== undefined;
}

export class AwkIo {
  readonly pace: Pace;
  random: Random;
  private seed = 1;
  private readonly outputs = new Map<string, Stream<ByteWriter>>();
  private readonly inputs = new Map<string, Stream<RecordReader>>();
  private current: RecordReader | undefined;
  /** Starting a process is far more work than a statement, so it doesn't get a filter's allowance. */
  private readonly commandPace: Pace;
  private nextArgument = 1;
  private hasOpenedInput = false;

  constructor(
    private readonly process: Tool,
    private readonly programs: Programs,
    private readonly state: AwkState,
  ) {
    this.pace = createPace(process, FILTER_BUSY_AFTER_TURNS);
    this.commandPace = createPace(process);
    this.random = process.random;
  }

  get nowSeconds(): number {
    return Math.floor(this.process.clock.wallMs() / 1000);
  }

  /** Sets the random seed, and returns the previous one. */
  reseed(seed: number): number {
    const previous = this.seed;
    [this.seed, this.random] = [seed, seededRandom(String(seed))];
    return previous;
  }

  async runCommand(command: string, streams: ChildOptions = {}): Promise<number> {
    // Charge the time for starting two processes: the shell and its command.
    await this.commandPace.spend(2 * UNITS_PER_PROCESS);
    return runProgram(this.process, this.programs, ['sh', '-c', fromByteString(command)], { ...streams, isOneOfMany: true });
  }

  /** Reads one record. The separator RS is one byte, a regular expression, or empty for paragraphs. */
  private async readRecord(records: RecordReader): Promise<string | undefined> {
    const separator = textOf(this.state.get('RS'));
    if (separator.length === 1) return (await records.read(separator))?.text;
    const pattern = this.state.regExp(separator || '\n\n+');
    const record = await records.readUntil((text) => {
      for (const match of pattern.findAll(text)) if (match.end > match.start && (separator || match.start > 0)) return match;
      return undefined;
    });
    return separator ? record?.text : record?.text.replace(/^\n+|\n$/g, '') || undefined;
  }

  private nextFileName(): string | undefined {
    const { state } = this;
    while (this.nextArgument < Math.min(ITEMS_MAX, numberOf(state.get('ARGC')))) {
      const word = textOf(state.array('ARGV').get(String(this.nextArgument++)));
      if (word !== '' && !assignWord(state, word)) return word;
    }
    return this.hasOpenedInput ? undefined : '-';
  }

  private openInput(name: string): RecordReader {
    const reader = tryFile(() => openOperand(this.process, name));
    if (!(reader instanceof FileError)) return new RecordReader(reader);
    if (this.process.isBusybox) throw new UsageError(`${name}: ${failureText(reader)}`);
    throw new UsageError(`${reader.code === 'EISDIR' ? 'read error' : `cannot open ${name}`} (${failureText(reader)})`);
  }

  /** Reads the next record of the files in ARGV, and increments NR and FNR. */
  async readInput(): Promise<string | undefined> {
    const { state } = this;
    let record: string | undefined;
    while ((record = this.current && (await this.readRecord(this.current))) === undefined) {
      const name = this.nextFileName();
      if (name === undefined) return undefined;
      [this.current, this.hasOpenedInput] = [this.openInput(fromByteString(name)), true];
      state.set('FILENAME', name);
      state.set('FNR', 0);
    }
    for (const counter of ['NR', 'FNR']) state.set(counter, numberOf(state.get(counter)) + 1);
    return record;
  }

  skipFile(): void {
    this.current = undefined;
  }

  private streamOf<End>(streams: Map<string, Stream<End>>, name: string, open: () => Stream<End>): End {
    if (!streams.has(name)) {
      if (streams.size >= STREAMS_MAX) throw new AwkError(`cannot open "${name}" (Too many open files)`);
      streams.set(name, open());
    }
    return streams.get(name)!.end;
  }

  /** Starts a command with a pipe in place of one of its streams. */
  private startPiped(command: string, stream: 'stdin' | 'stdout'): Pipe & { readonly close: () => Promise<number> } {
    const { reader, writer } = createPipe();
    const closeEnd = (isReader: boolean): void => (isReader ? reader.cancel() : writer.close());
    const exit = this.runCommand(command, stream === 'stdin' ? { stdin: reader } : { stdout: writer }).finally(() =>
      closeEnd(stream === 'stdin'),
    );
    void ignoreFailure(exit, 'Closing the pipe reports it.');
    const close = (): Promise<number> => {
      closeEnd(stream === 'stdout');
      return exit;
    };
    return { reader, writer, close };
  }

  /** Reads for `getline < file` and `command | getline`. */
  async readFrom(name: string, isCommand: boolean): Promise<string | FileError | undefined> {
    const open = (): Stream<RecordReader> => {
      if (!isCommand) return { end: new RecordReader(openOperand(this.process, fromByteString(name))) };
      const { reader, close } = this.startPiped(name, 'stdout');
      return { end: new RecordReader(pacedReader(reader, this.pace)), close };
    };
    const records = tryFile(() => this.streamOf(this.inputs, name, open));
    return records instanceof FileError ? records : this.readRecord(records);
  }

  private openOutput(mode: string, to: string): Stream<ByteWriter> {
    const { files, cwd, stdout, stderr, isBusybox } = this.process;
    if (to === '/dev/stdout' || to === '/dev/stderr') return { end: to === '/dev/stdout' ? stdout : stderr };
    if (mode === '|') {
      const { writer, close } = this.startPiped(to, 'stdin');
      return { end: buffered(writer), close };
    }
    const name = fromByteString(to);
    const end = tryFile(() => openForWriting(files, resolvePath(cwd, name), mode === '>>'));
    if (!(end instanceof FileError)) return { end };
    throw new UsageError(
      isBusybox ? `can't open '${name}': ${failureText(end)}` : `cannot open "${name}" for output (${failureText(end)})`,
    );
  }

  async write(text: string, redirect?: { mode: string; to: string }): Promise<void> {
    const writer = redirect
      ? this.streamOf(this.outputs, redirect.to, () => this.openOutput(redirect.mode, redirect.to))
      : this.process.stdout;
    await writer.write(fromByteString(text));
  }

  async close(name: string): Promise<number> {
    let code = this.process.isBusybox ? 0 : -1;
    for (const streams of [this.outputs, this.inputs]) {
      const stream = streams.get(name);
      if (streams.delete(name)) code = (await stream!.close?.()) ?? 0;
    }
    return code;
  }

  /** Closes all outputs, and waits for piped commands to finish. */
  async closeOutputs(): Promise<void> {
    for (const name of this.outputs.keys()) await this.close(name);
  }
}
