/** jq: filters JSON; -r -j -c -n -s -e -S -a --arg --argjson --args --tab --indent, colours left out. */
import { BrokenPipeError, readAll, type Process, type Program } from '#host';
import { demandItems, ITEMS_MAX, lineBlocks } from '../input.ts';
import { openForReading } from '../io.ts';
import { builtins } from '../jq/builtins.ts';
import { baseScope, results, STEPS_MAX } from '../jq/evaluate.ts';
import { usesRegexps } from '../jq/regular.ts';
import { readValues, streamValues } from '../jq/json-input.ts';
import { JqSyntaxError, parseFilter, type Filter } from '../jq/syntax.ts';
import { bounded, isTrue, JqError, sortedKeys } from '../jq/values.ts';
import { failureText } from '../messages.ts';
import { createPace, pacedReader, unitsOf } from '../pace.ts';
import { resolvePath } from '../paths.ts';
import { regexpsFor } from '../regular-expression.ts';

interface Options {
  readonly letters: ReadonlySet<string>;
  readonly variables: ReadonlyMap<string, unknown>;
  readonly indent: string | number;
  readonly filter: string;
  readonly files: readonly string[];
}

class UsageFailure extends Error {}

const LONG: Readonly<Record<string, string>> = {
  'raw-output': 'r',
  'join-output': 'j',
  'compact-output': 'c',
  'null-input': 'n',
  slurp: 's',
  'exit-status': 'e',
  'sort-keys': 'S',
  'raw-input': 'R',
  'monochrome-output': 'M',
  'color-output': 'C',
  tab: 't',
  // Every result is written at once anyway.
  unbuffered: 'u',
};

function readOptions(process: Process): Options {
  const letters = new Set<string>();
  const variables = new Map<string, unknown>([
    ['ENV', { ...process.env }],
    ['__now', process.clock.wallMs() / 1000],
  ]);
  const operands: string[] = [];
  const positional: unknown[] = [];
  const named: Record<string, unknown> = {};
  let indent: string | number = 2;
  let rest: 'files' | 'args' | 'jsonargs' = 'files';
  const words = [...process.argv];
  const next = (): string => {
    const word = words.shift();
    if (word === undefined) throw new UsageFailure('--arg takes two parameters (e.g. --arg varname value)');
    return word;
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--arg' || word === '--argjson' || word === '--slurpfile' || word === '--rawfile') {
      const name = next();
      const text = next();
      const read = (): string => process.files.readText(resolvePath(process.cwd, text));
      const value: unknown =
        word === '--arg' ? text : word === '--argjson' ? JSON.parse(text) : word === '--rawfile' ? read() : readValues(read());
      variables.set(name, value);
      named[name] = value;
    } else if (word === '--args' || word === '--jsonargs') rest = word === '--args' ? 'args' : 'jsonargs';
    else if (word === '--indent') indent = Number(next());
    else if (word.startsWith('--')) {
      const letter = LONG[word.slice(2)];
      if (!letter)
        throw new UsageFailure(
          `Unknown arguments\nUse jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://jqlang.github.io/jq`,
        );
      letters.add(letter);
    } else if (/^-[a-zA-Z]+$/.test(word)) for (const letter of word.slice(1)) letters.add(letter);
    else if (operands.length > 0 && rest !== 'files') positional.push(rest === 'args' ? word : JSON.parse(word));
    else operands.push(word);
  }
  variables.set('__prog_args', positional);
  variables.set('ARGS', { positional, named });
  const [filter = '.', ...files] = operands;
  if (letters.has('t')) indent = '\t';
  return { letters, variables, indent: letters.has('c') ? 0 : indent, filter, files };
}

/** Yields the inputs in batches. Standard input is streamed, so that jq can follow a watch, unless the filter needs all of it. */
async function* inputBatches(process: Process, { letters, files, filter }: Options): AsyncGenerator<readonly unknown[]> {
  const [isRaw, isSlurped, readsInputs] = [letters.has('R'), letters.has('s'), /\binputs?\b/.test(filter)];
  if (letters.has('n') && !readsInputs) return yield [];
  if (files.length === 0 && !isSlurped && !readsInputs) {
    const reader = pacedReader(process.stdin, createPace(process));
    return yield* isRaw ? lineBlocks(reader) : streamValues(reader);
  }
  const texts = files.length === 0 ? [await readAll(process.stdin)] : [];
  for (const name of files) texts.push(await readAll(openForReading(process.files, resolvePath(process.cwd, name))));
  const text = texts.join(isRaw ? '' : '\n');
  if (isRaw && isSlurped) return yield [text];
  const values = isRaw && text !== '' ? text.replace(/\n$/, '').split('\n', ITEMS_MAX + 1) : readValues(text);
  demandItems(values.length);
  yield isSlurped ? [values] : values;
}

function printed(value: unknown, { letters, indent }: Options): string {
  if (typeof value === 'string' && (letters.has('r') || letters.has('j'))) return letters.has('j') ? value : `${value}\n`;
  bounded(value);
  const text = JSON.stringify(letters.has('S') ? sortedKeys(value) : (value ?? null), null, indent);
  return letters.has('j') ? text : `${text}\n`;
}

async function runFilter(process: Process, filter: Filter, options: Options): Promise<number> {
  let waiting: unknown[] = [];
  const regexps = usesRegexps(options.filter) ? await regexpsFor(process) : undefined;
  const inputs = {
    next() {
      if (waiting.length === 0) throw new JqError('No more inputs');
      return waiting.pop();
    },
    get isEmpty() {
      return waiting.length === 0;
    },
  };
  const scope = baseScope(builtins, options.variables, inputs, { regexps });
  const pace = createPace(process);
  /** Pays for the steps since the last result or input, and allows as many again. */
  const pay = (units: number): Promise<void> | undefined => {
    const steps = STEPS_MAX - scope.meter.left;
    scope.meter.left = STEPS_MAX;
    return pace.spend(units + unitsOf(steps * 16));
  };
  let status = 0;
  let last: unknown;
  let any = false;
  const run = async (input: unknown): Promise<void> => {
    try {
      for (const value of results(filter, input, scope)) {
        last = value;
        any = true;
        await process.stdout.write(printed(value, options));
        await pay(8);
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      await process.stderr.write(`jq: error (at <stdin>:0): ${error.message}\n`);
      status = 5;
    }
    await pay(1);
  };
  for await (const batch of inputBatches(process, options)) {
    waiting = batch.toReversed();
    if (options.letters.has('n')) await run(null);
    else while (waiting.length > 0) await run(waiting.pop());
  }
  if (status !== 0 || !options.letters.has('e')) return status;
  return any ? (isTrue(last) ? 0 : 1) : 4;
}

/** jq */
export const jq: Program = async (process) => {
  try {
    const options = readOptions(process);
    const filter = parseFilter(options.filter);
    return await runFilter(process, filter, options);
  } catch (error) {
    if (error instanceof BrokenPipeError) throw error;
    if (error instanceof JqSyntaxError) {
      await process.stderr.write(
        `jq: error: ${error.message} at <top-level>, line 1:\n${process.argv.find((word) => !word.startsWith('-')) ?? ''}\njq: 1 compile error\n`,
      );
      return 3;
    }
    if (error instanceof UsageFailure || error instanceof SyntaxError) {
      await process.stderr.write(`jq: ${error.message}\n`);
      return 2;
    }
    const message = error instanceof JqError ? error.message : `error: Could not open file: ${failureText(error)}`;
    await process.stderr.write(`jq: ${message.startsWith('parse error') ? `${message.slice(0, 11)}:${message.slice(12)}` : message}\n`);
    return 2;
  }
};
