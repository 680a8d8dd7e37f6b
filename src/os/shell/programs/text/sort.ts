/** sort orders, merges or checks lines. It works in memory, so `-S` (buffer size) and `-T` (temporary directory) have no effect. */
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { readKeyword } from '../../options.ts';
import { fromBinary, lineEndOf, openInput, openOutput, orStdin, readBinaryLines, writeBinary } from './inputs.ts';
import { compareRanks, compareValues, type Rank } from './orderings.ts';
import { KEY_LETTERS, readSortKeys, type SortKey } from './sort-keys.ts';

interface Row {
  readonly line: string;
  readonly ranks: readonly Rank[];
}

type Order = (a: Row, b: Row) => number;

/** Returns the comparison function. If all keys are equal, it compares the whole lines, except with `-s` and `-u`. */
function orderOf(keys: readonly SortKey[], options: GivenOptions, isStable = options.has('s') || options.has('u')): Order {
  const tieBreak = isStable ? 0 : options.has('r') ? -1 : 1;
  return (a, b) => {
    for (let at = 0; at < keys.length; at++) {
      const order = compareRanks(a.ranks[at]!, b.ranks[at]!);
      if (order !== 0) return order * keys[at]!.direction;
    }
    return compareValues(a.line, b.line) * tieBreak;
  };
}

function merge(left: readonly Row[], right: readonly Row[], order: Order): Row[] {
  const rows: Row[] = [];
  let at = 0;
  for (const row of left) {
    while (at < right.length && order(right[at]!, row) < 0) rows.push(right[at++]!);
    rows.push(row);
  }
  return rows.concat(right.slice(at));
}

/** Returns the check mode, if any: `c` reports the first line that's out of order, and `C` only sets the exit code. */
function readCheck({ isBusybox }: Tool, options: GivenOptions): string | undefined {
  const modes = options
    .values('c')
    .map((value) => (value ? readKeyword('--check', value, { quiet: 'C', silent: 'C', 'diagnose-first': 'c' }) : 'c'));
  const [mode, other] = new Set(options.has('C') ? [...modes, 'C'] : modes);
  if (!mode || isBusybox) return mode;
  if (other) throw new UsageError("options '-cC' are incompatible");
  if (options.operands.length > 1) throw new UsageError(`extra operand '${options.operands[1]!}' not allowed with -${mode}`);
  if (options.has('o')) throw new UsageError(`options '-${mode}o' are incompatible`);
  return mode;
}

const SORT_LONG = {
  reverse: 'r',
  'numeric-sort': 'n',
  'general-numeric-sort': 'g',
  'human-numeric-sort': 'h',
  'version-sort': 'V',
  'ignore-case': 'f',
  'ignore-leading-blanks': 'b',
  'dictionary-order': 'd',
  'ignore-nonprinting': 'i',
  merge: 'm',
  'month-sort': 'M',
  'random-sort': 'R',
  unique: 'u',
  stable: 's',
  check: 'c',
  key: 'k',
  'field-separator': 't',
  output: 'o',
  'zero-terminated': 'z',
} as const;

export const sort = applet(
  {
    flags: `${KEY_LETTERS}uscCmz`,
    values: 'ktoST',
    long: SORT_LONG,
    longOptionalValues: ['check'],
    busyboxExitCode: 2,
    busybox: { flags: 'bdfghiMnrVuscmz', values: 'ktoST' },
  },
  async (process, options) => {
    if (new Set(options.values('o')).size > 1) throw new UsageError('multiple output files specified');
    for (const size of options.values('S'))
      if (!process.isBusybox && !/^\d/.test(size)) throw new UsageError(`invalid -S argument '${size}'`);
    const keys = readSortKeys(process, options);
    const [order, check, end] = [orderOf(keys, options), readCheck(process, options), lineEndOf(options)];
    const isMerging = options.has('m') && !process.isBusybox;
    let rows: Row[] = [];
    for (const reader of orStdin(options.operands).map((name) => openInput(process, name))) {
      const more = (await readBinaryLines(reader, end)).map((line) => ({ line, ranks: keys.map((key) => key.rank(line)) }));
      rows = isMerging ? merge(rows, more, order) : rows.concat(more);
    }
    if (check) {
      const at = rows.findIndex((row, index) => index > 0 && order(rows[index - 1]!, row) >= (options.has('u') ? 0 : 1));
      if (at < 0) return 0;
      const disorder = `sort: ${options.operands[0] ?? '-'}:${at + 1}: disorder: ${fromBinary(rows[at]!.line)}${end}`;
      if (check === 'c') await process.stderr.write(process.isBusybox ? `Check line ${at}\n` : disorder);
      return 1;
    }
    // With -u, GNU keeps the first input line among those with equal keys. BusyBox breaks ties by the whole line, and keeps the smallest.
    if (!isMerging) rows.sort(process.isBusybox ? orderOf(keys, options, options.has('s')) : order);
    const kept = options.has('u') ? rows.filter((row, at) => at === 0 || order(rows[at - 1]!, row) !== 0) : rows;
    // The output is often one of the inputs, so it's opened last.
    await writeBinary(openOutput(process, options.value('o')), kept.map(({ line }) => line + end).join(''));
    return 0;
  },
  2,
);
