/** diff compares files or directories. BusyBox's diff prints the unified format by default. */
import { compileGlob } from '#stdlib';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { wantsColors } from '../colors.ts';
import { formatDate } from '../date/format.ts';
import { readText } from '../input.ts';
import { openOperand } from '../operand-file.ts';
import { baseName, joinPath, resolvePath } from '../paths.ts';
import { quoteWord } from '../quote-word.ts';
import { findHunks, formatHunks, type Style } from './diff-formats.ts';

const EXIT_ERROR = 2;

function styleOf(process: Tool, options: GivenOptions): Style {
  const lengths = [...'uUcC'].flatMap((letter) => options.values(letter)).map((text) => text || '3');
  const invalid = lengths.find((text) => !/^\d+$/.test(text));
  if (invalid)
    throw process.isBusybox ? new UsageError(`invalid number '${invalid}'`) : new MisuseError(`invalid context length '${invalid}'`);
  if (options.last('u', 'U') && options.last('c', 'C')) throw new MisuseError('conflicting output style options');
  const format = options.last('c', 'C') ? 'context' : options.last('u', 'U') || process.isBusybox ? 'unified' : 'normal';
  const context = process.isBusybox ? Number(options.value('U') ?? 3) : Math.max(0, ...lengths.map(Number));
  return { format, context, hasColors: wantsColors(process, options) };
}

/** One run of diff. Its comparison methods return an exit code. */
class Comparison {
  private readonly style: Style;

  constructor(
    private readonly process: Tool,
    private readonly options: GivenOptions,
  ) {
    this.style = styleOf(process, options);
  }

  private stat(path: string): { kind: string; modifiedMs: number } | undefined {
    const { files, cwd, clock } = this.process;
    return path === '-' || path === '/dev/null' ? { kind: 'file', modifiedMs: clock.wallMs() } : files.stat(resolvePath(cwd, path));
  }

  private async print(line: string, code = 1): Promise<number> {
    await this.process.stdout.write(`${line}\n`);
    return code;
  }

  private async readSide(path: string, label: string | undefined): Promise<{ text: string; name: string; label: string }> {
    const stat = this.stat(path);
    const text = stat ? await readText(openOperand(this.process, path)) : '';
    const time = this.process.isBusybox ? '' : formatDate(stat?.modifiedMs ?? 0, '\t%F %T.%N %z');
    const name = this.process.isBusybox ? (stat || this.options.operands.includes(path) ? path : '/dev/null') : (label ?? path);
    return { text: this.options.has('strip-trailing-cr') ? text.replaceAll('\r\n', '\n') : text, name, label: label ?? name + time };
  }

  private async compareFiles(from: string, to: string, isNested: boolean): Promise<number> {
    const { process, options, style } = this;
    const [a, b] = [await this.readSide(from, options.values('L')[0]), await this.readSide(to, options.values('L')[1])];
    const names = `${a.name} and ${b.name}`;
    // A NUL byte marks a file as binary. BusyBox looks for one only up to the length of the shorter file.
    const inspected = process.isBusybox ? Math.min(a.text.length, b.text.length) : Infinity;
    if (a.text !== b.text && !options.has('a') && [a, b].some(({ text }) => text.slice(0, inspected).includes('\0')))
      return this.print(`${options.has('q') || process.isBusybox ? 'Files' : 'Binary files'} ${names} differ`);
    const hunks = findHunks(a.text, b.text, options, style.context, !process.isBusybox);
    if (hunks.length === 0) return options.has('s') ? this.print(`Files ${names} are identical`, 0) : 0;
    if (options.has('q')) return this.print(`Files ${names} differ`);
    const switches = process.argv.filter((word) => !options.operands.includes(word)).map(quoteWord);
    if (isNested && !process.isBusybox) await this.print(['diff', ...switches, a.name, b.name].join(' '));
    await process.stdout.write(formatHunks(hunks, [a, b], style));
    return 1;
  }

  private async compareEntry(from: string, to: string, name: string): Promise<number> {
    const [a, b] = [joinPath(from, name), joinPath(to, name)];
    const [left, right] = [a, b].map((path) => this.stat(path)?.kind.replace('file', 'regular file'));
    if (!(left && right) && !this.options.has('N')) return this.print(`Only in ${left ? from : to}: ${name}`);
    if (left && right && left !== right) return this.print(`File ${a} is a ${left} while file ${b} is a ${right}`);
    if ((left ?? right) !== 'directory') return this.compareFiles(a, b, true);
    return this.options.has('r') ? this.compareDirectories(a, b) : this.print(`Common subdirectories: ${a} and ${b}`, 0);
  }

  private async compareDirectories(from: string, to: string): Promise<number> {
    const { files, cwd } = this.process;
    const names = new Set([from, to].flatMap((path) => (this.stat(path) ? files.list(resolvePath(cwd, path)) : [])));
    const excluded = this.options.values('x').map((glob) => compileGlob(glob));
    let code = 0;
    for (const name of [...names].sort())
      if (!excluded.some((glob) => glob.matches(name))) code = Math.max(code, await this.compareEntry(from, to, name));
    return code;
  }

  compareOperands(from: string, to: string): Promise<number> {
    const [left, right] = [from, to].map((path) => this.stat(path)?.kind);
    const missing = [from, to].filter((path) => !this.stat(path));
    if (missing.length > (this.options.has('N') ? 1 : 0)) {
      const subjects = this.process.isBusybox ? [`can't stat '${missing[0]!}'`] : missing;
      throw new UsageError(subjects.map((subject) => `${subject}: No such file or directory`).join('\ndiff: '), EXIT_ERROR);
    }
    if (left !== 'file' && right !== 'file') return this.compareDirectories(from, to);
    if (left === 'directory') return this.compareOperands(joinPath(from, baseName(to)), to);
    return right === 'directory' ? this.compareOperands(from, joinPath(to, baseName(from))) : this.compareFiles(from, to, false);
  }
}

export const diff = applet(
  {
    flags: 'ucqsaNribwBZ',
    values: 'UCLx',
    unsupported: 'y',
    long: {
      unified: 'u',
      context: 'c',
      brief: 'q',
      'report-identical-files': 's',
      'new-file': 'N',
      recursive: 'r',
      'ignore-case': 'i',
      'ignore-all-space': 'w',
      'ignore-space-change': 'b',
      'ignore-blank-lines': 'B',
      label: 'L',
      exclude: 'x',
    },
    longFlags: ['strip-trailing-cr'],
    longOptionalValues: ['unified', 'context', 'color'],
    usageHint: "diff: Try 'diff --help' for more information.",
  },
  async (process, options) => {
    const comparison = new Comparison(process, options);
    const [from, to, extra] = options.operands;
    if (from !== undefined && to !== undefined && extra === undefined) return comparison.compareOperands(from, to);
    const message = extra === undefined ? `missing operand after '${from ?? process.argv.at(-1) ?? 'diff'}'` : `extra operand '${extra}'`;
    throw new MisuseError(process.isBusybox ? '' : message);
  },
  EXIT_ERROR,
);
