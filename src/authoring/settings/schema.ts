/** Validates YAML against a JSON Schema, and reports each violation with its line. It supports only the keywords in course.schema.json. */
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument, type Node, type YAMLMap } from 'yaml';
import type { Problem } from '#lessons';

export interface Schema {
  readonly $ref?: string;
  readonly definitions?: Readonly<Record<string, Schema>>;
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly pattern?: string;
  /** The message for a value that doesn't match `pattern`. Editors that read the schema show it too. */
  readonly patternErrorMessage?: string;
  readonly items?: Schema;
  readonly uniqueItems?: boolean;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: boolean | Schema;
  readonly required?: readonly string[];
  readonly dependencies?: Readonly<Record<string, readonly string[]>>;
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: 'text',
  boolean: 'true or false',
  integer: 'a whole number',
  number: 'a number',
  array: 'a list',
  object: 'a set of fields',
};

/** Returns how a value violates the schema, if it does. It doesn't check the items of a list or the properties of an object. */
export function violationOf(value: unknown, schema: Schema): string | undefined {
  const { minimum = -Infinity, maximum = Infinity } = schema;
  const types = [schema.type ?? []].flat();
  const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  if (schema.enum) return schema.enum.includes(value) ? undefined : `must be one of ${[...new Set(schema.enum.map(String))].join(', ')}`;
  if (!types.includes(type) && !(types.includes('integer') && Number.isInteger(value)))
    return `must be ${types.map((each) => TYPE_NAMES[each]).join(', or ')}`;
  if (typeof value === 'number' && value < minimum) return `must be at least ${minimum}`;
  if (typeof value === 'number' && value > maximum) return `must be at most ${maximum}`;
  if (typeof value === 'string' && schema.pattern && !new RegExp(schema.pattern).test(value))
    return `${schema.patternErrorMessage}, not ${JSON.stringify(value)}`;
  return undefined;
}

interface SchemaResult {
  /** The document without its invalid fields, so that the caller can check the rest for further mistakes. */
  readonly value: unknown;
  readonly problems: Problem[];
  /** Each valid value with its line and its field path, such as `cluster.workers`. */
  readonly places: { readonly name: string; readonly value: unknown; readonly line: number }[];
}

/** `removed` maps the path of each field that no longer exists to what to do instead. */
export function readBySchema(text: string, file: string, root: Schema, removed: ReadonlyMap<string, string> = new Map()): SchemaResult {
  const lineCounter = new LineCounter();
  const { contents, errors } = parseDocument(text, { lineCounter, prettyErrors: false });
  const problems = errors.map(({ pos, message }) => ({
    file,
    line: lineCounter.linePos(pos[0]).line,
    message: `invalid YAML: ${message}`,
  }));
  const places: SchemaResult['places'] = [];
  const lineOf = (node: unknown): number => lineCounter.linePos((node as Node | null)?.range?.[0] ?? 0).line;
  const report = (line: number, message: string): undefined => void problems.push({ file, line, message });

  function readMap(map: YAMLMap, schema: Schema, prefix: string): object {
    const { properties = {}, additionalProperties, required = [], dependencies = {} } = schema;
    for (const name of required) if (!map.has(name)) report(lineOf(map), `${prefix}${name} is missing`);
    for (const [name, needed] of Object.entries(dependencies))
      if (map.has(name) && !needed.every((each) => map.has(each)))
        report(lineOf(map.get(name, true)), `${name} also needs ${needed.join(', ')}`);
    const entries = map.items.map(({ key, value }) => {
      const name = String(key);
      const inner = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
      if (typeof inner === 'object') return [name, read(value, inner, prefix + name, lineOf(key))] as const;
      const advice = removed.get(prefix + name) ?? `the fields are ${Object.keys(properties).join(', ')}`;
      return [name, report(lineOf(key), `unknown field "${prefix}${name}"; ${advice}`)] as const;
    });
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }

  function read(node: unknown, schema: Schema, name: string, line: number): unknown {
    if (schema.$ref) return read(node, root.definitions![schema.$ref.replace('#/definitions/', '')]!, name, line);
    if (isAlias(node)) return report(line, `${name} can't be an alias: put a text that starts with * in quotes`);
    const value = isMap(node) ? {} : isSeq(node) ? [] : isScalar(node) ? node.value : null;
    const violation = violationOf(value, schema);
    if (violation) return report(line, `${name || 'the file'} ${violation}`);
    places.push({ name, value, line });
    if (isMap(node)) return readMap(node, schema, name && `${name}.`);
    if (!isSeq(node)) return value;
    const items: unknown[] = [];
    for (const item of node.items) {
      const each = read(item, schema.items!, `an entry of ${name}`, lineOf(item));
      if (schema.uniqueItems && items.includes(each)) report(lineOf(item), `${name} lists ${JSON.stringify(each)} twice`);
      if (each !== undefined && !(schema.uniqueItems && items.includes(each))) items.push(each);
    }
    return items;
  }

  const isEmpty = contents === null || (isScalar(contents) && contents.value === null);
  const isBroken = errors.some(({ code }) => code !== 'DUPLICATE_KEY');
  return { value: (isEmpty || isBroken ? undefined : read(contents, root, '', 1)) ?? {}, problems, places };
}
