/** Finds the schema that applies to a YAML line. It goes by indentation only, because the YAML around the cursor is usually half typed. */
import type { Text } from '@codemirror/state';
import type { KindName, Schemas } from './catalog.ts';
import type { Schema } from './schema.ts';

/** How far to look above and below a line. */
const LINES_MAX = 20_000;

/** A line as `  - key: value`. `column` is where the key starts, and `indent` is where the first dash does. */
export interface LineParts {
  readonly indent: number;
  readonly column: number;
  readonly key?: string;
  /** The text after the key's colon, or after the dashes if there's no key. */
  readonly rest: string;
}

/** One of the nested YAML maps that enclose a line. */
interface Level {
  /** The map's fields on other lines, with their values. */
  readonly fields: Map<string, string>;
  /** The field whose value contains the line. The innermost map has none. */
  readonly key?: string;
  isListItem: boolean;
}

export interface Position {
  /** The schema of the map or list item that the line belongs to. */
  readonly schema?: Schema;
  readonly siblings: ReadonlyMap<string, string>;
  /** Whether the line is at the top level of an object, where `apiVersion` and `kind` are. */
  readonly isObjectRoot: boolean;
}

export function splitLine(text: string): LineParts {
  const [, spaces = '', dashes = '', key, rest = ''] = /^( *)((?:- +|-$)*)(?:([^\s#:[{][^\s:]*):(?:\s+|$))?(.*)$/s.exec(text)!;
  return { indent: spaces.length, column: spaces.length + dashes.length, key: key?.replace(/^["']|["']$/g, ''), rest };
}

/** Yields the lines above (`step` -1) or below (1) that have content, up to the edge of the document. */
function* linesFrom(doc: Text, start: number, step: number): Generator<LineParts> {
  for (let line = start + step; line >= 1 && line <= doc.lines && Math.abs(line - start) < LINES_MAX; line += step) {
    const { text } = doc.line(line);
    if (text.startsWith('---')) return;
    if (!/^\s*(?:#|$)/.test(text)) yield splitLine(text);
  }
}

const plainValue = (rest: string): string => /^["']?([^\s"'#]*)/.exec(rest)![1]!;

/** Returns the maps around a line, from the innermost outward, or nothing if the line continues a scalar. */
function levelsAround(doc: Text, lineNumber: number, own: LineParts): Level[] | undefined {
  const levels: Level[] = [{ fields: new Map(), isListItem: own.column > own.indent }];
  const columns = [own.column];
  /** The column of the list dash, once the first line of a list item has been found. The dash may be as far left as the list's own key. */
  let dash = own.column > own.indent ? own.indent : undefined;
  for (const line of linesFrom(doc, lineNumber, -1)) {
    const column = columns.at(-1)!;
    const isSibling = dash === undefined && line.column === column;
    const isParent = dash === undefined ? line.column < column : line.column <= dash;
    if (!isSibling && !isParent) continue;
    if (isParent && line.key === undefined && line.rest === '') {
      [levels.at(-1)!.isListItem, dash] = [true, line.indent];
      continue;
    }
    if (isParent) {
      if (line.key === undefined || !/^(?:&\S+)?\s*(?:#.*)?$/.test(line.rest)) return undefined;
      levels.push({ fields: new Map(), key: line.key, isListItem: false });
      columns.push(line.column);
    }
    if (line.key !== undefined) levels.at(-1)!.fields.set(line.key, plainValue(line.rest));
    dash = line.column > line.indent ? line.indent : undefined;
    if (dash !== undefined) levels.at(-1)!.isListItem = true;
  }
  let depth = 0;
  for (const line of linesFrom(doc, lineNumber, 1)) {
    while (depth < columns.length && line.indent < columns[depth]!) depth++;
    if (line.key !== undefined && line.column === columns[depth]) levels[depth]!.fields.set(line.key, plainValue(line.rest));
  }
  return levels;
}

const nameOf = ({ fields }: Level): KindName => ({ apiVersion: fields.get('apiVersion') ?? '', kind: fields.get('kind') ?? '' });

/** Looks up the position of a line. `own` is the line itself, or its part before the cursor. */
export function positionOf(doc: Text, lineNumber: number, own: LineParts, schemas: Schemas): Position | undefined {
  const found = levelsAround(doc, lineNumber, own);
  if (!found) return undefined;
  if (own.key === 'apiVersion' || own.key === 'kind') found[0]!.fields.set(own.key, plainValue(own.rest));
  const all = found.toReversed();
  const isListEntry = all.length > 1 && all[0]!.key === 'items' && nameOf(all[0]!).kind === 'List';
  const levels = isListEntry ? all.slice(1) : all;
  const name = nameOf(levels[0]!);
  const lookup = name.apiVersion && name.kind ? schemas.find(name) : undefined;
  let schema = lookup?.state === 'found' ? lookup.schema : undefined;
  for (const [depth, { key, isListItem }] of levels.entries()) {
    if (depth > 0 && isListItem) schema = schema?.items;
    if (key !== undefined) schema = schema?.field(key);
  }
  return { schema, siblings: found[0]!.fields, isObjectRoot: levels.length === 1 && (isListEntry || own.column === 0) };
}
