/**
 * Simulates Mike Farah's yq, version 4, which queries and edits YAML. This file handles input and output. syntax.ts parses an expression,
 * and compile.ts translates it for jq's engine. `yq --help` lists the flags and operators that it refuses.
 */
import { exhaustionText, FileError, INPUT_LENGTH_MAX, MemoryExhausted, type Process, type Program } from '#host';
import { Base64Error, decodeMarked, errorMessage, FlagError, hasRawBytes, PatternError, type Flags } from '#stdlib';
import { YamlError } from '#stdlib/yaml';
import { readBytes } from '../input.ts';
import { openForReading } from '../io.ts';
import { STEPS_MAX } from '../jq/evaluate.ts';
import { JqError } from '../jq/values.ts';
import { failureText } from '../messages.ts';
import { UsageError } from '../options.ts';
import { createPace, FILTER_BUSY_AFTER_TURNS, unitsOf } from '../pace.ts';
import { directoryName, resolvePath } from '../paths.ts';
import { regexpsFor } from '../regular-expression.ts';
import { bufferStdin, withStdinFile } from '../stdin-file.ts';
import { helpText, readFlags } from './command-line.ts';
import { createEngine } from './engine.ts';
import { decode, encode, findFormat, requireFormat, type Layout } from './formats.ts';
import type { Context, Nodes } from './model.ts';
import { isTruthy, originOf, scalar, unsupported, YqError, type Node, type Origin } from './node.ts';
import { descendantsOf } from './traverse.ts';

const VERSION = 'v4.53.2';

interface Job {
  readonly flags: Flags;
  readonly isEvalAll: boolean;
  readonly source: string;
  readonly fileNames: readonly string[];
  readonly inputFormat: string;
  readonly outputFormat: string;
}

/** Calls `use` with a file's path, and reports a failure as Go does. */
function withFile<Result>({ cwd }: Process, name: string, use: (path: string) => Result, prefix = ''): Result {
  try {
    return use(resolvePath(cwd, name));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new YqError(`${prefix}${error.code === 'EISDIR' ? 'read' : 'open'} ${name}: ${failureText(error).toLowerCase()}`);
  }
}

function jobOf(process: Process, flags: Flags): Job {
  const args = [...flags.args];
  if (args[0] === 'completion') throw unsupported('completion');
  const command = ['e', 'eval', 'ea', 'eval-all'].includes(args[0] ?? '') ? args.shift() : 'eval';
  const isFile = (name = ''): boolean => name === '-' || process.files.stat(resolvePath(process.cwd, name))?.kind === 'file';
  const script = flags.get('from-file') ?? (args[0]?.endsWith('.yq') && isFile(args[0]) ? args.shift() : undefined);
  const given = script ? withFile(process, script, (path) => textOf(process.files.readBytes(path))) : flags.get('expression');
  const source = given || (script || isFile(args[0]) ? '' : (args.shift() ?? ''));
  if (flags.on('inplace') && (args[0] ?? '-') === '-')
    throw new YqError('write in place flag only applicable when giving an expression and at least one file');
  if (flags.on('inplace') && flags.text('split-exp')) throw new YqError('write in place cannot be used with split file');
  if (flags.on('null-input') && args.length > 0) throw new YqError('cannot pass files in when using null-input flag');
  if (flags.number('indent') < 0) throw new YqError('indent must not be negative');
  if (args.length === 0 && !flags.on('null-input') && !process.stdin.terminal) args.push('-');
  const [input, output] = [flags.text('input-format'), flags.on('tojson') ? 'json' : flags.text('output-format')].map((name) =>
    ['', 'a', 'auto'].includes(name) ? undefined : requireFormat(name),
  );
  const detected = findFormat(/\.(\w+)$/.exec(args[0] ?? '')?.[1]?.toLowerCase() ?? '') ?? 'yaml';
  const isEvalAll = command === 'ea' || command === 'eval-all';
  return { flags, isEvalAll, source, fileNames: args, inputFormat: input ?? detected, outputFormat: output ?? (input ? 'yaml' : detected) };
}

