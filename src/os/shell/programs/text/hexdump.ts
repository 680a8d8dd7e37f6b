/**
 * hexdump applies formats to each block of its input. A format is a list of units such as `8/2 "%04x "`, which prints two bytes eight
 * times. The conversions for strings, floats and `%_u` are left out. hd is `hexdump -C`.
 */
import { binaryString } from '#stdlib';
import { applet, UsageError } from '../../applet.ts';
import { checkItemCount } from '../../input.ts';
import { readEscapes } from '../../printf.ts';
import { countsOf } from './arguments.ts';
import { escapedByte, inRadix, integerText, OFFSET_SYNTAX, printable, printRows, readDump, requireSeekable } from './dump.ts';
import { toBinary, writeBinary } from './inputs.ts';

interface Conversion {
  readonly size: number;
  readonly width: number;
  show(bytes: Uint8Array, address: number): string;
}

interface Unit {
  count: number | undefined;
  readonly size: number;
  readonly pieces: readonly (string | Conversion)[];
  /** Whether the unit has `%_A`, and so is printed only once, after the input. */
  readonly isFinal: boolean;
}

const withAddress = (cells: string): string[] => ['"%07_Ax\n"', `"%07_ax" ${cells} "\n"`];
const FORMAT_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  b: withAddress('16/1 " %03o"'),
  c: withAddress('16/1 " %3_c"'),
  d: withAddress('8/2 "   %05u"'),
  o: withAddress('8/2 "  %06o"'),
  x: withAddress('8/2 "    %04x"'),
  C: ['"%08_Ax\n"', '"%08_ax " 8/1 " %02x" " " 8/1 " %02x"', '"  |" 16/1 "%_p" "|\n"'],
};
const CHARACTERS: Readonly<Record<string, (bytes: Uint8Array) => string>> = {
  c: binaryString,
  _p: printable,
  _c: ([byte]) => escapedByte(byte!),
};

function parseConversion(text: string, givenSize: number): Conversion {
  const [, flags = '', digits, precision, kind] = /^%([-0]*)(\d{0,3})(?:\.(\d{0,3}))?(_[aA][dox]|_[cp]|[cdiouxX])$/.exec(text) ?? [];
  if (!kind) throw new UsageError(`bad conversion character ${text}`);
  const [width, character] = [Number(digits), CHARACTERS[kind]];
  const size = /^_a/i.test(kind) ? 0 : givenSize || (character ? 1 : 4);
  if (!(character ? [1] : [0, 1, 2, 4, 8]).includes(size)) throw new UsageError(`bad byte count for conversion character ${kind}`);
  const digitCount = Number(precision ?? (flags === '0' ? width : 0));
  const show = (bytes: Uint8Array, address: number): string => {
    const shown =
      character?.(bytes) ??
      (size === 0 ? inRadix(address, kind[2]!) : integerText(bytes, size, kind)).padStart(digitCount, '0').replace(/^(0+)-/, '-$1');
    return flags.includes('-') ? shown.padEnd(width) : shown.padStart(width);
  };
  return { size, width, show };
}

function parseFormat(format: string): Unit[] {
  return [...format.matchAll(/(\d+)?\s*(?:\/\s*(\d+)\s+)?"([^"]*)"|\S/g)].map(([, count, bytes, text]) => {
    if (text === undefined) throw new UsageError(`bad format {${format}}`);
    checkItemCount(Number(count));
    const parts = toBinary(readEscapes(text, false).text).split(/(%[-\d.]*(?:_[aA]?)?.?)/);
    const pieces = parts.map((part, at) => (at % 2 === 0 ? part : parseConversion(part, Number(bytes ?? 0))));
    const size = pieces.reduce((sum, piece) => sum + (typeof piece === 'string' ? 0 : piece.size), 0);
    if (size > Number(bytes)) throw new UsageError('byte count with multiple conversion characters');
    return { count: count === undefined ? undefined : Number(count), size, pieces, isFinal: /%[-\d.]*_A/.test(text) };
  });
}

const sizeOf = (units: readonly Unit[]): number => units.reduce((sum, { count = 1, size }) => sum + count * size, 0);

/**
 * Formats one block. Conversions at offset `end` or beyond print spaces. As in hexdump, a repeated unit drops its final whitespace
 * character.
 */
function applyFormat(units: readonly Unit[], block: Uint8Array, address: number, end: number): string {
  let [text, at] = ['', 0];
  for (const { count = 1, pieces } of units) {
    for (let round = 0; round < count; round++)
      for (const piece of pieces) {
        if (typeof piece === 'string') text += piece;
        else {
          text += at < end ? piece.show(block.subarray(at, at + piece.size), address + at) : ' '.repeat(piece.width);
          at += piece.size;
        }
      }
    if (count > 1 && /\s$/.test(pieces.at(-1) as string)) text = text.slice(0, -1);
  }
  return text;
}

export const hexdump = applet({ flags: 'Cvxbcdo', values: 'nse', unsupported: 'f' }, async (process, options) => {
  const given = options.sequence.flatMap(({ name = '', value }) => (name === 'e' ? value : (FORMAT_OPTIONS[name] ?? [])));
  if (process.name === 'hd') given.unshift(...FORMAT_OPTIONS['C']!);
  const all = (given.length > 0 ? given : withAddress('8/2 " %04x"')).map(parseFormat);
  const formats = all.map((units) => units.filter(({ isFinal }) => !isFinal));
  const blockBytes = Math.max(...formats.map(sizeOf));
  for (const units of formats) {
    // A last unit without a count repeats until the block is used up.
    const last = units.at(-1);
    if (last?.size) last.count ??= 1 + Math.floor((blockBytes - sizeOf(units)) / last.size);
  }
  const count = countsOf(process, options);
  const limit = count('n', "failed to parse length: '%s': Invalid argument", process.isBusybox ? {} : OFFSET_SYNTAX);
  const skip = count('s', "failed to parse offset: '%s': Invalid argument", OFFSET_SYNTAX) ?? 0;
  if (limit === 0 || blockBytes === 0) return 0;
  requireSeekable(process, options.operands, skip);
  const dump = await readDump(process, options.operands, skip, limit);
  if (dump.opened === 0 && !process.isBusybox)
    throw new UsageError(skip > 0 ? 'stdin: Bad file descriptor' : 'all input file arguments failed');
  await printRows(process, dump, blockBytes, options.has('v'), (block, address) =>
    formats.map((units) => applyFormat(units, block, address, block.length < blockBytes ? block.length : Infinity)).join(''),
  );
  const [final, end] = [all.flat().findLast(({ isFinal }) => isFinal), dump.start + dump.bytes.length];
  if (final && end > 0) await writeBinary(process.stdout, applyFormat([final], new Uint8Array(0), end, Infinity));
  // Fail only if an operand couldn't be opened. A directory gets an error message, but doesn't affect the exit status.
  return dump.opened < options.operands.length ? 1 : 0;
});
