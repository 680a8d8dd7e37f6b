/**
 * jq queries and transforms JSON. This file has its command line, input and output, and prints colors only with -C. For the filter
 * language, start with ../jq/syntax.ts and ../jq/evaluate.ts.
 */
import { BrokenPipeError, INPUT_LENGTH_MAX, type Process, type Program } from '#host';
import { checkItemCount, checkTextLength, ITEMS_MAX, lineBlocks, readBytes } from '../input.ts';
import { builtins } from '../jq/builtins.ts';
import { baseScope, results, STEPS_MAX } from '../jq/evaluate.ts';
import { usesRegexps } from '../jq/regex-functions.ts';
import { countLineBreaks, readValues, scanValues, streamValues, type InputValue } from '../jq/json-input.ts';
import { JqSyntaxError, parseFilter, type Filter } from '../jq/syntax.ts';
import { bounded, isTrue, JqError, sortedKeys, textOf } from '../jq/values.ts';
import { failureText } from '../messages.ts';
import { openOperand } from '../operand-file.ts';
import { createPace, FILTER_BUSY_AFTER_TURNS, pacedReader, unitsOf } from '../pace.ts';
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
  'ascii-output': 'a',
  'from-file': 'f',
  'raw-output0': '0',
  help: 'h',
  version: 'V',
  tab: 't',
  // --unbuffered is accepted and has no effect, because output is never buffered.
  unbuffered: 'u',
};

const LETTERS = /^-[rjcnseSRMCafhV]+$/;
const HELP = `Usage:\tjq [options] <jq filter> [file...]

Options:
${Object.entries(LONG)
  .map(([name, letter]) => `  ${LETTERS.test(`-${letter}`) ? `-${letter}, ` : ''}--${name}\n`)
  .join('')}  --indent N
  --arg NAME TEXT, --argjson NAME JSON
  --rawfile NAME FILE, --slurpfile NAME FILE
  --args, --jsonargs
`;
const HINT = 'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://jqlang.github.io/jq';

/** Decodes input as jq does: invalid UTF-8 becomes U+FFFD, and a byte order mark is skipped unless the input is raw. */
const decode = (bytes: Uint8Array, isRaw = false): string => new TextDecoder('utf-8', { ignoreBOM: isRaw }).decode(bytes);

function indentOf(word: string | undefined): string | number {
  if (!/^(-1|[0-7])$/.test(word ?? '')) throw new UsageFailure(`--indent takes a number between -1 and 7\n${HINT}`);
  return word === '-1' ? '\t' : Number(word);
}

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
  const read = (name: string, isRaw = false): string => decode(process.files.readBytes(resolvePath(process.cwd, name)), isRaw);
  let areOptionsOver = false;
  const next = (): string => {
    const word = words.shift();
    if (word === undefined) throw new UsageFailure('--arg takes two parameters (e.g. --arg varname value)');
    return word;
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (areOptionsOver || !/^-[-a-zA-Z]/.test(word)) {
      if (operands.length > 0 && rest !== 'files') positional.push(rest === 'args' ? word : JSON.parse(word));
      else operands.push(word);
    } else if (word === '--') areOptionsOver = true;
    else if (word === '--arg' || word === '--argjson' || word === '--slurpfile' || word === '--rawfile') {
      const name = next();
      const text = next();
      const value: unknown =
        word === '--arg'
          ? text
          : word === '--argjson'
            ? JSON.parse(text)
            : word === '--rawfile'
              ? read(text, true)
              : readValues(read(text));
      variables.set(name, value);
      named[name] = value;
    } else if (word === '--args' || word === '--jsonargs') rest = word === '--args' ? 'args' : 'jsonargs';
    else if (word === '--indent') indent = indentOf(words.shift());
    else if (word.startsWith('--') && Object.hasOwn(LONG, word.slice(2))) letters.add(LONG[word.slice(2)]!);
    else if (LETTERS.test(word)) for (const letter of word.slice(1)) letters.add(letter);
    else throw new UsageFailure(`Unknown option ${word}\n${HINT}`);
  }
  variables.set('__prog_args', positional);
  variables.set('ARGS', { positional, named });
  const [filter = '.', ...files] = operands;
  if (letters.has('t')) indent = '\t';
  return { letters, variables, indent: letters.has('c') ? 0 : indent, filter: letters.has('f') ? read(filter) : filter, files };
}

