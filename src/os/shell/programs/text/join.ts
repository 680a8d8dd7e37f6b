/** comm and join compare two sorted files line by line. They report unsorted input only once a line without a match has been seen. */
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkItemCount } from '../../input.ts';
import { checkOperands, countsOf, parseCount, quoted } from './arguments.ts';
import { binaryLines, fromBinary, lineEndOf, openInput, toBinary, warn, writeBinary } from './inputs.ts';
import { compareValues, foldCase } from './orderings.ts';

type Side = 0 | 1;
const SIDES = [0, 1] as const;

interface Row {
  readonly line: string;
  readonly key: string;
  readonly number: number;
}

class SortedFiles {
  /** The current row of each file. It's undefined at the end. */
  readonly rows: (Row | undefined)[] = [];
  hasUnpaired = false;
  readonly #unsorted = new Set<Side>();
  readonly #lines: AsyncGenerator<string, undefined>[];

  constructor(
    private readonly process: Tool,
    private readonly options: GivenOptions,
    private readonly keyOf: (line: string, side: Side) => string,
    private readonly describeDisorder: (side: Side, row: Row) => string,
  ) {
    checkOperands(process, options, 2, 2);
    this.#lines = options.operands.map((name) => binaryLines(openInput(process, name), lineEndOf(options)));
  }

  /** The side whose row comes first, `both` if the keys are equal, and undefined at the end. */
  get next(): Side | 'both' | undefined {
    const [left, right] = this.rows;
    if (!left || !right) return left ? 0 : right && 1;
    return ([0, 'both', 1] as const)[compareValues(left.key, right.key) + 1];
  }

