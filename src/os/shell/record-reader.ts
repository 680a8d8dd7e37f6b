/**
 * Reads one record at a time for sed, grep, awk and xargs, which must produce output before their input ends. A record is a byte string:
 * each character stands for one byte, so lengths and offsets match the file's.
 */
import type { ByteReader } from '#host';
import { binaryString, bytesOf, bytesOfBinaryString, textOf } from '#stdlib';
import { checkTextLength } from './input.ts';

const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

export const toByteString = (text: string): string => (isAscii(text) ? text : binaryString(bytesOf(text)));
export const fromByteString = (text: string): string => (isAscii(text) ? text : textOf(bytesOfBinaryString(text)));

export interface InputRecord {
  readonly text: string;
  /** False for a last record that has no separator. */
  readonly isEnded: boolean;
}

export class RecordReader {
  /** Whether a NUL byte has been read, possibly in a record that hasn't been returned yet. */
  hasNul = false;
  private pending = '';
  private isOver = false;

  constructor(private readonly reader: ByteReader) {}

  private async fill(): Promise<boolean> {
    const chunk = this.isOver ? undefined : await this.reader.read();
    this.isOver = !chunk;
    if (!chunk) return false;
    this.hasNul ||= chunk.includes(0);
    this.pending += binaryString(chunk);
    checkTextLength(this.pending.length);
    return true;
  }

  private take(start: number, end: number): string {
    const text = this.pending.slice(0, start);
    this.pending = this.pending.slice(end);
    return text;
  }

  /** Whether the input has ended. It waits for more input if none is buffered. */
  async isAtEnd(): Promise<boolean> {
    while (this.pending === '') if (!(await this.fill())) return true;
    return false;
  }

  /** Reads up to a separator of one byte. Throws MemoryExhausted. */
  async read(separator: string): Promise<InputRecord | undefined> {
    let text = '';
    do {
      const at = this.pending.indexOf(separator);
      if (at >= 0) return { text: text + this.take(at, at + 1), isEnded: true };
      text += this.take(Infinity, Infinity);
      checkTextLength(text.length);
    } while (await this.fill());
    return text === '' ? undefined : { text, isEnded: false };
  }

  /** Reads up to the separator that `find` locates. If the match ends at the buffer's end, it reads on, because the match could grow. */
  async readUntil(find: (text: string) => { start: number; end: number } | undefined): Promise<InputRecord | undefined> {
    let found = find(this.pending);
    while ((!found || found.end === this.pending.length) && (await this.fill())) found = find(this.pending);
    if (found) return { text: this.take(found.start, found.end), isEnded: true };
    return this.pending === '' ? undefined : { text: this.take(Infinity, Infinity), isEnded: false };
  }
}
