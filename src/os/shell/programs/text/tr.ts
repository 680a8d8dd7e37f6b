/** tr translates, deletes and squeezes bytes. GNU's rejects incompatible sets, and BusyBox's accepts nearly anything. */
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkItemCount } from '../../input.ts';
import { checkOperands, quoted } from './arguments.ts';
import { toBinary, warn } from './inputs.ts';

/** A part of a set. A `filler` is `[c*]`, which repeats until both sets have the same length. */
interface Part {
  readonly kind: 'plain' | 'case' | 'class' | 'equivalence' | 'filler';
  readonly bytes: readonly number[];
}

const ALL_BYTES = Array.from({ length: 256 }, (_, byte) => byte);
const CLASSES = new Map(
  Object.entries({
    upper: /[A-Z]/,
    lower: /[a-z]/,
    digit: /\d/,
    alpha: /[A-Za-z]/,
    alnum: /[\dA-Za-z]/,
    space: /[\t-\r ]/,
    blank: /[\t ]/,
    punct: /[!-/:-@[-`{-~]/,
    xdigit: /[\dA-Fa-f]/,
    cntrl: /[^ -~\x80-\xff]/,
    print: /[ -~]/,
    graph: /[!-~]/,
  }),
);
const BYTE = String.raw`\\[0-3][0-7]{2}|\\[0-7]{1,2}|\\.|.`;
const BUSYBOX_BYTE = String.raw`\\[0-3][0-7]{2}|\\[0-7]{1,2}|\\x[\da-fA-F]{1,2}|\\[-abtnvfre\\]|.`;
const GNU_PART = String.raw`\[:(?<name>\w+):\]|\[=(?<same>${BYTE})=\]|\[(?<repeated>${BYTE})\*(?<count>\d*)\]|(?<from>${BYTE})(?:-(?<to>${BYTE}))?`;
const BUSYBOX_PART = String.raw`\[:(?<name>upper|lower|x?digit|alpha|alnum|space|blank|punct|cntrl):\]|\[=(?<same>.)=\]|(?<from>${BUSYBOX_BYTE})(?:-(?<to>${BUSYBOX_BYTE}))?`;

function parseSet({ isBusybox }: Tool, set: string): Part[] {
  const byteOf = (text: string): number => {
    if (text.length === 1) return text.charCodeAt(0);
    if (/^\\[0-7]/.test(text)) return parseInt(text.slice(1), 8);
    if (text.length > 2) return parseInt(text.slice(2), 16);
    const control = 'abtnvfr'.indexOf(text[1]!);
    return control >= 0 ? 7 + control : isBusybox && text === '\\e' ? 0x1b : text.charCodeAt(1);
  };
  const pattern = isBusybox ? new RegExp(BUSYBOX_PART, 'gs') : new RegExp(GNU_PART, 'gs');
  let repeats = 0;
  return [...toBinary(set).matchAll(pattern)].map(({ groups }): Part => {
    const { name, same, repeated, count = '', from = '', to = from } = groups!;
    if (name) {
      const members = CLASSES.get(name);
      if (!members) throw new UsageError(`invalid character class '${name}'`);
      return {
        kind: name === 'upper' || name === 'lower' ? 'case' : 'class',
        bytes: ALL_BYTES.filter((byte) => members.test(String.fromCharCode(byte))),
      };
    }
    if (same) return { kind: 'equivalence', bytes: [byteOf(same)] };
    if (repeated) {
      const length = parseInt(count || '0', count.startsWith('0') ? 8 : 10);
      checkItemCount((repeats += length));
      return { kind: length ? 'plain' : 'filler', bytes: Array<number>(length || 1).fill(byteOf(repeated)) };
    }
    if (byteOf(to) < byteOf(from) && !isBusybox)
      throw new UsageError(`range-endpoints of '${from}-${to}' are in reverse collating sequence order`);
    return { kind: 'plain', bytes: ALL_BYTES.slice(byteOf(from), byteOf(to) + 1) };
  });
}

const bytesIn = (set: readonly Part[]): number[] => set.flatMap(({ bytes }) => bytes);
const hasKind = (set: readonly Part[], ...kinds: Part['kind'][]): boolean => set.some(({ kind }) => kinds.includes(kind));
const caseOffsets = (set: readonly Part[]): number[] =>
  set.flatMap(({ kind }, at) => (kind === 'case' ? bytesIn(set.slice(0, at)).length : []));

function filled(set: readonly Part[], length: number): Part[] {
  const missing = Math.max(0, length - bytesIn(set).length + 1);
  return set.map((part) => (part.kind === 'filler' ? { ...part, bytes: Array<number>(missing).fill(part.bytes[0]!) } : part));
}

function checkSetCount(options: GivenOptions): void {
  const { operands } = options;
  const [deletes, squeezes] = [options.has('d'), options.has('s')];
  if (operands.length === 1 && deletes === squeezes)
    throw new MisuseError(
      `missing operand after ${quoted(operands[0]!)}\nTwo strings must be given when ${deletes ? 'both deleting and squeezing repeats' : 'translating'}.`,
    );
  const extra = operands[deletes && !squeezes ? 1 : 2];
  const hint = operands.length === 2 ? '\nOnly one string may be given when deleting without squeezing repeats.' : '';
  if (extra !== undefined) throw new MisuseError(`extra operand ${quoted(extra)}${hint}`);
}

/** Returns why GNU's tr refuses these sets, if it does. `length` counts the first set's bytes, after a complement. */
function findMismatch(first: readonly Part[], second: readonly Part[], length: number, options: GivenOptions): string | undefined {
  if (hasKind(first, 'filler')) return 'the [c*] repeat construct may not appear in string1';
  if (options.has('d') || options.operands.length < 2)
    return hasKind(second, 'filler') ? 'the [c*] construct may appear in string2 only when translating' : undefined;
  if (hasKind(second, 'equivalence')) return '[=c=] expressions may not appear in string2 when translating';
  if (hasKind(second, 'class')) return "when translating, the only character classes that may appear in\nstring2 are 'upper' and 'lower'";
  const [to, isComplement, aligned] = [bytesIn(second), options.has('c') || options.has('C'), caseOffsets(first)];
  if (!isComplement && caseOffsets(second).some((offset) => offset <= length && !aligned.includes(offset)))
    return 'misaligned [:upper:] and/or [:lower:] construct';
  const isExtended = to.length < length && !options.has('t');
  if (isExtended && to.length === 0) return 'when not truncating set1, string2 must be non-empty';
  if (isExtended && second.at(-1)!.kind === 'case')
    return 'when translating with string1 longer than string2,\nthe latter string must not end with a character class';
  if (isComplement && hasKind(first, 'case', 'class') && (new Set(to).size > 1 || (!isExtended && to.length !== length)))
    return 'when translating with complemented character classes,\nstring2 must map all characters in the domain to one';
  return undefined;
}

const DELETED = -1;

export const tr = applet(
  {
    flags: 'dscCt',
    long: { delete: 'd', 'squeeze-repeats': 's', complement: 'c', 'truncate-set1': 't' },
    stopAtOperand: true,
    busybox: { flags: 'dscC', stopAtOperand: true },
  },
  async (process, options) => {
    const { operands } = options;
    if (!process.isBusybox) checkSetCount(options);
    checkOperands(process, options, 1);
    for (const set of operands)
      if (!process.isBusybox && set.replace(/\\./gs, '').endsWith('\\'))
        await warn(process, 'warning: an unescaped backslash at end of string is not portable');
    const first = parseSet(process, operands[0]!);
    const given = bytesIn(first);
    const from = options.has('c') || options.has('C') ? ALL_BYTES.filter((byte) => !given.includes(byte)) : given;
    const second = filled(parseSet(process, operands[1] ?? ''), from.length);
    const mismatch = process.isBusybox
      ? operands[1] === '' && 'STRING2 cannot be empty'
      : findMismatch(first, second, from.length, options);
    if (mismatch) throw new UsageError(mismatch);
    const to = bytesIn(second);
    const table = Int16Array.from(ALL_BYTES);
    const padding = options.has('t') ? undefined : to.at(-1);
    for (const [at, byte] of from.entries()) table[byte] = options.has('d') ? DELETED : (to[at] ?? padding ?? table[byte]!);
    const squeezed = new Uint8Array(ALL_BYTES.length);
    if (options.has('s')) for (const byte of operands.length === 1 ? from : to) squeezed[byte] = 1;
    let last = DELETED;
    for (let chunk = await process.stdin.read(); chunk; chunk = await process.stdin.read()) {
      const output = new Uint8Array(chunk.length);
      let length = 0;
      for (let at = 0; at < chunk.length; at++) {
        const mapped = table[chunk[at]!]!;
        if (mapped === DELETED || (mapped === last && squeezed[mapped] === 1)) continue;
        output[length++] = last = mapped;
      }
      await process.stdout.write(output.subarray(0, length));
    }
    return 0;
  },
);
