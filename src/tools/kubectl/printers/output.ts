/** The -o formats that print whole objects: json, yaml, name, jsonpath, go-template and custom-columns. See table.ts for tables. */
import { formatSortedJson, type JsonPath, type KubeObject, parseGroupVersion, parseJsonPath } from '#apimachinery';
import { resolvePath } from '#shell';
import { errorMessage, quoteGo } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { CommandError, PrintError } from '../errors.ts';
import { withKyamlListed } from '../features.ts';
import type { Flags } from '../flags.ts';
import { goSource, goText } from '#stdlib/template';
import type { Session } from '../session.ts';
import { toJson } from './json.ts';
import { columnsWriter, parseColumns, parseColumnsFile } from './custom-columns.ts';

/** Formats objects for -o. Call `text` once per object, in order, because it may add a separator or a header. */
export interface ObjectPrinter {
  text(object: KubeObject): string;
  /** Formats several objects with aligned columns. Only the custom-columns printer has this method. */
  rows?(objects: readonly unknown[]): string;
}

const FORMATS =
  'custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,wide,yaml';
const CREATE_FORMATS = 'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,yaml';

export const unknownFormat = ({ process }: Session, output: string, allowed: string): CommandError =>
  new CommandError(
    `unable to match a printer suitable for the output format "${output}", allowed formats are: ${withKyamlListed(process, allowed)}`,
  );

/** Returns the items of a list, or else the object itself. */
export function itemsIn(object: KubeObject): readonly KubeObject[] {
  const { items } = object as { readonly items?: unknown };
  return Array.isArray(items) ? (items as KubeObject[]) : [object];
}

function withoutManagedFields(object: KubeObject): KubeObject {
  if (object.kind?.endsWith('List') && 'items' in object)
    return { ...object, items: itemsIn(object).map(withoutManagedFields) } as KubeObject;
  if (!object.metadata?.managedFields) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Whether a value is a watch event from `get --output-watch-events`, which wraps an object and has no kind. */
const isWatchEvent = (value: object): value is { type: string; object: KubeObject } => !('kind' in value) && 'object' in value;

/** Returns an object's name for `-o name`, such as `pod/web` or `deployment.apps/web`. */
function nameOf(object: KubeObject): string {
  const { group } = parseGroupVersion(object.apiVersion);
  const kind = object.kind.toLowerCase();
  return `${group ? `${kind}.${group}` : kind}/${object.metadata?.name || '<unknown>'}`;
}

function jsonPathPrinter(template: string, flags: Flags, asJson: boolean): ObjectPrinter {
  let path: JsonPath;
  try {
    path = parseJsonPath(template);
  } catch (error) {
    throw new CommandError(`error parsing jsonpath ${template}, ${errorMessage(error)}`);
  }
  const options = { allowMissingKeys: flags.on('allow-missing-template-keys'), format: goText };
  return {
    text(object) {
      try {
        return asJson
          ? path
              .find(object, options)
              .map((values) => toJson(values))
              .join('')
          : path.execute(object, options);
      } catch (error) {
        throw new CommandError(
          `error executing jsonpath ${quoteGo(template)}: Error executing template: ${errorMessage(error)}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSource(object)}\n\n\n`,
        );
      }
    },
  };
}

function readTemplateFile({ process }: Session, path: string, what: string): string {
  const absolute = resolvePath(process.cwd, path);
  const kind = process.files.stat(absolute)?.kind;
  if (kind && kind !== 'directory') return process.files.readText(absolute);
  throw new CommandError(
    `error reading ${what} ${path}, ${kind ? `read ${path}: is a directory` : `open ${path}: no such file or directory`}`,
  );
}

/** Returns the printer for a format that takes no argument, such as `json` or `name`. The format's name is case-insensitive. */
function plainPrinter({ writeKyaml, keyOrder }: Session, flags: Flags, format: string): ObjectPrinter | undefined {
  const clean = flags.on('show-managed-fields') ? (object: KubeObject): KubeObject => object : withoutManagedFields;
  let count = 0;
  switch (format.toLowerCase()) {
    case 'json':
      return {
        text: (value) =>
          isWatchEvent(value)
            ? `{"type":"${value.type}","object":${formatSortedJson(value.object)}}\n`
            : `${formatSortedJson(clean(value), 4, keyOrder?.(value))}\n`,
      };
    case 'yaml':
      return { text: (object) => (count++ > 0 ? '---\n' : '') + writeYaml(clean(object)) };
    case 'kyaml':
      return writeKyaml && { text: (object) => writeKyaml(clean(object)) };
    case 'name':
      return {
        text: (value) =>
          itemsIn(isWatchEvent(value) ? value.object : value)
            .map((item) => `${nameOf(item)}\n`)
            .join(''),
      };
    default:
      return undefined;
  }
}

/** Returns the printer for -o, or undefined for the command's usual output. Only `get` has custom columns and `wide`. Throws CommandError. */
export function objectPrinter(session: Session, flags: Flags, forGet: boolean): ObjectPrinter | undefined {
  const template = flags.text('template');
  const output = template && !(flags.given('output') && flags.text('output')) ? 'go-template' : flags.text('output');
  if (output === '' || (forGet && output === 'wide')) return undefined;
  const plain = plainPrinter(session, flags, output);
  if (plain) return plain;
  const [format = '', argument = ''] = template ? [output, template] : output.split(/=(.*)/s);
  const allowed = forGet ? FORMATS : CREATE_FORMATS;
  if (!allowed.split(',').includes(format) || !/template|jsonpath|columns/.test(format)) throw unknownFormat(session, output, allowed);
  const isFile = format.endsWith('file');
  if (format.startsWith('custom-columns')) {
    if (argument === '') throw new CommandError('custom-columns format specified but no custom columns given');
    const columns = isFile ? parseColumnsFile(readTemplateFile(session, argument, 'template')) : parseColumns(argument);
    // Ignore --no-headers for columns from a file, as the real kubectl does.
    const rows = columnsWriter(columns, isFile || !flags.on('no-headers'));
    return { rows, text: (object) => rows(itemsIn(object)) };
  }
  if (argument === '') throw new CommandError('template format specified but no template given');
  const source = isFile ? readTemplateFile(session, argument, '--template') : argument;
  if (format.startsWith('jsonpath')) return jsonPathPrinter(source, flags, format === 'jsonpath-as-json');
  const write = session.templateWriter!(source, flags.on('allow-missing-template-keys'));
  return { text: (object) => write(object, session.keyOrder?.(object)) };
}

/** Returns a printer that ignores template errors and prints the partial output. The real `wait`, `events` and `auth reconcile` do that. */
export function lenientPrinter(session: Session, flags: Flags): ObjectPrinter | undefined {
  const printer = objectPrinter(session, flags, false);
  if (!printer) return undefined;
  return {
    text(object) {
      try {
        return printer.text(object);
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        return error instanceof PrintError ? error.printed : '';
      }
    },
  };
}
