/** Reads sort's keys (`-k`), and ranks a line by each of them. */
import { UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { quoted } from './arguments.ts';
import { toBinary } from './inputs.ts';
import {
  floatRank,
  foldCase,
  humanRank,
  leadingFloat,
  monthRank,
  numericRank,
  plainVersionRank,
  versionRank,
  type Rank,
} from './orderings.ts';

export const KEY_LETTERS = 'bdfghiMnRrV';

export interface SortKey {
  readonly direction: 1 | -1;
  rank(line: string): Rank;
}

/**
 * A position in a sort key, as in `-k 2.3`. The field and the character both count from 1. In a key's end position, character 0 means the
 * end of the field.
 */
interface KeyPosition {
  readonly field: number;
  readonly character: number;
  readonly letters: string;
}

function parseKeyPosition({ isBusybox }: Tool, spec: string, text: string, isEnd: boolean): KeyPosition {
  const [, field, character, letters = '', rest] = /^(\d*)(?:\.(\d*))?([bdfghiMnRrV]*)(.*)$/s.exec(text)!;
  const refuse = (reason: string, detail = `invalid field specification '${spec}'`): never => {
    throw new UsageError(isBusybox ? (field && rest ? 'unknown key option' : 'bad field specification') : `${reason}: ${detail}`);
  };
  if (!field) refuse(`invalid number ${isEnd ? "after ','" : 'at field start'}`, `invalid count at start of '${text}'`);
  if (Number(field) === 0) refuse('field number is zero');
  if (character === '') refuse("invalid number after '.'", `invalid count at start of '${letters}${rest!}'`);
  if (Number(character) === 0 && !isEnd) refuse('character offset is zero');
  if (isBusybox && letters.includes('V')) throw Object.assign(new UsageError('unknown sort type'), { isGnuOnly: true });
  if (rest) refuse('stray character in field spec');
  return { field: Number(field), character: Number(character ?? (isEnd ? 0 : 1)), letters };
}

function readSeparator({ isBusybox }: Tool, options: GivenOptions): string | undefined {
  const given = options.value('t');
  if (given === undefined) return undefined;
  const separator = given === '\\0' ? '\0' : toBinary(given);
  if (separator.length === 1) return separator;
  throw new UsageError(isBusybox ? 'bad -t parameter' : given === '' ? 'empty tab' : `multi-character tab ${quoted(given)}`);
}

/** Extracts a sort key from a line. Without a separator, a field includes the blanks before it. */
function keyText(line: string, separator: string | undefined, from: KeyPosition, to: KeyPosition | undefined): string {
  const fields = separator === undefined ? (line.match(/[ \t\n]*[^ \t\n]*/g) ?? []) : line.split(separator);
  const offsetOf = ({ field, character, letters }: KeyPosition): number => {
    const start = fields.slice(0, field - 1).reduce((sum, { length }) => sum + length + (separator ? 1 : 0), 0);
    if (character === 0) return start + (fields[field - 1]?.length ?? 0);
    return start + (letters.includes('b') ? line.slice(start).search(/[^ \t\n]|$/) : 0) + character;
  };
  return line.slice(offsetOf(from) - 1, to && offsetOf(to));
}

function rankerFor({ isBusybox, random }: Tool, letters: string): (text: string) => Rank {
  const has = (letter: string): boolean => letters.includes(letter);
  const isAmbiguous = [/n/, /g/, /h/, /M/, isBusybox ? /V/ : /[VRdi]/].filter((kind) => kind.test(letters)).length > 1;
  if (isAmbiguous && !isBusybox) throw new UsageError(`options '-${[...'dfghiMnRV'].filter(has).join('')}' are incompatible`);
  let lines = 0;
  const draws = new Map<string, number>();
  const orders: Record<string, (text: string) => Rank> = {
    n: isBusybox ? (text) => [leadingFloat(text) || 0] : numericRank,
    g: floatRank,
    h: humanRank,
    M: monthRank,
    R: (text) => [draws.get(text) ?? draws.set(text, random.next()).get(text)!],
    V: isBusybox ? plainVersionRank : versionRank,
  };
  const rank = orders[Object.keys(orders).find(has) ?? ''] ?? ((text: string) => [text]);
  const ignored = has('d') ? /[^A-Za-z\d \t\n]/g : has('i') ? /[^ -~]/g : undefined;
  return (text) => {
    // BusyBox reports conflicting sort types only when it first compares two lines.
    if (isAmbiguous && ++lines > 1) throw new UsageError('unknown sort type');
    const kept = ignored ? text.replace(ignored, '') : text;
    return rank(has('f') ? foldCase(kept) : kept);
  };
}

/**
 * Reads the `-k` options. A key without its own option letters uses the global ones. Without `-k`, the whole line is the key. Throws
 * UsageError.
 */
export function readSortKeys(process: Tool, options: GivenOptions): SortKey[] {
  const common = [...KEY_LETTERS].filter((letter) => options.has(letter)).join('');
  const separator = readSeparator(process, options);
  return (options.has('k') ? options.values('k') : ['1']).map((spec) => {
    const places = spec.split(/,(.*)/s, 2).map((text, at) => parseKeyPosition(process, spec, text, at === 1));
    const own = places.map(({ letters }) => letters).join('');
    const [from, to] = own ? places : places.map((place) => ({ ...place, letters: common }));
    const rank = rankerFor(process, own || common);
    const isWholeLine = spec === '1' && !options.has('b');
    return {
      direction: (own || common).includes('r') ? -1 : 1,
      rank: isWholeLine ? rank : (line) => rank(keyText(line, separator, from!, to)),
    };
  });
}
