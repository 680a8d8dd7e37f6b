/** cut prints some fields or bytes of each line. As in coreutils, `-c` counts bytes too. */
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { misuse, parseCount } from './arguments.ts';
import { lineEndOf, mapLines, toBinary } from './inputs.ts';

/** Zero-based and end-exclusive, as for `slice`. */
type Range = [start: number, end: number];

function gnuRange(part: string, isFields: boolean): Range {
  const [, from, dash, to, rest] = /^(\d*)(-?)(\d*)(.*)$/s.exec(part)!;
  if (rest?.startsWith('-')) throw new MisuseError(`invalid ${isFields ? 'field' : 'byte or character'} range`);
  if (rest) throw new MisuseError(`invalid ${isFields ? 'field value' : 'byte/character position'} '${rest}'`);
  if (part === '-') throw new MisuseError('invalid range with no endpoint: -');
  const first = Number(from || (dash ? 1 : 0));
  const last = dash ? Number(to || Infinity) : first;
  if (first === 0) throw new MisuseError(`${isFields ? 'fields' : 'byte/character positions'} are numbered from 1`);
  if (last < first) throw new MisuseError('invalid decreasing range');
  return [first - 1, last];
}

function busyboxRange(process: Tool, part: string): Range {
  const [, from, dash, to] = /^([^-]*)(-?)(.*)$/s.exec(part)!;
  if (part === '') throw new UsageError('missing list of positions');
  const first = parseCount(process, from || '1', '') || 1;
  const last = dash ? parseCount(process, to || '0', '') || Infinity : first;
  if (last < first) throw new UsageError(`${last}<${first - 1}`);
  return [first - 1, last];
}

/** Returns the selected ranges in order and without overlaps. */
function readRanges(process: Tool, options: GivenOptions, list: string): Range[] {
  const given = list.split(/[, \t]/).map((part) => (process.isBusybox ? busyboxRange(process, part) : gnuRange(part, options.has('f'))));
  const ranges: Range[] = [];
  for (const range of given.sort((a, b) => a[0] - b[0])) {
    const last = ranges.at(-1);
    if (last && range[0] < last[1]) last[1] = Math.max(last[1], range[1]);
    else ranges.push(range);
  }
  if (!options.has('complement')) return ranges;
  return [0, ...ranges.map(([, end]) => end)]
    .map((start, at): Range => [start, ranges[at]?.[0] ?? Infinity])
    .filter(([start, end]) => start < end);
}

function readList(process: Tool, options: GivenOptions): string {
  const refusal = (gnu: string, busybox: string): Error => (process.isBusybox ? new UsageError(busybox) : new MisuseError(gnu));
  const [list, another] = ['f', 'c', 'b'].flatMap((name) => options.values(name));
  if (another !== undefined) throw misuse(process, 'only one list may be specified');
  if (!process.isBusybox && options.values('d').some((delimiter) => toBinary(delimiter).length > 1))
    throw new MisuseError('the delimiter must be a single character');
  const [lists, onFields] = ['a list of bytes, characters, or fields', 'only when operating on fields'];
  if (list === undefined) throw refusal(`you must specify ${lists}`, `expected ${lists}`);
  if (options.has('f')) return list;
  if (options.has('d') && !(process.isBusybox && options.has('s')))
    throw refusal(`an input delimiter may be specified ${onFields}`, `a delimiter may be specified ${onFields}`);
  const suppressing = 'suppressing non-delimited lines makes sense';
  if (options.has('s')) throw refusal(`${suppressing}\n\t${onFields}`, `${suppressing} ${onFields}`);
  return list;
}

export const cut = applet(
  {
    flags: 'snz',
    values: 'dfcb',
    long: { delimiter: 'd', fields: 'f', characters: 'c', bytes: 'b', 'only-delimited': 's', 'zero-terminated': 'z' },
    longFlags: ['complement'],
    longValues: ['output-delimiter'],
    busybox: { flags: 'sn', values: 'dfcb' },
  },
  async (process, options) => {
    const ranges = readRanges(process, options, readList(process, options));
    const [given = '\t', joint] = [options.value('d'), options.value('output-delimiter')].map((text) =>
      text === undefined ? text : toBinary(text || '\0'),
    );
    const [delimiter, end] = [given[0]!, lineEndOf(options)];
    return mapLines(process, options, (line) => {
      if (!options.has('f')) return ranges.flatMap((range) => line.slice(...range) || []).join(joint ?? '') + end;
      const fields = line.split(delimiter);
      if (fields.length === 1) return options.has('s') && !(process.isBusybox && line === '') ? '' : line + end;
      const selected = ranges.flatMap((range) => fields.slice(...range));
      // BusyBox prints one trailing delimiter if the line has too few fields for some range.
      if (process.isBusybox && ranges.some(([start]) => start >= fields.length)) selected.push('');
      return selected.join(joint ?? given) + end;
    });
  },
);
