/** fold, expand and unexpand lay text out by its columns. GNU's count a column for each byte, and BusyBox's for each character. */
import { applet, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { checkTextLength } from '../../input.ts';
import { countsOf } from './arguments.ts';
import { mapLines } from './inputs.ts';

const TAB_WIDTH = 8;

function columnAfter({ isBusybox }: Tool, column: number, byte: string): number {
  if (byte === '\b') return Math.max(0, column - 1);
  return isBusybox && byte >= '\x80' && byte < '\xc0' ? column : column + 1;
}

const FOLD = { flags: 'sb', values: 'w', numberLetter: 'w' };

export const fold = applet({ ...FOLD, long: { width: 'w', spaces: 's', bytes: 'b' }, busybox: FOLD }, (process, options) => {
  const width = countsOf(process, options)('w', 'invalid number of columns', { min: 1 }) ?? 80;
  const advance = (column: number, byte: string): number => {
    if (options.has('b')) return column + 1;
    return byte === '\r' ? 0 : byte === '\t' ? column + TAB_WIDTH - (column % TAB_WIDTH) : columnAfter(process, column, byte);
  };
  /** Returns where the row that starts here ends. It has at least one byte. */
  const rowEnd = (line: string, start: number): number => {
    let afterBlank: number | undefined;
    for (let at = start, column = 0; at < line.length; at++) {
      column = advance(column, line[at]!);
      if (column > width && at > start) return afterBlank ?? at;
      if ((line[at] === ' ' || line[at] === '\t') && options.has('s')) afterBlank = at + 1;
    }
    return line.length;
  };
  return mapLines(process, options, (line, end) => {
    const rows: string[] = [];
    for (let start = 0; start < line.length; start += rows.at(-1)!.length) rows.push(line.slice(start, rowEnd(line, start)));
    return rows.join('\n') + end;
  });
});

/** Reads `-t`, and returns a function that finds the next tab stop after a column. It returns undefined past the end of a list of stops. */
function readTabStops(process: Tool, options: GivenOptions): (column: number) => number | undefined {
  if (process.isBusybox) countsOf(process, options)('t', '', { min: 1 });
  const list = options.values('t').join(',');
  const invalid = /[^\d, ].*/s.exec(list);
  if (invalid) throw new UsageError(`tab size contains invalid character(s): '${invalid[0]}'`);
  const stops = list.match(/\d+/g)?.map(Number) ?? [TAB_WIDTH];
  if (stops.includes(0)) throw new UsageError('tab size cannot be 0');
  if (stops.some((stop, at) => stop <= (stops[at - 1] ?? 0))) throw new UsageError('tab sizes must be ascending');
  return (column) => (stops.length > 1 ? stops.find((stop) => stop > column) : column + stops[0]! - (column % stops[0]!));
}

/** Replaces each run of blanks, or only a line's indentation. `convert` gets the columns before the run and after each of its blanks. */
function convertBlanks(
  process: Tool,
  options: GivenOptions,
  isEverywhere: boolean,
  convert: (run: string, columns: number[], isStop: (column: number) => boolean) => string,
): Promise<number> {
  const nextStop = readTabStops(process, options);
  let [column, isIndentation] = [0, true];
  return mapLines(process, options, (line, end) => {
    const text = line.replace(/([ \t]+)|[^ \t]+/g, (run, blanks: string | undefined, at: number) => {
      const columns = [column];
      for (const byte of run) {
        column = byte === '\t' ? (nextStop(column) ?? column + 1) : columnAfter(process, column, byte);
        if (blanks) columns.push(column);
      }
      checkTextLength(column);
      // BusyBox's unexpand treats a line's first run of blanks as indentation, even if a word precedes it.
      isIndentation &&= blanks !== undefined || (process.isBusybox === true && process.name === 'unexpand' && at === 0);
      return blanks && (isEverywhere || isIndentation) ? convert(run, columns, (stop) => nextStop(stop - 1) === stop) : run;
    });
    // Reset the column after each line. In GNU's tools, an unterminated last line continues in the next file.
    if (end !== '' || process.isBusybox) [column, isIndentation] = [0, true];
    return text + end;
  });
}

export const expand = applet({ flags: 'i', values: 't', long: { tabs: 't', initial: 'i' } }, (process, options) =>
  convertBlanks(process, options, !options.has('i'), (_, columns) => ' '.repeat(columns.at(-1)! - columns[0]!)),
);

const UNEXPAND = { flags: 'a', values: 't', long: { all: 'a', tabs: 't', 'first-only': 'f' } };

export const unexpand = applet({ ...UNEXPAND, busybox: { ...UNEXPAND, flags: 'af' } }, (process, options) =>
  convertBlanks(process, options, (options.has('a') || options.has('t')) && !options.has('f'), (run, [start, ...columns], isStop) => {
    if (run === ' ' && start !== 0 && !process.isBusybox) return run;
    return '\t'.repeat(columns.filter(isStop).length) + run.slice(columns.findLastIndex(isStop) + 1);
  }),
);