/** Decodes an input file. It must be UTF-8, except that YAML may also be UTF-16, which `-i` writes back as UTF-8. */
function textOf(bytes: Uint8Array, format = 'yaml'): string {
  const { text, encoding } = decodeMarked(bytes);
  if (hasRawBytes(text) || (encoding !== 'utf-8' && format !== 'yaml')) throw new YamlError('invalid UTF-8');
  return text;
}

/** Yields the lists of documents that the expression runs on. Without any document, it runs once on null. */
async function* inputsOf(process: Process, { fileNames, inputFormat, isEvalAll }: Job): AsyncGenerator<Nodes> {
  const pace = createPace(process, FILTER_BUSY_AFTER_TURNS);
  const all: Node[] = [];
  let isEmpty = true;
  for (const [fileIndex, fileName] of fileNames.entries()) {
    const bytes = await readBytes(
      fileName === '-' ? process.stdin : withFile(process, fileName, (path) => openForReading(process.files, path)),
      INPUT_LENGTH_MAX,
    );
    let documentIndex = 0;
    try {
      for (const document of decode(textOf(bytes, inputFormat), inputFormat, !isEvalAll || fileIndex === 0)) {
        isEmpty = false;
        Object.assign(document, { origin: { documentIndex: documentIndex++, fileIndex, fileName }, isCombined: isEvalAll });
        if (isEvalAll) all.push(document);
        else yield [document];
        await pace.spend(8);
      }
    } catch (error) {
      throw error instanceof YamlError || error instanceof JqError ? new YqError(`bad file '${fileName}': ${error.message}`) : error;
    }
  }
  if (isEmpty) yield [scalar('', '!!null')];
  else if (isEvalAll) yield all;
}

/** Returns a function that formats one result after another, with separators between those of different documents. */
function createPrinter({ flags, outputFormat }: Job, context: Context): (node: Node) => string {
  const hasComments = outputFormat === 'yaml' || outputFormat === 'props';
  const hasSeparators = outputFormat === 'yaml' && !flags.on('no-doc');
  const csvSeparator = (flags.get('csv-separator') ?? ',').replace('\\t', '\t');
  if (csvSeparator.length !== 1) throw new YqError('--csv-separator must be one character');
  const layout: Layout = {
    indent: flags.number('indent', 2),
    unwrapsScalars: flags.on('unwrapScalar', hasComments),
    hasCompactSequences: flags.on('yaml-compact-seq-indent'),
    hasArrayBrackets: flags.on('properties-array-brackets'),
    propertiesSeparator: flags.get('properties-separator') ?? ' = ',
    csvSeparator,
  };
  let previous: Origin | undefined;
  return (node) => {
    // `--prettyPrint` resets all styles, except that words such as "yes" keep their quotes, because YAML 1.1 would read them as booleans.
    if (flags.on('prettyPrint'))
      for (const each of descendantsOf(node, true)) if (!/^(?:y|yes|n|no|on|off)$/i.test(each.value)) each.style = '';
    const origin = originOf(node);
    const isNext = previous && (previous.documentIndex !== origin.documentIndex || previous.fileIndex !== origin.fileIndex);
    previous = origin;
    const header = (isNext && !node.header?.startsWith('---') ? '---\n' : '') + (hasComments ? (node.header ?? '') : '');
    const text =
      (hasSeparators ? header : header.replace(/^--- *\n/gm, '')).replace(/[^\n]$/, '$&\n') + encode(context, node, outputFormat, layout);
    return flags.on('nul-output') ? `${text.replace(/\n$/, '')}\0` : text;
  };
}

/**
 * The step budget, which grows with the input because yq, unlike jq, computes all results before it prints any. The cap limits memory use.
 */
