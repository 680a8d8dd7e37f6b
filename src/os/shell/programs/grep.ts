/** grep's command line, and its walk through directories. */
import { emptyReader, FileError } from '#host';
import { compileGlob, PatternError, type Pattern, type PatternOptions } from '#stdlib';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { wantsColors } from '../colors.ts';
import { readText } from '../input.ts';
import { tryStat } from '../io.ts';
import { failureText } from '../messages.ts';
import { openOperand, requireFile, tryFile } from '../operand-file.ts';
import type { OptionSpec } from '../options.ts';
import { createPace } from '../pace.ts';
import { baseName, canonicalPath, joinPath, resolvePath } from '../paths.ts';
import { compileOrRefuse, regexpsFor } from '../regular-expression.ts';
import { GrepSearch, type SearchSettings } from './grep-search.ts';

const EXIT_ERROR = 2;

async function patternOf(process: Tool, options: GivenOptions, given: readonly string[]): Promise<Pattern> {
  if (!process.isBusybox && [...'EFGP'].filter((letter) => options.has(letter)).length > 1)
    throw new UsageError('conflicting matchers specified', EXIT_ERROR);
  const texts = [...given];
  for (const file of options.values('f')) {
    const text = await readText(requireFile(() => openOperand(process, file), file, EXIT_ERROR));
    if (text !== '') texts.push(text.replace(/\n$/, ''));
  }
  const syntax: PatternOptions = {
    dialect: options.has('F') ? 'fixed' : options.has('P') ? 'pcre' : options.has('E') ? 'extended' : 'basic',
    program: 'grep',
    ignoreCase: options.has('i') || options.has('y'),
    anchor: options.has('x') ? 'whole' : options.has('w') ? 'word' : undefined,
  };
  const sources = texts.flatMap((text) => text.split('\n'));
  const pattern = compileOrRefuse(process, await regexpsFor(process), sources, syntax, { exitCode: EXIT_ERROR });
  if (!process.isBusybox) for (const warning of pattern.warnings) await process.stderr.write(`grep: warning: ${warning}\n`);
  return pattern;
}

function settingsOf(process: Tool, options: GivenOptions): Omit<SearchSettings, 'pattern'> {
  const { isBusybox } = process;
  const numberOf = (letter: string): number | undefined => {
    const text = options.value(letter);
    if (text === undefined || (letter === 'm' && /^-\d+$/.test(text))) return undefined;
    if (/^\+?\d+$/.test(text)) return Number(text);
    const message = letter === 'm' ? 'invalid max count' : `${text}: invalid context length argument`;
    throw new UsageError(isBusybox ? `invalid number '${text}'` : message, EXIT_ERROR);
  };
  const context = numberOf('C') ?? 0;
  const [before, after] = [numberOf('B') ?? context, numberOf('A') ?? context];
  const hasGroups = isBusybox ? before + after > 0 : options.last('A', 'B', 'C') && !options.has('no-group-separator');
  const binary = options.last('a', 'I', 'binary-files');
  const binaryFiles = isBusybox || binary?.name === 'a' ? 'text' : binary?.name === 'I' ? 'without-match' : (binary?.value ?? 'binary');
  if (!['binary', 'text', 'without-match'].includes(binaryFiles)) throw new UsageError('unknown binary-files type', EXIT_ERROR);
  const groupSeparator = hasGroups ? (options.value('group-separator') ?? '--') : undefined;
  return { before, after, max: numberOf('m') ?? Infinity, groupSeparator, hasColors: wantsColors(process, options), binaryFiles };
}

/**
 * Whether --include and --exclude skip a path. The last matching option decides. If none matches, a file is skipped only if an --include
 * comes before any --exclude.
 */
function isExcluded(options: GivenOptions, path: string, isDirectory: boolean): boolean {
  const matches = (glob: string): boolean => compileGlob(glob.replace(/\/$/, '')).matches(baseName(path));
  if (isDirectory) return options.values('exclude-dir').some(matches);
  if (!options.has('include') && !options.has('exclude')) return false;
  const rules = options.sequence.filter(({ name }) => name === 'include' || name === 'exclude');
  const rule = rules.findLast(({ value }) => matches(value));
  return rule ? rule.name === 'exclude' : rules[0]!.name === 'include';
}

