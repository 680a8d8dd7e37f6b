/** Searches one input after another for grep, and prints the lines, names and counts. */
import type { ByteReader } from '#host';
import { byteLength, hasRawBytes, type Pattern } from '#stdlib';
import type { GivenOptions, Tool } from '../applet.ts';
import { isUtf8Locale } from '../locale.ts';
import { fromByteString, RecordReader } from '../record-reader.ts';

export interface SearchSettings {
  readonly pattern: Pattern;
  readonly before: number;
  readonly after: number;
  readonly max: number;
  /** Printed between lines that aren't adjacent. */
  readonly groupSeparator: string | undefined;
  readonly hasColors: boolean;
  readonly binaryFiles: string;
}

interface Line {
  readonly text: string;
  readonly number: number;
  readonly offset: number;
}

const COLORS = { match: '01;31', name: '35', number: '32', separator: '36' };

export class GrepSearch {
  private name = '';
  private showsName = false;
  private lastPrinted: number | undefined;
  /** Whether a matching line was suppressed as binary. GNU grep then prints "binary file matches" at the end. */
  private hasHiddenLine = false;
  private readonly lineEnd: string;

  constructor(
    private readonly process: Tool,
    private readonly options: GivenOptions,
    private readonly settings: SearchSettings,
  ) {
    this.lineEnd = options.has('z') ? '\0' : '\n';
  }

  private paint(kind: keyof typeof COLORS, text: string): string {
    return this.settings.hasColors && text ? `\x1b[${COLORS[kind]}m\x1b[K${text}\x1b[m\x1b[K` : text;
  }

  private nameAnd(separator: string): string {
    return this.paint('name', this.name) + (this.options.has('Z') ? '\0' : separator);
  }

  private format({ text, number, offset }: Line, mark: string, shown: string): string {
    if (this.settings.binaryFiles !== 'text' && hasRawBytes(text) && isUtf8Locale(this.process)) {
      this.hasHiddenLine = true;
      return '';
    }
    const separator = this.paint('separator', mark);
    const field = (option: string, value: number): string =>
      this.options.has(option) ? this.paint('number', String(value)) + separator : '';
    return (this.showsName ? this.nameAnd(separator) : '') + field('n', number) + field('b', offset) + shown + this.lineEnd;
  }

  private async print(line: Line, mark: ':' | '-'): Promise<void> {
    const { pattern, groupSeparator, hasColors } = this.settings;
    const { stdout, isBusybox } = this.process;
    if (groupSeparator !== undefined && this.lastPrinted !== undefined && line.number !== this.lastPrinted + 1)
      await stdout.write(`${this.paint('separator', groupSeparator)}\n`);
    this.lastPrinted = line.number;
    const matches = (mark === ':') !== this.options.has('v');
    if (!this.options.has('o') || (isBusybox && mark === '-')) {
      const shown = hasColors && matches ? pattern.replace(line.text, ({ groups }) => this.paint('match', groups[0]!)) : line.text;
      return stdout.write(this.format(line, mark, shown));
    }
    let [offset, counted] = [line.offset, 0];
    for (const { start, groups } of matches ? pattern.findAll(line.text) : []) {
      offset += byteLength(line.text.slice(counted, start));
      counted = start;
      if (groups[0]) await stdout.write(this.format({ ...line, text: groups[0], offset }, mark, this.paint('match', groups[0])));
    }
  }

  /** Searches the records, and returns the number of selected lines. */
  private async scan(records: RecordReader): Promise<number> {
    const { options } = this;
    const { pattern, before, after, max, binaryFiles } = this.settings;
    const needsOne = options.last('q', 'l', 'L') !== undefined;
    const waiting: Line[] = [];
    let [number, offset, count, afterLeft] = [0, 0, 0, 0];
    while (count < max || afterLeft > 0) {
      const record = await records.read(this.lineEnd);
      if (!record) break;
      const isBinary = records.hasNul && binaryFiles !== 'text' && !options.has('z');
      if (isBinary && binaryFiles === 'without-match') return 0;
      const line = { text: fromByteString(record.text), number: ++number, offset };
      offset += record.text.length + 1;
      // In a binary file, NUL ends a line too.
      const parts = isBinary ? line.text.split('\0') : [line.text];
      if (!record.isEnded && parts.at(-1) === '') parts.pop();
      const selected = parts.filter((text) => pattern.test(text) !== options.has('v')).length;
      if (selected && count >= max && this.process.isBusybox) break;
      if (selected && count < max) {
        count = Math.min(max, count + selected);
        if (needsOne) break;
        if (options.has('c')) continue;
        this.hasHiddenLine ||= isBinary;
        if (isBinary) break;
        for (const earlier of waiting.splice(0)) await this.print(earlier, '-');
        await this.print(line, ':');
        afterLeft = after;
      } else if (afterLeft > 0) {
        afterLeft--;
        await this.print(line, '-');
      } else if (waiting.push(line) > before) waiting.shift();
    }
    return count;
  }

  /** Searches one input, and returns whether it counts toward exit status 0. */
  async search(reader: ByteReader, name: string, showsName: boolean): Promise<boolean> {
    const { options } = this;
    const { stdout, stderr, isBusybox } = this.process;
    [this.name, this.showsName, this.hasHiddenLine] = [name, showsName, false];
    if (!isBusybox) this.lastPrinted &&= -1;
    const count = await this.scan(new RecordReader(reader));
    if (this.hasHiddenLine && this.settings.binaryFiles === 'binary') await stderr.write(`grep: ${name}: binary file matches\n`);
    const listing = isBusybox && options.has('l') && options.has('L') ? (count > 0 ? 'l' : 'L') : options.last('l', 'L')?.name;
    const printsCount = options.has('c') && (!options.last('q', 'l', 'L') || (isBusybox && count === 0));
    if (printsCount) await stdout.write(`${showsName ? this.nameAnd(this.paint('separator', ':')) : ''}${count}\n`);
    if (options.has('q') && (count > 0 || !isBusybox)) return count > 0;
    if (listing === (count > 0 ? 'l' : 'L')) await stdout.write(this.nameAnd('\n'));
    return isBusybox && listing === 'L' ? count === 0 : count > 0;
  }
}
