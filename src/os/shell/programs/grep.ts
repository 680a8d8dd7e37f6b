/** grep: lines that fit a pattern; -E -F -G -P -v -i -n -c -o -l -L -A -B -C -q -r -w -x -s -h -H -m -e -f. */
import { PatternError, type Pattern, type PatternOptions } from '#stdlib';
import { MemoryExhausted, type ByteReader } from '#host';
import { applet, UsageError, wholeNumber, type GivenOptions, type Tool } from '../applet.ts';
import { linesOf, readText } from '../input.ts';
import { createPace, pacedReader } from '../pace.ts';
import { openForReading } from '../io.ts';
import { failureText } from '../messages.ts';
import { joinPath, resolvePath } from '../paths.ts';
import { compileOrRefuse, regexpsFor } from '../regular-expression.ts';

interface Search {
  readonly test: Pattern;
  readonly options: GivenOptions;
  readonly before: number;
  readonly after: number;
  readonly max: number;
}

async function buildSearch(process: Tool, options: GivenOptions, sources: readonly string[]): Promise<Search> {
  const syntax: PatternOptions = {
    dialect: options.has('F') ? 'fixed' : options.has('P') ? 'pcre' : options.has('E') ? 'extended' : 'basic',
    program: 'grep',
    ignoreCase: options.has('i') || options.has('y'),
    anchor: options.has('x') ? 'whole' : options.has('w') ? 'word' : undefined,
  };
  const test = compileOrRefuse(process, await regexpsFor(process), sources, syntax, { exitCode: 2 });
  if (!process.isBusybox) for (const warning of test.warnings) await process.stderr.write(`grep: warning: ${warning}\n`);
  const context = (letter: string): number =>
    wholeNumber(options.value(letter) ?? options.value('C') ?? '0', 'invalid context length argument');
  return {
    test,
    options,
    before: context('B'),
    after: context('A'),
    max: options.has('m') ? wholeNumber(options.value('m')!, 'invalid max count') : Infinity,
  };
}

/** Searches one input; gives whether a line was selected. */
async function searchIn(process: Tool, reader: ByteReader, prefix: string, name: string, search: Search): Promise<boolean> {
  const { options, test, before, after, max } = search;
  const quiet = options.has('q') || options.has('l') || options.has('L') || options.has('c');
  const waiting: { number: number; text: string }[] = [];
  let number = 0;
  let count = 0;
  let afterLeft = 0;
  let lastPrinted = 0;
  const print = async (at: number, mark: string, text: string): Promise<void> => {
    if ((before > 0 || after > 0) && lastPrinted > 0 && at > lastPrinted + 1) await process.stdout.write('--\n');
    lastPrinted = at;
    await process.stdout.write(`${prefix ? `${prefix}${mark}` : ''}${options.has('n') ? `${at}${mark}` : ''}${text}\n`);
  };
  for await (const text of linesOf(reader)) {
    number++;
    if (count >= max || test.test(text) === options.has('v')) {
      if (!quiet && afterLeft > 0) {
        afterLeft--;
        await print(number, '-', text);
      } else if (before > 0) {
        waiting.push({ number, text });
        if (waiting.length > before) waiting.shift();
      }
      if (count >= max && afterLeft === 0) break;
      continue;
    }
    count++;
    if (options.has('q')) return true;
    if (!quiet && options.has('o')) {
      for (const { groups } of test.findAll(text)) if (groups[0]) await print(number, ':', groups[0]);
    } else if (!quiet) {
      for (const line of waiting.splice(0)) await print(line.number, '-', line.text);
      await print(number, ':', text);
      afterLeft = after;
    }
    if (options.has('l') || (count >= max && afterLeft === 0)) break;
  }
  if (options.has('c')) await process.stdout.write(`${prefix ? `${prefix}:` : ''}${count}\n`);
  if ((options.has('l') && count > 0) || (options.has('L') && count === 0)) await process.stdout.write(`${name}\n`);
  return count > 0;
}

function filesBelow(process: Tool, path: string): string[] {
  const absolute = resolvePath(process.cwd, path);
  if (process.files.stat(absolute)?.kind !== 'directory') return [path];
  return process.files.list(absolute).flatMap((name) => filesBelow(process, joinPath(path, name)));
}

async function run(process: Tool, options: GivenOptions): Promise<number> {
  const operands = [...options.operands];
  const sources = [...options.values('e')];
  for (const file of options.values('f'))
    sources.push(...(await readText(openForReading(process.files, resolvePath(process.cwd, file)))).replace(/\n$/, '').split('\n'));
  if (sources.length === 0) {
    const source = operands.shift();
    if (source === undefined) {
      await process.stderr.write("Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n");
      return 2;
    }
    sources.push(...source.split('\n'));
  }
  const search = await buildSearch(process, options, sources);
  const recursive = options.has('r') || options.has('R');
  if (operands.length === 0) operands.push(recursive ? '.' : '-');
  const names = recursive ? operands.flatMap((operand) => filesBelow(process, operand)) : operands;
  const prefixed = options.has('H') || (!options.has('h') && (names.length > 1 || recursive));
  const pace = createPace(process);
  let found = false;
  let failed = false;
  for (const name of names) {
    const label = name === '-' ? '(standard input)' : name;
    try {
      const reader =
        name === '-' ? process.stdin : pacedReader(openForReading(process.files, resolvePath(process.cwd, name), process.random), pace);
      found = (await searchIn(process, reader, prefixed ? label : '', label, search)) || found;
    } catch (error) {
      if (error instanceof MemoryExhausted) throw error;
      failed = true;
      if (error instanceof PatternError)
        throw new UsageError(`${label}: ${options.has('P') ? "exceeded PCRE's backtracking limit" : error.message}`, 2);
      if (options.has('s')) continue;
      await process.stderr.write(`grep: ${name}: ${failureText(error)}\n`);
    }
    if (found && options.has('q')) return 0;
  }
  return failed ? 2 : found ? 0 : 1;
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
  color: 'color',
  colour: 'color',
};

/** grep */
export const grep = applet(
  { flags: 'EFGPviyncoqrRwxlLshHaI', values: 'ABCefm', long: LONG, longOptionalValues: ['color', 'colour'] },
  run,
  2,
);

/** egrep: grep -E. */
export const egrep = applet(
  { flags: 'EFGPviyncoqrRwxlLshHaI', values: 'ABCefm', long: LONG, longOptionalValues: ['color', 'colour'] },
  (process, options) => run(process, { ...options, has: (name) => name === 'E' || options.has(name) }),
  2,
);