/** Yields the files to search. Without an operand, -r searches the current directory and prints no `./`. */
function* filesOf(
  process: Tool,
  options: GivenOptions,
  path: string | undefined,
  ancestors: readonly (string | undefined)[] = [],
): Generator<{ name: string; error?: FileError }> {
  const { files, cwd } = process;
  const name = path ?? '.';
  const absolute = resolvePath(cwd, name);
  const isDirectory = tryStat(files, absolute)?.kind === 'directory';
  const isLink = ancestors.length > 0 && tryStat(files, absolute, { follow: false })?.kind === 'symlink';
  if (isLink && !options.has('R') && (isDirectory || !process.isBusybox)) return;
  if (path !== undefined && isExcluded(options, path, isDirectory) && tryStat(files, absolute)) return;
  if (!isDirectory || !options.last('r', 'R')) return yield { name };
  const real = canonicalPath(files, absolute);
  const entries = ancestors.includes(real) ? new FileError('ELOOP', absolute) : tryFile(() => files.list(absolute));
  if (entries instanceof FileError) return yield { name, error: entries };
  for (const entry of entries) yield* filesOf(process, options, path === undefined ? entry : joinPath(path, entry), [...ancestors, real]);
}

async function run(process: Tool, options: GivenOptions): Promise<number> {
  const operands = [...options.operands];
  const settings = settingsOf(process, options);
  const given = options.last('e', 'f') ? options.values('e') : operands.splice(0, 1);
  if (given.length === 0 && !options.has('f')) throw new MisuseError('', EXIT_ERROR);
  const search = new GrepSearch(process, options, { ...settings, pattern: await patternOf(process, options, given) });
  const naming = options.last('H', 'h')?.name;
  const pace = createPace(process);
  let [isFound, hasFailed] = [false, false];
  for (const operand of operands.length > 0 ? operands : [options.last('r', 'R') ? undefined : '-'])
    for (const { name, error } of filesOf(process, options, operand)) {
      await pace.spend();
      let reader = error ?? tryFile(() => openOperand(process, name));
      if (reader instanceof FileError) {
        const isReported = reader.code !== 'EISDIR' || !process.isBusybox;
        hasFailed ||= isReported;
        if (isReported && !options.has('s')) await process.stderr.write(`grep: ${name}: ${failureText(reader)}\n`);
        if (reader.code !== 'EISDIR') continue;
        reader = emptyReader;
      }
      const label = name === '-' ? (options.value('label') ?? '(standard input)') : name;
      try {
        if (await search.search(reader, label, naming ? naming === 'H' : operands.length > 1 || name !== operand)) isFound = true;
      } catch (failure) {
        if (!(failure instanceof PatternError)) throw failure;
        throw new UsageError(`${label}: ${options.has('P') ? "exceeded PCRE's backtracking limit" : failure.message}`, EXIT_ERROR);
      }
      if (isFound && options.has('q')) return 0;
    }
  return hasFailed ? EXIT_ERROR : Number(!isFound);
}

const LONG = {
  'extended-regexp': 'E',
  'fixed-strings': 'F',
  'ignore-case': 'i',
  'invert-match': 'v',
  'line-number': 'n',
  count: 'c',
  'only-matching': 'o',
  quiet: 'q',
  silent: 'q',
  recursive: 'r',
  'word-regexp': 'w',
  'line-regexp': 'x',
  'files-with-matches': 'l',
  'no-messages': 's',
  regexp: 'e',
  file: 'f',
  'after-context': 'A',
  'before-context': 'B',
  context: 'C',
  'max-count': 'm',
  'basic-regexp': 'G',
  'perl-regexp': 'P',
  'files-without-match': 'L',
  'with-filename': 'H',
  'no-filename': 'h',
  'byte-offset': 'b',
  text: 'a',
  null: 'Z',
  'null-data': 'z',
  colour: 'color',
};

const OPTIONS: OptionSpec = {
  flags: 'EFGPviyncoqrRwxlLshHaIbzZ',
  values: 'ABCefm',
  numberLetter: 'C',
  long: LONG,
  // --line-buffered is accepted and has no effect, because output is never buffered.
  longFlags: ['line-buffered', 'no-group-separator'],
  longValues: ['include', 'exclude', 'exclude-dir', 'label', 'group-separator', 'binary-files'],
  longOptionalValues: ['color', 'colour'],
  usageHint: "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.",
  busyboxExitCode: EXIT_ERROR,
};

export const grep = applet(OPTIONS, run, EXIT_ERROR);

export const egrep = applet(
  OPTIONS,
  (process, options) => run(process, { ...options, has: (name) => name === 'E' || options.has(name) }),
  EXIT_ERROR,
);