  async advance(side: Side, isChecked = true): Promise<void> {
    const previous = this.rows[side];
    const line = (await this.#lines[side]!.next()).value;
    this.rows[side] = line === undefined ? undefined : { line, key: this.keyOf(line, side), number: (previous?.number ?? 0) + 1 };
    if (isChecked) await this.checkOrder(side, previous, this.rows[side]);
  }

  async checkOrder(side: Side, previous: Row | undefined, row: Row | undefined): Promise<void> {
    if (!previous || !row || previous.key <= row.key || this.#unsorted.has(side)) return;
    const mode = this.options.last('check-order', 'nocheck-order')?.name;
    if (mode === 'check-order') throw new UsageError(this.describeDisorder(side, row));
    if (mode || !this.hasUnpaired || this.process.isBusybox) return;
    this.#unsorted.add(side);
    await warn(this.process, this.describeDisorder(side, row));
  }

  finish(): number {
    if (this.#unsorted.size > 0) throw new UsageError('input is not in sorted order');
    return 0;
  }
}

const long = { 'zero-terminated': 'z', 'check-order': 'check-order', 'nocheck-order': 'nocheck-order' };

export const comm = applet(
  { flags: '123z', long, longFlags: ['total'], longValues: ['output-delimiter'], busybox: { flags: '123' } },
  async (process, options) => {
    const files = new SortedFiles(
      process,
      options,
      (line) => line,
      (side) => `file ${side + 1} is not in sorted order`,
    );
    const [gap, end] = [toBinary(options.value('output-delimiter') ?? '\t') || '\0', lineEndOf(options)];
    const shown = [0, 1, 2].filter((column) => !options.has(String(column + 1)));
    const totals = [0, 0, 0];
    const earlier: (Row | undefined)[] = [];
    for (const side of SIDES) await files.advance(side);
    for (let next = files.next; next !== undefined; next = files.next) {
      const column = next === 'both' ? 2 : next;
      totals[column]!++;
      files.hasUnpaired ||= next !== 'both';
      if (shown.includes(column)) await writeBinary(process.stdout, gap.repeat(shown.indexOf(column)) + files.rows[column % 2]!.line + end);
      for (const side of next === 'both' ? SIDES : [next]) {
        const row = files.rows[side];
        await files.advance(side);
        // At the end of a file, check the order of its last two lines again. Order is checked only after an unmatched line, and the last
        // line may be the first such line.
        if (!files.rows[side]) await files.checkOrder(side, earlier[side], row);
        earlier[side] = row;
      }
    }
    if (options.has('total')) await writeBinary(process.stdout, [...totals, 'total'].join(gap) + end);
    return files.finish();
  },
);

const INVALID_FIELD = "invalid field number: '%s'";

/** Parses the FILE.FIELD entries of join's `-o`. The entry `0` means the join field, so it has no `side`. */
function readOutputFields(process: Tool, options: GivenOptions): { side?: number; field: number }[] {
  return options
    .values('o')
    .flatMap((list) => (list === 'auto' ? [] : list.split(/[, \t]/)))
    .map((spec) => {
      if (spec === '0') return { field: 0 };
      if (!/^[12]\./.test(spec))
        throw new UsageError(`invalid ${/^[012]/.test(spec) ? 'field specifier' : 'file number in field spec'}: '${spec}'`);
      return { side: Number(spec[0]) - 1, field: parseCount(process, spec.slice(2), INVALID_FIELD, { min: 1 }) - 1 };
    });
}

function readKeyField(process: Tool, options: GivenOptions, side: Side): number {
  const names = options.sequence.flatMap(({ name }) => (name === 'j' || name === String(side + 1) ? name : []));
  const [field = 1, other] = new Set(names.map((name) => countsOf(process, options)(name, INVALID_FIELD, { min: 1 })));
  if (other) throw new UsageError(`incompatible join fields ${field}, ${other}`);
  return field - 1;
}

/** Takes the rows of one side that share the current key. */
async function takeGroup(files: SortedFiles, side: Side): Promise<Row[]> {
  const group: Row[] = [];
  do {
    checkItemCount(group.push(files.rows[side]!));
    await files.advance(side);
  } while (files.rows[side]?.key === group[0]!.key);
  return group;
}

export const join = applet(
  { flags: 'iz', values: 't12javeo', long: { ...long, 'ignore-case': 'i' }, longFlags: ['header'] },
  async (process, options) => {
    const given = options.value('t');
    const separator = given === '\\0' ? '\0' : given && toBinary(given);
    if (separator && separator.length > 1) throw new UsageError(`multi-character tab ${quoted(given!)}`);
    const [keyFields, outputFields] = [SIDES.map((side) => readKeyField(process, options, side)), readOutputFields(process, options)];
    const unpaired = [...options.values('a'), ...options.values('v')];
    for (const text of unpaired) if (text !== '1' && text !== '2') throw new UsageError(`invalid field number: '${text}'`);
    const fieldsOf = (line = ''): string[] => {
      const text = separator === undefined ? line.replace(/^[ \t\n]+/, '') : line;
      return text === '' ? [] : text.split(separator === undefined ? /[ \t\n]+/ : separator || '\n');
    };
    const keyOf = (line: string, side: Side): string => fieldsOf(options.has('i') ? foldCase(line) : line)[keyFields[side]!] ?? '';
    const files = new SortedFiles(
      process,
      options,
      keyOf,
      (side, row) => `${options.operands[side]!}:${row.number}: is not sorted: ${fromBinary(row.line)}`,
    );
    for (const side of SIDES) await files.advance(side);
    const widths = options.values('o').includes('auto') ? files.rows.map((row) => fieldsOf(row?.line).length) : [];
    const filler = toBinary(options.value('e') ?? '');
    const print = (rows: readonly (Row | undefined)[]): Promise<void> => {
      const fields = rows.map((row) => fieldsOf(row?.line));
      const key = rows[0] ? fields[0]![keyFields[0]!] : fields[1]![keyFields[1]!];
      const others = fields.flatMap((all, side) =>
        Array.from({ length: widths[side] ?? all.length }, (_, at) => all[at]).toSpliced(keyFields[side]!, 1),
      );
      const cells =
        outputFields.length > 0
          ? outputFields.map(({ side, field }) => (side === undefined ? key : fields[side]![field]))
          : [key, ...others];
      return writeBinary(process.stdout, cells.map((cell) => cell || filler).join((separator ?? ' ') || '\n') + lineEndOf(options));
    };
    if (options.has('header') && files.next !== undefined) {
      await print(files.rows);
      for (const side of SIDES) await files.advance(side, false);
    }
    for (let next = files.next; next !== undefined; next = files.next) {
      if (next === 'both') {
        const [lefts, rights] = [await takeGroup(files, 0), await takeGroup(files, 1)];
        if (!options.has('v')) for (const left of lefts) for (const right of rights) await print([left, right]);
        continue;
      }
      if (unpaired.includes(String(next + 1))) await print(files.rows.with(1 - next, undefined));
      await files.advance(next);
      files.hasUnpaired ||= files.rows[1 - next] !== undefined;
    }
    return files.finish();
  },
);
