/** xxd prints bytes in hexadecimal, and with `-r` turns such a dump back into bytes. It doesn't patch an existing output file. */
import { binaryString, toHex } from '#stdlib';
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkTextLength } from '../../input.ts';
import { checkOperands, countsOf } from './arguments.ts';
import { OFFSET_SYNTAX, printable, printRows, readDump, requireSeekable } from './dump.ts';
import { openOutput, writeBinary } from './inputs.ts';

const COLUMNS_MAX = 256;

const fromHex = (text: string): string =>
  (text.replace(/\s/g, '').match(/[\da-f]{2}/gi) ?? []).map((pair) => String.fromCharCode(parseInt(pair, 16))).join('');

/** Converts a hex dump back to bytes (`xxd -r`). Gaps between addresses are filled with zeros. */
function reverse(dump: string, isPlain: boolean, columns: number, shift: number): string {
  const rows = isPlain ? [['', '0', dump]] : dump.matchAll(/^([\da-f]+)[: ] *((?:[\da-f]{2} ?)*)/gim);
  let output = '';
  for (const [, address = '', digits = ''] of rows) {
    const [start, bytes] = [parseInt(address, 16) + shift, fromHex(digits)];
    checkTextLength(start);
    if (start < output.length) throw new UsageError('Sorry, cannot seek backwards.', 5);
    if (bytes !== '') output = output.padEnd(start, '\0') + (isPlain ? bytes : bytes.slice(0, columns));
  }
  return output;
}

/** Parses a numeric option. Vim's xxd uses the leading digits and ignores the rest. */
function readNumber(process: Tool, options: GivenOptions, name: string): number | undefined {
  const text = options.value(name);
  if (text === undefined || process.isBusybox) return countsOf(process, options)(name, '', OFFSET_SYNTAX);
  return parseInt(text, /^[-+]?0\d/.test(text) ? 8 : undefined) || 0;
}

// The xxd program. `-p` takes an optional value, so that its other names `-ps` and `-plain` parse too.
export const xxd = applet(
  { flags: 'ru', unsupported: 'abei', values: 'lscgo', optionalValues: 'p', busybox: { flags: 'rp', values: 'lscgo' } },
  async (process, options) => {
    checkOperands(process, options, 0, process.isBusybox ? 1 : 2);
    const [limit = -1, skip = 0, givenColumns, group = 2, offset = 0] = [...'lscgo'].map((name) => readNumber(process, options, name));
    const [isPlain, isReverse] = [options.has('p'), options.has('r')];
    const columns = givenColumns || (isPlain ? (givenColumns === 0 ? Infinity : 30) : 16);
    if (columns < 0 || (columns > COLUMNS_MAX && !isPlain)) throw new UsageError(`invalid number of columns (max. ${COLUMNS_MAX}).`);
    const [input = '-', output] = options.operands;
    if (process.isBusybox && !isReverse && limit !== 0) requireSeekable(process, options.operands, skip);
    const length = limit < 0 ? Infinity : limit;
    let dump = await (isReverse || skip < 0 ? readDump(process, [input]) : readDump(process, [input], skip, length));
    if (dump.status !== 0) return process.isBusybox ? 1 : 2;
    const stdout = openOutput(process, output === '-' ? undefined : output);
    if (isReverse) return writeBinary(stdout, reverse(binaryString(dump.bytes), isPlain, columns, skip)).then(() => 0);
    // A negative offset counts from the end.
    if (skip < 0) dump = { ...dump, start: dump.bytes.length + skip, bytes: dump.bytes.subarray(skip).subarray(0, length) };
    const isShortPipe = dump.start < skip && input === '-' && process.stdin.fileBytes === undefined && !process.isBusybox;
    if (dump.start < 0 || isShortPipe) throw new UsageError('Sorry, cannot seek.', 4);
    const groupBytes = Math.min(group < 0 ? 2 : group || columns, COLUMNS_MAX);
    const withGap = (pair: string, at: number): string => ((at / 2 + 1) % groupBytes === 0 || at / 2 + 1 === columns ? `${pair} ` : pair);
    await printRows({ ...process, stdout }, dump, columns, true, (row, address) => {
      const digits = options.has('u') ? toHex(row).toUpperCase() : toHex(row);
      if (isPlain) return `${digits}\n`;
      return `${(address + offset).toString(16).padStart(8, '0')}: ${digits.padEnd(2 * columns).replace(/../g, withGap)} ${printable(row)}\n`;
    });
    return 0;
  },
);
