/** Bytes as numbers and characters: od, hexdump (hd), xxd, strings. */
import { binaryString } from '#stdlib';
import { applet, forEachInput, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { readBytes } from '../../input.ts';

/** The most that od, hexdump and xxd read of one input: they format all of it at once. */
const DUMPED_BYTES_MAX = 4 * 1024 ** 2;

const ROW = 16;

const NAMES: Readonly<Record<number, string>> = { 0: '\\0', 7: '\\a', 8: '\\b', 9: '\\t', 10: '\\n', 11: '\\v', 12: '\\f', 13: '\\r' };
const character = (byte: number): string =>
  NAMES[byte] ?? (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'));
const printable = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');

/** One way to show a row: the size of a unit, the width of its text, and the text. */
interface Format {
  readonly size: number;
  readonly width: number;
  readonly hasText: boolean;
  show(bytes: Uint8Array): string;
}

function numberOf(bytes: Uint8Array): bigint {
  let value = 0n;
  for (let at = bytes.length - 1; at >= 0; at--) value = (value << 8n) | BigInt(bytes[at]!);
  return value;
}

const WIDTHS: Readonly<Record<string, readonly number[]>> = {
  o: [3, 6, 0, 11, 0, 0, 0, 22],
  x: [2, 4, 0, 8, 0, 0, 0, 16],
  u: [3, 5, 0, 10, 0, 0, 0, 20],
  d: [4, 6, 0, 11, 0, 0, 0, 20],
};

function formatOf(type: string): Format {
  const [, letter = '', given = '', text] = /^([acdoux])([1248CSIL]?)(z?)$/.exec(type) ?? [];
  if (letter === '') throw new UsageError(`invalid type string '${type}'`);
  if (letter === 'c' || letter === 'a') return { size: 1, width: 3, hasText: text === 'z', show: (bytes) => character(bytes[0]!) };
  const size = { C: 1, S: 2, I: 4, L: 8, '': 4 }[given] ?? Number(given);
  const width = WIDTHS[letter]![size - 1]!;
  const show = (bytes: Uint8Array): string => {
    const value = numberOf(bytes);
    if (letter === 'd') return String(BigInt.asIntN(size * 8, value));
    return letter === 'u' ? String(value) : value.toString(letter === 'x' ? 16 : 8).padStart(width, '0');
  };
  return { size, width, hasText: text === 'z', show };
}

/** Letters of od that stand for a type. */
const OD_TYPES: Readonly<Record<string, string>> = { a: 'a', b: 'o1', c: 'c', d: 'u2', i: 'd4', l: 'd8', o: 'o2', s: 'd2', x: 'x2' };

/** The columns a row of a format takes; of several formats the narrower are spread to the widest. */
const rowWidth = ({ size, width }: Format): number => (ROW / size) * (width + 1);

function odRow(bytes: Uint8Array, format: Format, columns: number): string {
  let text = '';
  for (let at = 0; at < ROW; at += format.size) {
    const unit = new Uint8Array(format.size);
    unit.set(bytes.subarray(at, at + format.size));
    text += (at < bytes.length ? format.show(unit) : '').padStart((columns * format.size) / ROW);
  }
  return format.hasText ? `${text}  >${printable(bytes)}<` : text.trimEnd();
}

async function gather(process: Tool, options: GivenOptions): Promise<{ bytes: Uint8Array; status: number }> {
  const parts: Uint8Array[] = [];
  const limit =
    options.has('N') || options.has('n') || options.has('l')
      ? Number(options.value('N') ?? options.value('n') ?? options.value('l'))
      : undefined;
  const skip = Number(options.value('j') ?? options.value('s') ?? 0);
  const status = await forEachInput(process, options.operands, async ({ reader }) => {
    if (limit === undefined) return void parts.push(await readBytes(reader, DUMPED_BYTES_MAX));
    for (let left = limit + skip; left > 0;) {
      const chunk = await reader.read();
      if (!chunk) return;
      parts.push(chunk.subarray(0, left));
      left -= chunk.length;
      if (limit + skip - Math.max(0, left) > DUMPED_BYTES_MAX) throw new UsageError('memory exhausted');
    }
  });
  const bytes = Uint8Array.from(parts.length === 1 ? parts[0]! : parts.flatMap((part) => [...part]));
  return { bytes: bytes.subarray(skip, limit === undefined ? undefined : skip + limit), status };
}

/** Rows with their addresses; equal ones after the first are a star. */
function rowsOf(
  bytes: Uint8Array,
  address: (at: number) => string,
  show: (row: Uint8Array) => readonly string[],
  isVerbose: boolean,
): string {
  let text = '';
  let before: string | undefined;
  let isStarred = false;
  for (let at = 0; at < bytes.length; at += ROW) {
    const row = bytes.subarray(at, at + ROW);
    const key = row.join();
    if (!isVerbose && key === before && row.length === ROW) {
      if (!isStarred) text += '*\n';
      isStarred = true;
      continue;
    }
    [before, isStarred] = [key, false];
    text += show(row)
      .map((line, index) => `${index === 0 ? address(at) : ' '.repeat(address(at).length)}${line}\n`)
      .join('');
  }
  return text;
}

/** od: -A, -t, -N, -j, -v, -w, and -a -b -c -d -i -l -o -s -x. */
export const od = applet(
  {
    flags: 'abcdilosxv',
    values: 'AtNjw',
    long: { 'address-radix': 'A', format: 't', 'read-bytes': 'N', 'skip-bytes': 'j', 'output-duplicates': 'v' },
  },
  async (process, options) => {
    const types = [
      ...options.values('t').flatMap((given) => given.match(/[acdoux][1248CSIL]?z?/g) ?? [given]),
      ...Object.keys(OD_TYPES)
        .filter((letter) => options.has(letter))
        .map((letter) => OD_TYPES[letter]!),
    ];
    const formats = (types.length ? types : ['o2']).map(formatOf);
    const columns = Math.max(...formats.map(rowWidth));
    const radix = options.value('A') ?? 'o';
    const address = (at: number): string =>
      radix === 'n' ? '' : radix === 'x' ? at.toString(16).padStart(6, '0') : at.toString(radix === 'd' ? 10 : 8).padStart(7, '0');
    const { bytes, status } = await gather(process, options);
    const first = Number(options.value('j') ?? 0);
    const text = rowsOf(
      bytes,
      (at) => address(at + first),
      (row) => formats.map((format) => odRow(row, format, columns)),
      options.has('v'),
    );
    await process.stdout.write(`${text}${radix === 'n' ? '' : `${address(first + bytes.length)}\n`}`);
    return status;
  },
);

const hex = (byte: number): string => byte.toString(16).padStart(2, '0');

/** hexdump: the words of a file, -C with characters; -n, -s, -v. hd is hexdump -C. */
export const hexdump = applet({ flags: 'Cvxbcdo', values: 'nsef' }, async (process, options) => {
  const isCanonical = options.has('C') || process.name === 'hd';
  const { bytes, status } = await gather(process, options);
  const first = Number(options.value('s') ?? 0);
  const address = (at: number): string => (at + first).toString(16).padStart(isCanonical ? 8 : 7, '0');
  const canonical = (row: Uint8Array): string => {
    const half = (from: number): string =>
      Array.from({ length: 8 }, (_, at) => (row[from + at] === undefined ? '  ' : hex(row[from + at]!))).join(' ');
    return `  ${half(0)}  ${half(8)}  |${printable(row)}|`;
  };
  const words = (row: Uint8Array): string =>
    Array.from({ length: 8 }, (_, at) => (row[at * 2] === undefined ? '     ' : ` ${hex(row[at * 2 + 1] ?? 0)}${hex(row[at * 2]!)}`)).join(
      '',
    );
  const text = rowsOf(bytes, address, (row) => [isCanonical ? canonical(row) : words(row)], options.has('v'));
  if (bytes.length > 0) await process.stdout.write(`${text}${address(bytes.length)}\n`);
  return status;
});

/** xxd: -p, -l, -s, -r. */
export const xxd = applet({ flags: 'pru', values: 'lscgo' }, async (process, options) => {
  const { bytes, status } = await gather(process, options);
  if (options.has('r')) {
    const text = new TextDecoder().decode(bytes);
    const digits = options.has('p') ? text : text.replace(/^[0-9a-f]+: ?((?:[0-9a-f]{2,} ?)*).*$/gim, '$1');
    await process.stdout.write(Uint8Array.from(digits.match(/[0-9a-f]{2}/gi) ?? [], (pair) => parseInt(pair, 16)));
  } else if (options.has('p')) {
    const digits = Array.from(bytes, hex).join('');
    await process.stdout.write((digits.match(/.{1,60}/g) ?? []).map((line) => `${line}\n`).join(''));
  } else {
    const first = Number(options.value('s') ?? 0);
    const groups = (row: Uint8Array): string =>
      Array.from({ length: 8 }, (_, at) =>
        [row[at * 2], row[at * 2 + 1]].map((byte) => (byte === undefined ? '  ' : hex(byte))).join(''),
      ).join(' ');
    await process.stdout.write(
      rowsOf(
        bytes,
        (at) => `${(at + first).toString(16).padStart(8, '0')}: `,
        (row) => [`${groups(row)}  ${printable(row)}`],
        true,
      ),
    );
  }
  return status;
});

/** strings: runs of printable characters, four or -n long. */
export const strings = applet({ flags: 'af', values: 'n', numberLetter: 'n' }, (process, options) => {
  const length = Number(options.value('n') ?? 4);
  return forEachInput(process, options.operands, async ({ reader }) => {
    const text = binaryString(await readBytes(reader));
    const runs = (text.match(/[\t -~]+/g) ?? []).filter((run) => run.length >= length);
    await process.stdout.write(runs.map((run) => `${run}\n`).join(''));
  });
});
