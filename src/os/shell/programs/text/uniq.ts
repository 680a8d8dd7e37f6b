/** uniq drops or counts lines that repeat the line before them. */
import { applet, MisuseError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkOperands, countsOf } from './arguments.ts';
import { binaryBlocks, lineEndOf, openInput, openOutput, splitAtNewlines, writeBinary } from './inputs.ts';
import { foldCase } from './orderings.ts';

/** Returns a function that extracts the part of a line to compare, according to -f, -s, -w and -i. */
function readKey(process: Tool, options: GivenOptions): (line: string) => string {
  const count = countsOf(process, options);
  const fields = count('f', '%s: invalid number of fields to skip');
  const skipped = count('s', '%s: invalid number of bytes to skip') ?? 0;
  const length = count('w', '%s: invalid number of bytes to compare') ?? Infinity;
  return (line) => {
    const rest = fields
      ? line
          .match(/[ \t\n]*[^ \t\n]*/g)!
          .slice(fields)
          .join('')
      : line;
    const key = rest.slice(skipped, skipped + length);
    return options.has('i') ? foldCase(key) : key;
  };
}

const long = {
  count: 'c',
  repeated: 'd',
  unique: 'u',
  'ignore-case': 'i',
  'skip-fields': 'f',
  'skip-chars': 's',
  'check-chars': 'w',
  'zero-terminated': 'z',
};

export const uniq = applet(
  { flags: 'cdDuiz', values: 'fsw', long, busybox: { flags: 'cduiz', values: 'fsw' } },
  async (process, options) => {
    const [keyOf, end] = [readKey(process, options), lineEndOf(options)];
    checkOperands(process, options, 0, 2);
    if (options.has('c') && options.has('D')) throw new MisuseError('printing all duplicated lines and repeat counts is meaningless');
    const [input = '-', output] = options.operands;
    const reader = openInput(process, input);
    const writer = openOutput(process, output === '-' ? undefined : output);
    // Unless an option needs the whole group of duplicates, print each line at once, so that `kubectl get -w | uniq` isn't delayed.
    const isImmediate = !options.last('c', 'd', 'D', 'u');
    let group: { line: string; readonly key: string; count: number } | undefined;
    const finish = (): string => {
      if (!group || isImmediate || (group.count > 1 ? options.has('u') : options.has('d') || options.has('D'))) return '';
      return (options.has('c') ? `${String(group.count).padStart(7)} ` : '') + group.line + end;
    };
    const add = (line: string): string => {
      const key = keyOf(line);
      if (group?.key !== key) {
        const text = isImmediate ? line + end : finish();
        group = { line, key, count: 1 };
        return text;
      }
      group.count++;
      if (!options.has('D')) return '';
      const previous = group.line;
      group.line = line;
      return previous + end;
    };
    for await (const [lines] of binaryBlocks(reader, end))
      await writeBinary(writer, (process.isBusybox ? splitAtNewlines(lines) : lines).map(add).join(''));
    await writeBinary(writer, finish());
    return 0;
  },
);
