/** sed's input and output. A last line without a newline stays that way, unless more output follows it. */
import { FileError } from '#host';
import { UsageError, type Tool } from '../applet.ts';
import { readText } from '../input.ts';
import { openForWriting } from '../io.ts';
import { failureText } from '../messages.ts';
import { openOperand, requireFile, tryFile } from '../operand-file.ts';
import { resolvePath } from '../paths.ts';
import { fromByteString, RecordReader, type InputRecord } from '../record-reader.ts';

/** GNU sed's exit code for a file that it can't use. */
export const EXIT_IO = 4;

export class SedOutput {
  private owesSeparator = false;

  constructor(
    private readonly send: (text: string) => Promise<void> | void,
    private readonly separator: string,
  ) {}

  async write(text: string): Promise<void> {
    const whole = (this.owesSeparator ? this.separator : '') + text;
    this.owesSeparator = false;
    if (whole !== '') await this.send(whole);
  }

  async writeLine(text: string, isEnded = true): Promise<void> {
    await this.write(isEnded ? text + this.separator : text);
    this.owesSeparator = !isEnded;
  }
}

/** Reads several files as one stream. It reads ahead only for `isLast`, so that sed doesn't delay the output of `kubectl get -w`. */
export class SedInput {
  fileName = '-';
  hasFailed = false;
  private records: RecordReader | undefined;
  private opened = 0;

  constructor(
    private readonly process: Tool,
    private readonly names: readonly string[],
    private readonly separator: string,
  ) {}

  async isLast(): Promise<boolean> {
    const { process } = this;
    while (!this.records || (await this.records.isAtEnd())) {
      if (this.opened === this.names.length) return true;
      const name = this.names[this.opened++]!;
      const reader = tryFile(() => openOperand(process, name));
      if (!(reader instanceof FileError)) this.records = new RecordReader(reader);
      else if (reader.code !== 'EISDIR') {
        await process.stderr.write(`sed: ${process.isBusybox ? '' : "can't read "}${name}: ${failureText(reader)}\n`);
        this.hasFailed = true;
      } else if (!process.isBusybox) throw new UsageError(`read error on ${name}: Is a directory`, EXIT_IO);
    }
    return false;
  }

  async read(): Promise<InputRecord | undefined> {
    if (await this.isLast()) return undefined;
    this.fileName = this.names[this.opened - 1]!;
    const { text, isEnded } = (await this.records!.read(this.separator))!;
    return { text: fromByteString(text), isEnded };
  }
}

/** The files of the commands r, R, w and W. A file that can't be read counts as empty. */
export class ScriptFiles {
  private readonly outputs = new Map<string, SedOutput>();
  private readonly inputs = new Map<string, RecordReader>();

  constructor(
    private readonly process: Tool,
    private readonly separator: string,
  ) {}

  output(name: string): SedOutput {
    if (!this.outputs.has(name)) {
      const { files, cwd, isBusybox, stdout, stderr } = this.process;
      const subject = isBusybox ? `can't open '${name}'` : `couldn't open file ${name}`;
      const stream = name === '/dev/stdout' ? stdout : name === '/dev/stderr' ? stderr : undefined;
      const writer = stream ?? requireFile(() => openForWriting(files, resolvePath(cwd, name), false), subject, isBusybox ? 1 : EXIT_IO);
      this.outputs.set(name, new SedOutput((text) => writer.write(text), this.separator));
    }
    return this.outputs.get(name)!;
  }

  async readAll(name: string): Promise<string> {
    const reader = tryFile(() => openOperand(this.process, name));
    const text = reader instanceof FileError ? '' : await readText(reader);
    return this.process.isBusybox && text !== '' && !text.endsWith('\n') ? `${text}\n` : text;
  }

  async readLine(name: string): Promise<string | undefined> {
    const records = this.inputs.get(name) ?? tryFile(() => new RecordReader(openOperand(this.process, name)));
    if (records instanceof FileError) return undefined;
    this.inputs.set(name, records);
    const line = await records.read(this.separator);
    return line && fromByteString(line.text) + (line.isEnded ? this.separator : '');
  }

  rewind(): void {
    this.inputs.clear();
  }
}
