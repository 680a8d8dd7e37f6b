/** nl numbers lines. In GNU's, the lines `\:\:\:`, `\:\:` and `\:` start a page's header, body and footer, each with its own style. */
import { applet, MisuseError, type Tool } from '../../applet.ts';
import { checkItemCount } from '../../input.ts';
import { compileOrRefuse, regexpsFor } from '../../regular-expression.ts';
import { countsOf } from './arguments.ts';
import { fromBinary, mapLines, toBinary } from './inputs.ts';

/** Returns a predicate for whether a line gets a number. With the style `a`, each run of `blankRun` empty lines gets only one. */
async function parseStyle(process: Tool, section: string, style: string, blankRun: number): Promise<(line: string) => boolean> {
  let blanks = 0;
  if (style.startsWith('a')) return (line) => (blanks = line === '' ? blanks + 1 : 0) % blankRun === 0;
  if (style.startsWith('t')) return (line) => line !== '';
  if (style.startsWith('n') || process.isBusybox) return () => false;
  if (!style.startsWith('p')) throw new MisuseError(`invalid ${section} numbering style: '${style}'`);
  const pattern = compileOrRefuse(process, await regexpsFor(process), style.slice(1), { dialect: 'basic' }, { exitCode: 1 });
  return (line) => pattern.test(fromBinary(line));
}

const long = { 'body-numbering': 'b', 'number-width': 'w', 'number-separator': 's', 'starting-line-number': 'v', 'line-increment': 'i' };

export const nl = applet(
  { values: 'bwsnvifhdl', flags: 'p', long: { ...long, 'number-format': 'n' }, busybox: { values: 'bwsvi', flags: 'p', long } },
  async (process, options) => {
    const count = countsOf(process, options);
    const width = count('w', 'invalid line number field width', { min: process.isBusybox ? 0 : 1 }) ?? 6;
    checkItemCount(width);
    const step = count('i', 'invalid line number increment', { min: -Infinity }) ?? 1;
    const first = count('v', 'invalid starting line number', { min: -Infinity }) ?? 1;
    const blankRun = count('l', 'invalid line number of blank lines', { min: 1 }) ?? 1;
    const [format, separator] = [options.value('n') ?? 'rn', toBinary(options.value('s') ?? '\t')];
    if (!['ln', 'rn', 'rz'].includes(format)) throw new MisuseError(`invalid line numbering format: '${format}'`);
    const mark = toBinary(options.value('d') ?? (process.isBusybox ? '' : '\\:')).replace(/^.$/, '$&:');
    let isNumbered = await parseStyle(process, 'body', options.value('b') ?? 't', blankRun);
    const sections = new Map([
      [mark.repeat(3), await parseStyle(process, 'header', options.value('h') ?? 'n', blankRun)],
      [mark.repeat(2), isNumbered],
      [mark, await parseStyle(process, 'footer', options.value('f') ?? 'n', blankRun)],
    ]);
    let number = first;
    return mapLines(process, options, (line) => {
      if (mark !== '' && sections.has(line)) {
        isNumbered = sections.get(line)!;
        if (!options.has('p')) number = first;
        return '\n';
      }
      if (!isNumbered(line)) return `${' '.repeat(width + separator.length)}${line}\n`;
      const text = format === 'ln' ? String(number).padEnd(width) : String(number).padStart(width, format === 'rz' ? '0' : ' ');
      number += step;
      return `${text.replace(/^(0+)-/, '-$1')}${separator}${line}\n`;
    });
  },
);
