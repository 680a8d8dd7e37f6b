/** shuf prints its input lines, its arguments or a range of numbers in random order. */
import { applet, UsageError, type Tool } from '../../applet.ts';
import { checkItemCount } from '../../input.ts';
import { checkOperands, countsOf, misuse } from './arguments.ts';
import { lineEndOf, openInput, openOutput, readBinaryLines, splitAtNewlines, toBinary, writeBinary } from './inputs.ts';

/** The number of items that `-r` writes at a time, so that an endless run can be interrupted. */
const BATCH = 1_000;

/** The items to choose from. A range isn't written out, so `shuf -i 1-1000000000 -n 1` is quick. */
interface Items {
  readonly length: number;
  at(index: number): string | undefined;
}

function rangeItems({ isBusybox }: Tool, range: string): Items {
  const [from = NaN, to = NaN] = (/^(\d+)-(\d+)$/.exec(range) ?? []).slice(1).map(Number);
  if (!Number.isSafeInteger(to) || from > to + (isBusybox ? 0 : 1))
    throw new UsageError(`${isBusybox ? 'bad range' : 'invalid input range:'} '${range}'`);
  return { length: to - from + 1, at: (index) => String(from + index) };
}

async function readItems(process: Tool, name: string, end: string): Promise<string[]> {
  const lines = await readBinaryLines(openInput(process, name), end);
  return process.isBusybox ? splitAtNewlines(lines) : lines;
}

const randomBelow = ({ random }: Tool, end: number): number => Math.floor(random.next() * end);

/** Picks `count` different items with a Fisher-Yates shuffle that remembers only the places it has swapped. */
function pickDistinct(process: Tool, items: Items, count: number): string[] {
  checkItemCount(count);
  const swapped = new Map<number, number>();
  return Array.from({ length: count }, (_, at) => {
    const other = at + randomBelow(process, items.length - at);
    const picked = swapped.get(other) ?? other;
    swapped.set(other, swapped.get(at) ?? at);
    return items.at(picked)!;
  });
}

export const shuf = applet(
  {
    flags: 'erz',
    values: 'nio',
    long: { echo: 'e', 'head-count': 'n', 'input-range': 'i', repeat: 'r', output: 'o', 'zero-terminated': 'z' },
    busybox: { flags: 'ez', values: 'nio' },
  },
  async (process, options) => {
    const count = countsOf(process, options)('n', 'invalid line count') ?? Infinity;
    const end = lineEndOf(options);
    if (!process.isBusybox) for (const range of options.values('i')) rangeItems(process, range);
    if (options.has('e') && options.has('i')) throw misuse(process, 'cannot combine -e and -i options');
    if (!options.has('e')) checkOperands(process, options, 0, options.has('i') ? 0 : 1);
    let items: Items = options.has('i') ? rangeItems(process, options.value('i')!) : options.operands.map(toBinary);
    if (!options.last('i', 'e') && count > 0) items = await readItems(process, options.operands[0] ?? '-', end);
    if (options.has('r') && count > 0 && items.length === 0) throw new UsageError('no lines to repeat');
    const picked = options.has('r') ? undefined : pickDistinct(process, items, Math.min(count, items.length));
    const output = openOutput(process, options.value('o'));
    const write = (chosen: readonly string[]): Promise<void> => writeBinary(output, chosen.map((item) => item + end).join(''));
    if (picked) await write(picked);
    else
      for (let left = count; left > 0; left -= BATCH)
        await write(Array.from({ length: Math.min(left, BATCH) }, () => items.at(randomBelow(process, items.length))!));
    return 0;
  },
);