/** An input, with the name of its file. Standard input has none. */
interface Input extends InputValue {
  readonly file?: string | undefined;
}

interface InputFile {
  readonly file: string | undefined;
  readonly text: string;
}

function* valuesOf(files: readonly InputFile[]): Generator<Input> {
  for (const { file, text } of files) for (const { value, line } of scanValues(text)) yield { value, line, file };
}

/** Yields the lines for --raw-input. A last line without a line break continues in the next file. */
function* linesOf(files: readonly InputFile[]): Generator<Input> {
  let unfinished: Input | undefined;
  for (const { file, text } of files) {
    const lines = `${(unfinished?.value as string | undefined) ?? ''}${text}`.split('\n', ITEMS_MAX + 2);
    checkItemCount(lines.length - 1);
    unfinished = { value: lines.pop(), line: lines.length, file };
    for (const [at, value] of lines.entries()) yield { value, line: at + 1, file };
  }
  if (unfinished?.value) yield unfinished;
}

/** Yields the inputs in batches. Standard input is streamed, so that `kubectl get -w … | jq` works, unless the filter needs all of it. */
async function* inputBatches(process: Process, { letters, files, filter }: Options): AsyncGenerator<Iterable<Input>> {
  const [isRaw, isSlurped, readsInputs] = [letters.has('R'), letters.has('s'), /\binputs?\b/.test(filter)];
  if (letters.has('n') && !readsInputs) return yield [];
  if (files.length === 0 && !isSlurped && !readsInputs) {
    const reader = pacedReader(process.stdin, createPace(process));
    if (!isRaw) return yield* streamValues(reader);
    let line = 0;
    for await (const lines of lineBlocks(reader)) yield lines.map((text) => ({ value: text.replace(/\p{Cs}/gu, '\uFFFD'), line: ++line }));
    return;
  }
  const read: InputFile[] = [];
  for (const name of files.length > 0 ? files : ['-'])
    read.push({
      file: name === '-' ? undefined : name,
      text: decode(await readBytes(openOperand(process, name), INPUT_LENGTH_MAX), isRaw),
    });
  if (!isSlurped) return yield isRaw ? linesOf(read) : valuesOf(read);
  const value = isRaw ? read.map(({ text }) => text).join('') : Array.from(valuesOf(read), (input) => input.value);
  if (!isRaw) checkItemCount(value.length);
  const last = read.at(-1)!;
  yield [{ value, line: countLineBreaks(last.text), file: last.file }];
}

/** The inputs of the current batch, which the main loop shares with the filters `input` and `inputs`. */
class Inputs {
  private rest: Iterator<Input> = [].values();
  private ahead: IteratorResult<Input> | undefined;
  private current: Input | undefined;

  load(batch: Iterable<Input>): void {
    this.rest = batch[Symbol.iterator]();
    this.ahead = undefined;
  }

  get isEmpty(): boolean {
    this.ahead ??= this.rest.next();
    return this.ahead.done === true;
  }

  next(): unknown {
    if (this.isEmpty) throw new JqError('No more inputs');
    this.current = this.ahead!.value as Input;
    this.ahead = undefined;
    return this.current.value;
  }

  /** Words an error of the filter, with the place of the input that was read last. */
  errorLine({ value }: JqError): string {
    const place = this.current ? `${this.current.file ?? '<stdin>'}:${this.current.line}` : '<unknown>';
    return `jq: error (at ${place})${typeof value === 'string' ? '' : ' (not a string)'}: ${textOf(value)}\n`;
  }
}

