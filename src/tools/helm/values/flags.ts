/** The flags that supply values: `-f` and the `--set` family, as in Helm's `pkg/cli/values`. */
import type { Process } from '#host';
import { readBytes } from '#shell';
import { textOf } from '#stdlib/template';
import type { Flags } from '#stdlib';
import type { Values } from '../chart/chart.ts';
import { loadValues } from '../chart/decode.ts';
import { wrapError, wrapErrors } from '../errors.ts';
import { readLocalFile } from '../chart/file-errors.ts';
import { defineFlag, HelmError, type FlagSpec } from '../command.ts';
import { download, NoInternetError } from '../repo/download.ts';
import { applyAssignments, typedValue, type ValueSyntax } from './set-syntax.ts';
import { mergeInto } from './tables.ts';

export const VALUE_FLAGS: readonly FlagSpec[] = [
  defineFlag('values', 'list', 'a YAML file or URL with values (can be repeated, and the last one wins)', { short: 'f' }),
  defineFlag('set', 'array', 'values such as replicaCount=2,image.tag=1.27 (can be repeated)'),
  defineFlag('set-string', 'array', 'like --set, but every value is a string'),
  defineFlag('set-file', 'array', 'like --set, but each value is read from a file: key=path'),
  defineFlag('set-json', 'array', 'like --set, but each value is JSON; or one JSON object with values'),
  defineFlag('set-literal', 'array', 'one string value, taken as it is: key=text'),
];

async function readSource(process: Process, path: string): Promise<Uint8Array> {
  if (path.trim() === '-') return readBytes(process.stdin);
  if (!/^(?:https?|oci):\/\//.test(path)) return readLocalFile(process, path);
  return download(process, path).catch((error: unknown) => {
    throw error instanceof NoInternetError ? new HelmError(`can't reach ${path}: there's no Internet here, so upload the file`) : error;
  });
}

/** Applies --set-json, which takes either one JSON object or assignments. */
function applyJson(values: Values, text: string): void {
  const isWhole = text.trimStart().startsWith('{');
  try {
    if (isWhole) mergeInto(values, JSON.parse(text) as Values);
    else applyAssignments(values, text, 'json');
  } catch (error) {
    if (!(error instanceof HelmError || error instanceof SyntaxError)) throw error;
    throw new HelmError(`failed parsing --set-json data ${isWhole ? 'JSON: ' : ''}${text}`);
  }
}

/** Applies --set-file. The parser is synchronous, so it runs twice: once to collect the paths, and again after the files have been read. */
async function applyFileAssignments(process: Process, values: Values, text: string): Promise<void> {
  const contents = new Map<string, string>();
  applyAssignments({}, text, (path) => void contents.set(path, ''));
  for (const path of contents.keys()) contents.set(path, textOf(await readSource(process, path)));
  applyAssignments(values, text, (path) => contents.get(path));
}

/** Returns the values on the command line. The kinds of flags apply in a fixed order, whatever order they were typed in. Throws HelmError. */
export async function userValues(process: Process, flags: Flags): Promise<Values> {
  const values: Values = {};
  const apply = (flag: string, syntax: ValueSyntax): void => {
    for (const text of flags.list(flag)) wrapErrors(`failed parsing --${flag} data`, () => applyAssignments(values, text, syntax));
  };
  for (const path of flags.list('values')) {
    const content = await readSource(process, path);
    mergeInto(
      values,
      wrapErrors(`failed to parse ${path}`, () => loadValues(content)),
    );
  }
  for (const text of flags.list('set-json')) applyJson(values, text);
  apply('set', typedValue);
  apply('set-string', (text) => text);
  try {
    for (const text of flags.list('set-file')) await applyFileAssignments(process, values, text);
  } catch (error) {
    throw wrapError('failed parsing --set-file data', error);
  }
  apply('set-literal', 'literal');
  return values;
}
