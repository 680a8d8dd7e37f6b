/** split cuts a file into parts named PREFIXaa, PREFIXab and so on. */
import { applet, MisuseError, UsageError } from '../../applet.ts';
import { checkItemCount, memoryLimitedInput, readBytes } from '../../input.ts';
import { resolvePath } from '../../paths.ts';
import { checkOperands, countsOf } from './arguments.ts';
import { afterLines } from './head-tail.ts';
import { openInput } from './inputs.ts';

/**
 * Returns the suffix of the part with this index. With `canGrow`, suffixes get longer instead of running out, in a way that keeps them
 * sorted: `yz` is followed by `zaaa`.
 */
function suffixOf(index: number, alphabet: string, length: number, canGrow: boolean): string {
  const base = alphabet.length;
  const capacity = (canGrow ? base - 1 : base) * base ** (length - 1);
  if (index < capacity) return Array.from(index.toString(base).padStart(length, '0'), (digit) => alphabet[parseInt(digit, base)]).join('');
  if (!canGrow) throw new UsageError('output file suffixes exhausted');
  return alphabet.at(-1)! + suffixOf(index - capacity, alphabet, length + 1, true);
}

export const split = applet(
  {
    flags: 'd',
    values: 'lba',
    unsupported: 'nC',
    numberLetter: 'l',
    long: { lines: 'l', bytes: 'b', 'suffix-length': 'a', 'numeric-suffixes': 'd' },
    longValues: ['additional-suffix'],
    longOptionalValues: ['numeric-suffixes'],
  },
  async (process, options) => {
    const count = countsOf(process, options);
    const size = count('b', 'invalid number of bytes', { min: 1, hasUnits: true });
    const lines = count('l', 'invalid number of lines', { min: 1 }) ?? 1000;
    const length = count('a', 'invalid suffix length') ?? 0;
    checkItemCount(length);
    if (options.values('b').length + options.values('l').length > 1) throw new MisuseError('cannot split in more than one way');
    checkOperands(process, options, 0, 2);
    const first = options.value('d') ?? '';
    if (/\D/.test(first)) throw new MisuseError(`'${first}': invalid start value for numerical suffix`);
    const [input = '-', prefix = 'x'] = options.operands;
    const alphabet = options.has('d') ? '0123456789' : 'abcdefghijklmnopqrstuvwxyz';
    let rest = await readBytes(memoryLimitedInput(openInput(process, input)));
    for (let index = Number(first); rest.length > 0; index++) {
      const name = prefix + suffixOf(index, alphabet, length || 2, !length && !first) + (options.value('additional-suffix') ?? '');
      const path = resolvePath(process.cwd, name);
      if (path === resolvePath(process.cwd, input)) throw new UsageError(`'${name}' would overwrite input; aborting`);
      const end = size ?? afterLines(rest, lines).end;
      process.files.write(path, rest.slice(0, end));
      rest = rest.subarray(end);
      await process.yield();
    }
    return 0;
  },
);