function compileErrorText({ message, offset }: JqSyntaxError, filter: string): string {
  const before = countLineBreaks(filter.slice(0, offset));
  return `jq: error: ${message} at <top-level>, line ${before + 1}:\n${filter.split('\n')[before]!}\njq: 1 compile error\n`;
}

function colored(json: string): string {
  return json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|null|[[\]{},:]/g, (token, at: number) => {
    const color = token === 'null' ? '0;90' : token.length === 1 ? '1;39' : json[at + token.length] === ':' ? '34;1' : '0;32';
    return `\x1b[${color}m${token}\x1b[0m`;
  });
}

function printed(value: unknown, { letters, indent }: Options): string {
  const end = letters.has('0') ? '\0' : letters.has('j') ? '' : '\n';
  if (typeof value === 'string' && (letters.has('r') || end !== '\n') && !letters.has('a')) return value + end;
  bounded(value);
  let text = JSON.stringify(letters.has('S') ? sortedKeys(value) : (value ?? null), null, indent);
  if (letters.has('a')) text = text.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return (letters.has('C') && !letters.has('M') ? colored(text) : text) + end;
}

async function runFilter(process: Process, filter: Filter, options: Options): Promise<number> {
  const regexps = usesRegexps(options.filter) ? await regexpsFor(process) : undefined;
  const inputs = new Inputs();
  // Filters run synchronously, so the messages of `debug` wait here until the next result or error.
  let debugText = '';
  const onDebug = (value: unknown): void => {
    bounded(value);
    debugText += `${JSON.stringify(['DEBUG:', value])}\n`;
    checkTextLength(debugText.length);
  };
  const printDebugText = (): Promise<void> => {
    const text = debugText;
    debugText = '';
    return process.stderr.write(text);
  };
  const scope = { ...baseScope(builtins, options.variables, inputs, { regexps }), onDebug };
  const pace = createPace(process, FILTER_BUSY_AFTER_TURNS);
  /** Charges the steps since the last result or input to `pace`, and resets the step budget. */
  const chargeSteps = (units: number): Promise<void> | undefined => {
    const steps = STEPS_MAX - scope.meter.left;
    scope.meter.left = STEPS_MAX;
    return pace.spend(units + unitsOf(steps * 16));
  };
  let status = 0;
  let last: unknown;
  let any = false;
  const run = async (input: unknown): Promise<void> => {
    // Only the last input decides the exit status.
    status = 0;
    try {
      for (const value of results(filter, input, scope)) {
        last = value;
        any = true;
        if (debugText) await printDebugText();
        await process.stdout.write(printed(value, options));
        await chargeSteps(8);
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      if (debugText) await printDebugText();
      await process.stderr.write(inputs.errorLine(error));
      status = 5;
    }
    if (debugText) await printDebugText();
    await chargeSteps(1);
  };
  for await (const batch of inputBatches(process, options)) {
    inputs.load(batch);
    if (options.letters.has('n')) await run(null);
    else while (!inputs.isEmpty) await run(inputs.next());
  }
  if (status !== 0 || !options.letters.has('e')) return status;
  return any ? (isTrue(last) ? 0 : 1) : 4;
}

export const jq: Program = async (process) => {
  let options: Options | undefined;
  try {
    options = readOptions(process);
    if (options.letters.has('h') || options.letters.has('V')) {
      await process.stdout.write(options.letters.has('h') ? HELP : 'jq-1.7.1\n');
      return 0;
    }
    const filter = parseFilter(options.filter);
    return await runFilter(process, filter, options);
  } catch (error) {
    if (error instanceof BrokenPipeError) throw error;
    if (error instanceof JqSyntaxError) {
      await process.stderr.write(compileErrorText(error, options?.filter ?? ''));
      return 3;
    }
    if (error instanceof UsageFailure || error instanceof SyntaxError) {
      await process.stderr.write(`jq: ${error.message}\n`);
      return 2;
    }
    const message = error instanceof JqError ? error.message : `error: Could not open file: ${failureText(error)}`;
    await process.stderr.write(`jq: ${message}\n`);
    return options && error instanceof JqError ? 5 : 2;
  }
};