const STEPS = { perNode: 100, cap: 5 * STEPS_MAX };

function stepLimitFor(documents: readonly Node[]): number {
  const nodes = documents.reduce((sum, document) => sum + descendantsOf(document, false).length, 0);
  return Math.min(Math.max(STEPS_MAX, nodes * STEPS.perNode), STEPS.cap);
}

async function run(process: Process, job: Job): Promise<void> {
  const { files } = await bufferStdin(process, job.source.match(/(?<=load\w{0,7}\(")[^"]+/g) ?? []);
  const { flags, outputFormat } = job;
  const context: Context = {
    meter: { left: STEPS_MAX },
    isReadOnly: false,
    mergesBySpec: flags.on('yaml-fix-merge-anchor-to-spec'),
    env: process.env,
    wallMs: process.clock.wallMs(),
    regexps: await regexpsFor(process),
    readFile: (name) => withFile(process, name, (path) => textOf(files.readBytes(path)), `failed to load ${name}: `),
  };
  const prepare = createEngine(context);
  const expression = prepare(job.source);
  const splitName = flags.text('split-exp') ? prepare(flags.text('split-exp')) : undefined;
  const [print, pace] = [createPrinter(job, context), createPace(process, FILTER_BUSY_AFTER_TURNS)];
  let [edited, index, hasMatch] = ['', 0, false];
  const chargeSteps = (): Promise<void> | undefined => {
    const { limit = STEPS_MAX, left } = context.meter;
    context.meter.left = limit;
    return pace.spend(1 + unitsOf((limit - left) * 16));
  };
  for await (const documents of inputsOf(process, job)) {
    context.meter.left = context.meter.limit = stepLimitFor(documents);
    const results = expression(documents);
    await chargeSteps();
    for (const node of results) {
      hasMatch ||= isTruthy(node);
      const text = print(node);
      if (splitName) {
        const name = splitName([node], { $index: index++ })[0]?.value ?? '';
        const extension = outputFormat === 'json' ? 'json' : outputFormat === 'props' ? 'properties' : 'yml';
        withFile(process, /\.[a-zA-Z\d]+$/.test(name) ? name : `${name}.${extension}`, (path) => {
          files.makeDirectory(directoryName(path), { recursive: true });
          files.write(path, text);
        });
      } else if (flags.on('inplace')) edited += text;
      else await process.stdout.write(text);
      if (edited.length > INPUT_LENGTH_MAX) throw new MemoryExhausted();
      await chargeSteps();
    }
  }
  if (flags.on('exit-status') && !hasMatch) throw new YqError('no matches found');
  // The file is written last, so that any error leaves it as it was.
  if (flags.on('inplace')) withFile(process, job.fileNames[0]!, (path) => files.write(path, edited));
}

const REPORTED = [YqError, JqError, YamlError, FlagError, PatternError, Base64Error, URIError, UsageError] as const;

export const yq: Program = withStdinFile(async (process) => {
  try {
    const flags = readFlags(process.argv);
    if (flags.on('tojson')) await process.stderr.write('Flag --tojson has been deprecated, please use -o=json instead\n');
    const needsHelp = flags.on('help') || flags.args[0] === 'help';
    if (flags.on('version')) await process.stdout.write(`yq (https://github.com/mikefarah/yq/) version ${VERSION}\n`);
    else {
      const job = needsHelp ? undefined : jobOf(process, flags);
      await (job && (job.fileNames.length > 0 || flags.on('null-input')) ? run(process, job) : process.stdout.write(helpText()));
    }
    return 0;
  } catch (error) {
    const message = REPORTED.some((kind) => error instanceof kind) ? errorMessage(error) : (exhaustionText(error) ?? failureText(error));
    await process.stderr.write(`Error: ${message.replace(/^Regex failure: /, '')}\n${error instanceof FlagError ? helpText() : ''}`);
    return 1;
  }
});
