/** Shared code for od, hexdump and xxd, which read a part of their inputs and print it row by row. */
import { MemoryExhausted } from '#host';
import { binaryString, concatBytes, isSameData } from '#stdlib';
import { UsageError, type Tool } from '../../applet.ts';
import { createPace } from '../../pace.ts';
import { readInputs, writeBinary } from './inputs.ts';

/** The most input that od, hexdump and xxd buffer. */
const DUMPED_BYTES_MAX = 4 * 1024 ** 2;
const WRITE_LENGTH = 65_536;

export const OFFSET_SYNTAX = { hasUnits: true, hasRadix: true };

export const printable = (bytes: Uint8Array): string => binaryString(bytes).replace(/[^ -~]/g, '.');

/** Formats a byte as a printable character, as a C escape such as `\n`, or in octal. */
export function escapedByte(byte: number): string {
  const letter = byte === 0 ? '0' : 'abtnvfr'[byte - 7];
  if (letter) return `\\${letter}`;
  return byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0');
}

/** Reads a little-endian number of `size` bytes, and prints it as one of printf's conversions d, i, u, o, x and X does. */
export function integerText(bytes: Uint8Array, size: number, conversion: string): string {
  const value = bytes.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return 'di'.includes(conversion) ? String(BigInt.asIntN(size * 8, value)) : inRadix(value, conversion);
}

export function inRadix(value: number | bigint, conversion: string): string {
  const text = value.toString({ o: 8, x: 16, X: 16 }[conversion] ?? 10);
  return conversion === 'X' ? text.toUpperCase() : text;
}

/** Throws if an offset was given for a pipe. hexdump skips by seeking, which a pipe doesn't support. */
export function requireSeekable({ stdin, isBusybox }: Tool, operands: readonly string[], skip: number): void {
  if (skip > 0 && (operands.length === 0 || (isBusybox && operands[0] === '-')) && stdin.fileBytes === undefined)
    throw new UsageError(`${operands[0] ?? 'stdin'}: Illegal seek`);
}

export interface Dump {
  readonly bytes: Uint8Array;
  /** The number of bytes that were skipped. */
  readonly start: number;
  /** The number of inputs that could be opened. */
  readonly opened: number;
  readonly status: number;
}

/** Reads the operands as one input. */
export async function readDump(process: Tool, operands: readonly string[], skip = 0, limit = Infinity): Promise<Dump> {
  const parts: Uint8Array[] = [];
  let [position, opened] = [0, 0];
  const status = await readInputs(
    process,
    operands,
    async ({ reader }) => {
      opened++;
      while (position < skip + limit) {
        const chunk = (await reader.read())?.subarray(0, skip + limit - position);
        if (!chunk) return;
        if (position + chunk.length > skip) parts.push(chunk.subarray(Math.max(0, skip - position)));
        position += chunk.length;
        if (position - skip > DUMPED_BYTES_MAX) throw new MemoryExhausted();
      }
    },
    { usesDirectories: true },
  );
  return { bytes: concatBytes(parts), start: Math.min(skip, position), opened, status };
}

/** Prints each row of `width` bytes. Unless `showsRepeats` is set, a star stands for rows that equal the one before. */
export async function printRows(
  process: Tool,
  { bytes, start }: Dump,
  width: number,
  showsRepeats: boolean,
  format: (row: Uint8Array, address: number) => string,
): Promise<void> {
  const pace = createPace(process);
  let [text, wasRepeat] = ['', false];
  for (let at = 0; at < bytes.length; at += width) {
    const row = bytes.subarray(at, at + width);
    const isRepeat = !showsRepeats && at > 0 && isSameData(row, bytes.subarray(at - width, at));
    text += isRepeat ? (wasRepeat ? '' : '*\n') : format(row, start + at);
    wasRepeat = isRepeat;
    if (text.length < WRITE_LENGTH) continue;
    await writeBinary(process.stdout, text);
    await pace.spend(64);
    text = '';
  }
  await writeBinary(process.stdout, text);
}
