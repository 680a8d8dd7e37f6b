/** -o: json, yaml, name, jsonpath, go-template, custom-columns. Tables are elsewhere; these print whole objects. */
import { type JsonPath, type KubeObject, parseGroupVersion, parseJsonPath, relaxedJsonPath } from '#apimachinery';
import { resolvePath } from '#shell';
import { alignTabs, errorMessage } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { CommandError } from '../errors.ts';
import { withKyamlListed } from '../features.ts';
import type { Flags } from '../flags.ts';
import { goSource, goText } from '#stdlib/template';
import type { Session } from '../session.ts';
import { toJson } from './json.ts';
import { tableLayout } from './layouts.ts';

/** Prints objects one at a time; `text` gives what one object adds to the output. */
export interface ObjectPrinter {
  text(object: KubeObject): string;
  /** For custom-columns: all rows of a list are laid out together. */
  readonly isColumns: boolean;
}

const FORMATS =
  'custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,wide,yaml';
const CREATE_FORMATS = 'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,yaml';

export const unknownFormat = ({ process }: Session, output: string, allowed: string): CommandError =>
  new CommandError(
    `unable to match a printer suitable for the output format "${output}", allowed formats are: ${withKyamlListed(process, allowed)}`,
  );

function withoutManagedFields(object: KubeObject): KubeObject {
  const list = (object as unknown as { items?: KubeObject[] }).items;
  if (list) return { ...object, items: list.map(withoutManagedFields) } as unknown as KubeObject;
  if (!object.metadata?.managedFields) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** What a name is asked of: the items of a list, the object of a watch's event. */
function namedIn(object: KubeObject): readonly KubeObject[] {
  const { items, object: seen } = object as unknown as { readonly items?: readonly KubeObject[]; readonly object?: KubeObject };
  return items ?? [seen ?? object];
}

/** `pod/web`, `deployment.apps/web`. */
function nameOf(object: KubeObject): string {
  const { group } = parseGroupVersion(object.apiVersion);
  const kind = object.kind.toLowerCase();
  return `${group ? `${kind}.${group}` : kind}/${object.metadata.name}`;
}

function jsonPathPrinter(template: string, flags: Flags, asJson: boolean): ObjectPrinter {
  let path: JsonPath;
  try {
    path = parseJsonPath(template);
  } catch (error) {
    throw new CommandError(`error parsing jsonpath ${template}, ${errorMessage(error)}`);
  }
  const allowMissingKeys = flags.on('allow-missing-template-keys');
  return {
    isColumns: false,
    text(object) {
      if (asJson) return toJson(path.find(object, { allowMissingKeys }).flat(), 4);
      try {
        return path.execute(object, { allowMissingKeys });
      } catch (error) {
        throw new CommandError(
          `error executing jsonpath "${template}": Error executing template: ${errorMessage(error)}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSource(object)}\n\n`,
        );
      }
    },
  };
}

/** custom-columns: `NAME:.metadata.name,IMAGE:.spec.containers[*].image`. */
function columnsPrinter(spec: string, noHeaders: boolean): ObjectPrinter {
  if (spec === '') throw new CommandError('custom-columns format specified but no custom columns given');
  const columns = spec.split(/,(?![^[]*\])/).map((column) => {
    const colon = column.indexOf(':');
    if (colon < 0) throw new CommandError(`unexpected custom-columns spec: ${column}, expected <header>:<json-path-expr>`);
    return { header: column.slice(0, colon), path: parseJsonPath(relaxedJsonPath(column.slice(colon + 1))) };
  });
  const cell = (value: unknown): string => (value === null || value === undefined ? '<none>' : goText(value));
  // A watch prints many times, under one head.
  let needsHeaders = !noHeaders;
  return {
    isColumns: true,
    text(object) {
      const items = (object as unknown as { items?: KubeObject[] }).items ?? [object];
      const rows = items.map((item) =>
        columns
          .map(({ path }) => {
            const found = path.find(item, { allowMissingKeys: true }).flat();
            return found.length ? found.map(cell).join(',') : '<none>';
          })
          .join('\t'),
      );
      if (needsHeaders) rows.unshift(columns.map(({ header }) => header).join('\t'));
      needsHeaders = false;
      return `${alignTabs(rows.join('\n'), tableLayout)}\n`;
    },
  };
}

function fileText(session: Session, path: string, what: string): string {
  const { process } = session;
  const stat = process.files.stat(resolvePath(process.cwd, path));
  if (stat?.kind !== 'file') throw new CommandError(`error reading --template ${path}, open ${path}: no such file or directory\n${what}`);
  return process.files.readText(resolvePath(process.cwd, path));
}

/** Turns a file with a line of headers and a line of paths into the value of `custom-columns`. */
function columnsOfFile(text: string): string {
  const [names = [], paths = ['']] = text.split('\n').map((line) => line.trim().split(/\s+/));
  return paths.map((path, at) => `${names[at] ?? ''}:${path}`).join(',');
}

/** The printer -o asks for; undefined for no -o or `wide`. `forGet`: also custom-columns and wide. Throws CommandError. */
export function objectPrinter(session: Session, flags: Flags, forGet: boolean): ObjectPrinter | undefined {
  const output = flags.text('output');
  const equals = output.indexOf('=');
  let format = equals < 0 ? output : output.slice(0, equals);
  let argument = equals < 0 ? undefined : output.slice(equals + 1);
  if (format === '' && flags.given('template') && flags.text('template') !== '')
    [format, argument] = ['go-template', flags.text('template')];
  if (argument === undefined && flags.given('template')) argument = flags.text('template');
  const clean = flags.on('show-managed-fields') ? (object: KubeObject): KubeObject => object : withoutManagedFields;
  const unknown = (): never => {
    throw unknownFormat(session, output, forGet ? FORMATS : CREATE_FORMATS);
  };
  switch (format) {
    case '':
      return undefined;
    case 'wide':
      return forGet ? undefined : unknown();
    case 'json':
      return { isColumns: false, text: (object) => toJson(clean(object)) };
    case 'yaml': {
      let printed = false;
      return {
        isColumns: false,
        text(object) {
          const separator = printed ? '---\n' : '';
          printed = true;
          return separator + writeYaml(clean(object));
        },
      };
    }
    case 'kyaml':
      return session.writeKyaml ? { isColumns: false, text: (object) => session.writeKyaml!(clean(object)) } : unknown();
    case 'name':
      return {
        isColumns: false,
        text: (object) =>
          namedIn(object)
            .map((item) => `${nameOf(item)}\n`)
            .join(''),
      };
    case 'jsonpath':
    case 'jsonpath-as-json':
      if (argument === undefined || argument === '') throw new CommandError(`template format specified but no template given`);
      return jsonPathPrinter(argument, flags, format === 'jsonpath-as-json');
    case 'jsonpath-file':
      return jsonPathPrinter(fileText(session, argument ?? '', ''), flags, false);
    case 'go-template':
    case 'template':
    case 'go-template-file':
    case 'templatefile': {
      if (argument === undefined || argument === '') throw new CommandError('template format specified but no template given');
      const source = format.endsWith('file') ? fileText(session, argument, '') : argument;
      const write = session.templateWriter!(source, flags.on('allow-missing-template-keys'));
      return { isColumns: false, text: (object) => write(clean(object)) };
    }
    case 'custom-columns':
      return forGet ? columnsPrinter(argument ?? '', flags.on('no-headers')) : unknown();
    case 'custom-columns-file':
      return forGet ? columnsPrinter(columnsOfFile(fileText(session, argument ?? '', '')), flags.on('no-headers')) : unknown();
    default:
      return unknown();
  }
}
