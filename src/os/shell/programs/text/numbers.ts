/** seq and factor. */
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkItemCount, linesOf } from '../../input.ts';
import { createPace } from '../../pace.ts';
import { formatWithoutEscapes } from '../../printf.ts';
import { checkOperands, misuse, quoted } from './arguments.ts';
import { warn } from './inputs.ts';

const LINES_PER_WRITE = 1_000;
/** The most decimals that `toFixed` supports. */
const DECIMALS_MAX = 100;

function decimalsOf(text: string): number {
  const [, fraction = '', exponent = 0] = /^[-+]?\d*\.?(\d*)(?:e([-+]?\d+))?$/i.exec(text) ?? [];
  return Math.min(DECIMALS_MAX, Math.max(0, fraction.length - Number(exponent)));
}

function checkFormat(format: string): void {
  const [first, second] = [...format.matchAll(/%%|%[-+#0 ']*\d*(?:\.\d*)?L?(.?)/gs)].filter(([directive]) => directive !== '%%');
  const refusal = (problem: string): Error => new UsageError(`format ${quoted(format)} ${problem}`);
  if (!first) throw refusal('has no % directive');
  if (!/[efg]/i.test(first[1]!)) throw refusal(first[1] ? `has unknown %${first[1]} directive` : 'ends in %');
  if (second) throw refusal('has too many % directives');
}

/**
 * Returns seq's number formatter. The number of decimals comes from the first number and the step. With `-w`, numbers are zero-padded to
 * the operands' width.
 */
function formatterOf({ isBusybox }: Tool, options: GivenOptions): (value: number) => string {
  const [given, format] = [options.operands, options.value('f')];
  if (format !== undefined && options.has('w'))
    throw new MisuseError('format string may not be specified when printing equal width strings');
  if (format !== undefined) return (value) => formatWithoutEscapes(format, [String(value)]);
  const decimals = Math.max(0, ...given.slice(0, -1).map(decimalsOf));
  const bounds = isBusybox ? given : [given[0]!, given.at(-1)!].map((text) => (/e/i.test(text) ? String(Number(text)) : text));
  const width = options.has('w') ? Math.max(...bounds.map((text) => text.replace(/^\+|\..*/g, '').length)) + (decimals && decimals + 1) : 0;
  checkItemCount(width * LINES_PER_WRITE);
  return (value) => (value < 0 ? `-${(-value).toFixed(decimals).padStart(width - 1, '0')}` : value.toFixed(decimals).padStart(width, '0'));
}

const SEQ = { flags: 'w', values: 's', stopAtOperand: true, isNegativeOperand: true };

/** The operands are LAST, FIRST LAST or FIRST STEP LAST. */
export const seq = applet(
  { ...SEQ, values: 'sf', long: { separator: 's', 'equal-width': 'w', format: 'f' }, busybox: SEQ },
  async (process, options) => {
    checkOperands(process, options, 1, 3);
    if (options.has('f')) checkFormat(options.value('f')!);
    const show = formatterOf(process, options);
    const numbers = options.operands.map((text) => {
      const value = text.trim() === '' ? NaN : Number(text.replace(/inf(inity)?/i, 'Infinity'));
      if (Number.isNaN(value)) throw misuse(process, `invalid floating point argument: ${quoted(text)}`);
      return value;
    });
    const last = numbers.pop()!;
    const [first = 1, step = 1] = numbers;
    if (step === 0) throw new MisuseError(`invalid Zero increment value: '${options.operands[1]!}'`);
    const separator = options.value('s') ?? '\n';
    const count = Math.floor((last - first) / step + 1e-9);
    const pace = createPace(process);
    for (let from = 0; from <= count; from += LINES_PER_WRITE) {
      let text = '';
      for (let at = from; at <= count && at < from + LINES_PER_WRITE; at++)
        text += show(first + at * step) + (at < count ? separator : '\n');
      await process.stdout.write(text);
      await pace.spend(LINES_PER_WRITE / 10);
    }
    return 0;
  },
);

function primesOf(number: number): number[] {
  const primes: number[] = [];
  let rest = number;
  for (let prime = 2; prime * prime <= rest; prime++) for (; rest % prime === 0; rest /= prime) primes.push(prime);
  return rest > 1 ? [...primes, rest] : primes;
}

/** Without operands, factor reads its numbers from standard input. */
export const factor = applet({}, async (process, { operands }) => {
  let status = 0;
  const print = async (word: string): Promise<void> => {
    if (/^\+?\d{1,15}$/.test(word)) return process.stdout.write(`${[`${Number(word)}:`, ...primesOf(Number(word))].join(' ')}\n`);
    if (process.isBusybox) throw new MisuseError('');
    status = 1;
    return warn(process, `${quoted(word)} is ${/^\d+$/.test(word) ? 'too large' : 'not a valid positive integer'}`);
  };
  for (const operand of operands) await print(operand);
  if (operands.length === 0)
    for await (const line of linesOf(process.stdin)) for (const word of line.match(/\S+/g) ?? []) await print(word);
  return status;
});
