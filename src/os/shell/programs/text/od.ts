/** od prints bytes as integers or characters. It has no floating-point types. */
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkItemCount } from '../../input.ts';
import { countsOf, parseCount } from './arguments.ts';
import { escapedByte, inRadix, integerText, OFFSET_SYNTAX, printable, printRows, readDump } from './dump.ts';
import { warn } from './inputs.ts';

/** An output type of od, which shows `size` bytes in `width` columns. */
interface Type {
  readonly size: number;
  readonly width: number;
  readonly hasText: boolean;
  show(bytes: Uint8Array): string;
}

const CONTROL_NAMES =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(' ');
const namedByte = (byte: number): string => CONTROL_NAMES[byte] ?? (byte === 127 ? 'del' : String.fromCharCode(byte));

function parseTypes({ isBusybox }: Tool, list: string): Type[] {
  return [...list.matchAll(/(?:([ac])|([doux])(\d+|[CSIL])?)(z?)|./gs)].map(([whole, textual, letter, given = 'I', suffix]): Type => {
    const hasText = suffix === 'z';
    if (textual) return { size: 1, width: 3, hasText, show: ([byte]) => (textual === 'c' ? escapedByte(byte!) : namedByte(byte! & 0x7f)) };
    if (!letter) throw new UsageError(`invalid character '${whole}' in type string '${list}'`);
    const size = { C: 1, S: 2, I: 4, L: 8 }[given] ?? Number(given);
    const type = `${size}-byte integral type`;
    if (![1, 2, 4, 8].includes(size))
      throw new UsageError(
        `invalid type string '${list}';${isBusybox ? ` ${type} is not supported` : `\nthis system doesn't provide a ${type}`}`,
      );
    const width = inRadix(letter === 'd' ? -(256n ** BigInt(size)) / 2n : 256n ** BigInt(size) - 1n, letter).length;
    return { size, width, hasText, show: (bytes) => integerText(bytes, size, letter).padStart(width, 'ox'.includes(letter) ? '0' : ' ') };
  });
}

const TYPE_OPTIONS: Readonly<Record<string, string>> = { a: 'a', b: 'o1', c: 'c', d: 'u2', x: 'x2', i: 'd4', l: 'd8', o: 'o2', s: 'd2' };

/** Reads the output types. GNU prints them in command-line order, and BusyBox in a fixed order. */
function readTypes(process: Tool, options: GivenOptions): Type[] {
  const given = process.isBusybox
    ? [...'abcdxilots'].flatMap((name) => options.values(name).map((value) => ({ name, value })))
    : options.sequence;
  const types = given.flatMap(({ name = '', value }) => parseTypes(process, name === 't' ? value : (TYPE_OPTIONS[name] ?? '')));
  return types.length > 0 ? types : parseTypes(process, 'o2');
}

/** Spreads the cells of a full row evenly over `columns`. */
function formatRow(row: Uint8Array, rowBytes: number, { size, hasText, show }: Type, columns: number): string {
  let text = '';
  for (let at = 0; at < row.length; at += size)
    text += show(row.subarray(at, at + size)).padStart(Math.ceil((columns * (at + size)) / rowBytes) - text.length);
  return hasText ? `${text.padEnd(columns)}  >${printable(row)}<\n` : `${text}\n`;
}

const long = { 'address-radix': 'A', format: 't', 'read-bytes': 'N', 'skip-bytes': 'j', 'output-duplicates': 'v', width: 'w' };

export const od = applet(
  { flags: 'abcdilosxv', values: 'AtNj', unsupported: 'fS', optionalValues: 'w', long },
  async (process, options) => {
    const types = readTypes(process, options);
    const [radix = 'n'] = options.value('A') ?? 'o';
    if (!'doxn'.includes(radix))
      throw new UsageError(
        process.isBusybox
          ? `bad output address radix '${radix}' (must be [doxn])`
          : `invalid output address radix '${radix}'; it must be one character from [doxn]`,
      );
    const [skip = 0, limit] = ['j', 'N'].map((name) =>
      countsOf(process, options)(
        name,
        `invalid ${/^\d/.test(options.value(name) ?? '') ? 'suffix in ' : ''}-${name} argument '%s'`,
        OFFSET_SYNTAX,
      ),
    );
    let rowBytes = parseCount(process, (options.value('w') ?? '16') || '32', "invalid -w argument '%s'");
    checkItemCount(rowBytes);
    const largest = Math.max(...types.map(({ size }) => size));
    if (rowBytes === 0 || rowBytes % largest !== 0) {
      await warn(process, `warning: invalid width ${rowBytes}; using ${largest} instead`);
      rowBytes = largest;
    }
    const dump = await readDump(process, options.operands, skip, limit);
    if (dump.opened === 0) return dump.status;
    if (dump.start < skip) throw new UsageError(`${process.isBusybox ? "can't" : 'cannot'} skip past end of combined input`);
    const label = (address: number): string => (radix === 'n' ? '' : inRadix(address, radix).padStart(radix === 'x' ? 6 : 7, '0'));
    const columns = types.map(({ size, width }) => (rowBytes / size) * (width + 1));
    if (!process.isBusybox) columns.fill(Math.max(...columns));
    await printRows(
      process,
      dump,
      rowBytes,
      options.has('v'),
      (row, address) =>
        label(address) + types.map((type, at) => formatRow(row, rowBytes, type, columns[at]!)).join(' '.repeat(label(0).length)),
    );
    if (radix !== 'n') await process.stdout.write(`${label(skip + dump.bytes.length)}\n`);
    return dump.status;
  },
);
