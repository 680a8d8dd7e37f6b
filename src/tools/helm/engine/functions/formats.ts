/** The functions for JSON and YAML. Helm's readers don't fail: they return the error under the key `Error`, or as a list's only item. */
import { parseJson } from '#apimachinery';
import { goFunction, isMap, newMap, sortedEntries, treeGuard, typed, typeOf, type GoFunctions } from '#stdlib/template';
import { readYaml, writePrettyYaml, writeYaml, YamlError } from '#stdlib/yaml';
import { fromData, jsonView, nilList, toData } from '../data.ts';
import { withMustVariants } from './lists.ts';
import { checkStringLength, ofString } from './strings.ts';

const unicodeEscape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * Writes JSON as Go's `encoding/json` does. JSON.stringify can't be used, because it puts the key `9` before `10`, while Go sorts them as
 * text.
 */
function writeJson(root: unknown, indent: string, escapesHtml: boolean): string {
  const guard = treeGuard();
  const write = (value: unknown, depth: number): string => {
    guard(depth);
    const view = jsonView(value);
    if (typeof view !== 'object' || view === null) return typeof view === 'bigint' ? String(view) : JSON.stringify(view);
    const parts = Array.isArray(view)
      ? view.map((item) => write(item, depth + 1))
      : (typeOf(view)?.kind ? Object.entries(view) : sortedEntries(view)).map(
          ([key, item]) => `${JSON.stringify(key)}:${indent && ' '}${write(item, depth + 1)}`,
        );
    checkStringLength(parts.reduce((sum, part) => sum + part.length, 0));
    const line = (level: number): string => (indent && parts.length > 0 ? `\n${indent.repeat(level)}` : '');
    const inside = line(depth + 1) + parts.join(`,${line(depth + 1)}`) + line(depth);
    return Array.isArray(view) ? `[${inside}]` : `{${inside}}`;
  };
  return write(root, 0).replace(escapesHtml ? /[<>&\u2028\u2029]/g : /[\u2028\u2029]/g, unicodeEscape);
}

export const toYaml = (value: unknown): string => writeYaml(toData(value)).slice(0, -1);

/**
 * Cuts a YAML text off where its root node ends, because Go stops reading there: after `{}` or `[]`, or before a line that is indented less
 * than the first.
 */
function firstNode(text: string): string {
  const lines = text.split('\n');
  const indentOf = (line: string): number => (/^ *[^\s#]/.exec(line)?.[0].length ?? 0) - 1;
  const first = lines.find((line) => indentOf(line) >= 0) ?? '';
  if (['{}', '[]'].includes(first.trim())) return first;
  if (!/^ +[\w-]/.test(first)) return text;
  const end = lines.findIndex((line) => indentOf(line) >= 0 && indentOf(line) < indentOf(first));
  const head = `${lines.slice(0, end).join('\n')}\n`;
  // Keep the whole text if the cut made it invalid, because quoted strings and flow collections may continue at any indent.
  return end < 0 || !isYaml(head) ? text : head;
}

function isYaml(text: string): boolean {
  try {
    readYaml(text);
    return true;
  } catch (error) {
    if (error instanceof YamlError) return false;
    throw error;
  }
}

/** Parses JSON or YAML into a map or a list. On failure, the result holds Go's error message. */
function decode(text: string, format: 'json' | 'yaml', wanted: 'map' | 'list'): unknown {
  const failure = (message: string): unknown => (wanted === 'map' ? newMap([['Error', message]]) : [message]);
  let data: unknown;
  try {
    data = format === 'json' ? parseJson(text) : readYaml(firstNode(text));
  } catch (error) {
    if (error instanceof YamlError) return failure(`error converting YAML to JSON: ${error.message}`);
    if (error instanceof SyntaxError) return failure(error.message);
    throw error;
  }
  const type = wanted === 'map' ? 'map[string]interface {}' : '[]interface {}';
  if (data === null) {
    if (format === 'yaml') return wanted === 'map' ? newMap() : [];
    return wanted === 'map' ? typed(newMap(), { name: type, isNil: true }) : nilList();
  }
  if (wanted === 'map' ? isMap(data) : Array.isArray(data)) return fromData(data, 'text');
  const kinds: Readonly<Record<string, string>> = { boolean: 'bool', bigint: 'number' };
  const kind = Array.isArray(data) ? 'array' : (kinds[typeof data] ?? typeof data);
  const prefix = format === 'yaml' ? 'error unmarshaling JSON: while decoding JSON: ' : '';
  return failure(`${prefix}json: cannot unmarshal ${kind} into Go value of type ${type}`);
}

export const FORMAT_FUNCTIONS: GoFunctions = {
  ...withMustVariants({
    toJson: goFunction(['any'], (value) => writeJson(value, '', true)),
    toPrettyJson: goFunction(['any'], (value) => writeJson(value, '  ', true)),
    toRawJson: goFunction(['any'], (value) => writeJson(value, '', false)),
    toYaml: goFunction(['any'], toYaml),
  }),
  toYamlPretty: goFunction(['any'], (value) => writePrettyYaml(typeOf(value)?.isNil ? value : toData(value)).slice(0, -1)),
  fromJson: ofString((text) => decode(text, 'json', 'map')),
  fromJsonArray: ofString((text) => decode(text, 'json', 'list')),
  mustFromJson: ofString((text) => fromData(parseJson(text), 'text')),
  fromYaml: ofString((text) => decode(text, 'yaml', 'map')),
  fromYamlArray: ofString((text) => decode(text, 'yaml', 'list')),
};
