/** Helm's `toToml` and `fromToml`, after the Go library BurntSushi/toml. On an error, both return its message instead of failing. */
import { errorMessage, readToml, type TomlValue } from '#stdlib';
import { GoFloat, goFunction, goText, isMap, newMap, sortedEntries, type GoFunctions, type GoMap } from '#stdlib/template';
import { toData } from '../data.ts';
import { ofString } from './strings.ts';

class TomlError extends Error {}

const quoted = (text: string): string => JSON.stringify(text).replaceAll('\x7f', '\\u007f');
const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : quoted(key));
const isTable = (value: unknown): boolean => isMap(value) || (Array.isArray(value) && value.length > 0 && value.every(isMap));

/** Returns a table's non-nil entries with the nested tables last, because in TOML all keys after a table header belong to that table. */
function entriesOf(table: GoMap): [string, unknown][] {
  const entries = sortedEntries(table).filter(([, value]) => value !== null);
  return [...entries.filter(([, value]) => !isTable(value)), ...entries.filter(([, value]) => isTable(value))];
}

const pairText = ([key, value]: readonly [string, unknown]): string => `${keyText(key)} = ${inlineText(value)}`;

function inlineText(value: unknown): string {
  if (value === null) throw new TomlError('toml: cannot encode array with nil element');
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'number') return goText(new GoFloat(value)).replace(/^-?\d+$/, '$&.0');
  if (Array.isArray(value)) return `[${value.map(inlineText).join(', ')}]`;
  return isMap(value) ? `{${entriesOf(value).map(pairText).join(', ')}}` : String(value);
}

function tableLines(table: GoMap, path: readonly string[]): string[] {
  const indent = '  '.repeat(path.length);
  return entriesOf(table).flatMap(([key, value]) => {
    if (!isTable(value)) return [indent + pairText([key, value])];
    const inner = [...path, keyText(key)];
    if (isMap(value)) return [...(path.length === 0 ? [''] : []), `${indent}[${inner.join('.')}]`, ...tableLines(value, inner)];
    return (value as GoMap[]).flatMap((item) => ['', `${indent}[[${inner.join('.')}]]`, ...tableLines(item, inner)]);
  });
}

function mustToToml(value: unknown): string {
  const data = toData(value);
  if (data === null) return '';
  if (isMap(data)) return [...tableLines(data, []), ''].join('\n').replace(/^\n/, '');
  if (isTable(data)) throw new TomlError('toml: top-level values must be Go maps or structs');
  return inlineText(data);
}

function toToml(value: unknown): string {
  try {
    return mustToToml(value);
  } catch (error) {
    if (error instanceof TomlError) return error.message;
    throw error;
  }
}

function templateValue(value: TomlValue): unknown {
  if (value instanceof Map) return newMap([...value].map(([key, item]) => [key, templateValue(item)]));
  return Array.isArray(value) ? value.map(templateValue) : value;
}

function fromToml(text: string): unknown {
  try {
    return templateValue(readToml(text));
  } catch (error) {
    return newMap([['Error', errorMessage(error)]]);
  }
}

export const TOML_FUNCTIONS: GoFunctions = {
  toToml: goFunction(['any'], toToml),
  mustToToml: goFunction(['any'], mustToToml),
  fromToml: ofString(fromToml),
};
