/** Computes completions at the cursor: field names, enum values, API versions and kinds. */
import type { Text } from '@codemirror/state';
import type { Schemas } from './catalog.ts';
import { positionOf, splitLine, type Position } from './position.ts';
import type { Schema } from './schema.ts';

export interface Suggestion {
  readonly label: string;
  readonly insert: string;
  readonly detail?: string;
  readonly description?: string;
  readonly isRequired?: boolean;
  /** A line to insert above the suggestion. A kind uses it to add `apiVersion` if the object has none yet. */
  readonly lineAbove?: string;
}

/** Returns the text after a field's name, which takes the cursor to where its value starts. */
function valueStart(schema: Schema | undefined, column: number): string {
  const indent = ' '.repeat(column);
  if (schema?.items) return `:\n${indent}- `;
  return schema?.raw.type === 'object' ? `:\n${indent}  ` : ': ';
}

function fieldSuggestions({ schema: around, siblings, isObjectRoot }: Position, column: number, hasColon: boolean): Suggestion[] {
  // Directly below a list's key, suggest the fields of a list item, preceded by the dash that starts it.
  const [schema, dash] = around?.items ? [around.items, '- '] : [around, ''];
  if (dash && siblings.size > 0) return [];
  const names = schema?.fieldNames ?? (isObjectRoot ? ['apiVersion', 'kind'] : []);
  return names
    .filter((name) => !siblings.has(name))
    .map((name) => {
      const field = schema?.field(name);
      return {
        label: name,
        insert: dash + name + (hasColon ? '' : valueStart(field, column + dash.length)),
        detail: field?.typeName,
        description: field?.raw.description,
        isRequired: schema?.required.includes(name),
      };
    });
}

function valueSuggestions(schema: Schema | undefined): Suggestion[] {
  const values = schema?.raw.enum ?? (schema?.raw.type === 'boolean' ? [true, false] : []);
  const needsQuotes = (value: unknown): boolean =>
    typeof value === 'string' && /^(?:true|false|yes|no|on|off|y|n|null|\W.*|[\d.]+)$/i.test(value);
  return values
    .filter((value) => value !== '' && value !== null)
    .map((value) => ({
      label: String(value),
      insert: needsQuotes(value) ? JSON.stringify(value) : String(value),
      description: schema?.raw.description,
    }));
}

function kindSuggestions(key: 'apiVersion' | 'kind', { siblings }: Position, { kinds }: Schemas, canAddLine: boolean): Suggestion[] {
  const other = key === 'kind' ? 'apiVersion' : 'kind';
  const matching = kinds.filter((name) => name[other] === siblings.get(other));
  const candidates = matching.length > 0 ? matching : kinds;
  return candidates
    .filter((name, index) => candidates.findIndex((each) => each[key] === name[key]) === index)
    .map((name) => ({
      label: name[key],
      insert: name[key],
      detail: key === 'kind' ? name.apiVersion : undefined,
      lineAbove: key === 'kind' && canAddLine && !siblings.has(other) ? `apiVersion: ${name.apiVersion}` : undefined,
    }));
}

/** Returns the suggestions at the cursor, and the range of the word that they replace. */
export function suggestionsAt(doc: Text, cursor: number, schemas: Schemas): { from: number; to: number; suggestions: Suggestion[] } {
  const line = doc.lineAt(cursor);
  const [before, after] = [line.text.slice(0, cursor - line.from), line.text.slice(cursor - line.from)];
  const own = splitLine(before);
  const [, opening, word = ''] = /^(\[(?:[^\]#]*,)? *)?([\w./-]*)$/.exec(own.rest) ?? [];
  const range = { from: cursor - word.length, to: cursor + /^[\w./-]*/.exec(after)![0].length };
  const isAtWord = (opening ?? '') + word === own.rest && !/[:-]$/.test(word === '' ? before : '') && !line.text.startsWith('---');
  const position = isAtWord ? positionOf(doc, line.number, own, schemas) : undefined;
  if (!position) return { ...range, suggestions: [] };
  if (own.key === undefined) {
    const fields = opening ? [] : fieldSuggestions(position, own.column, doc.sliceString(range.to, range.to + 1) === ':');
    return { ...range, suggestions: [...fields, ...valueSuggestions(position.schema)] };
  }
  if (position.isObjectRoot && (own.key === 'apiVersion' || own.key === 'kind'))
    return { ...range, suggestions: kindSuggestions(own.key, position, schemas, own.column === 0) };
  const field = position.schema?.field(own.key);
  return { ...range, suggestions: valueSuggestions(opening ? field?.items : field) };
}
