/**
 * Lists a body's unknown and duplicate fields in the order in which a real server reports them. For a built-in kind in JSON, that's
 * document order, without the duplicates inside unknown fields. For custom resources and YAML, the duplicates come first.
 */
import { duplicateFieldText, strictDecodingError, unknownFieldText } from '#apimachinery';

export interface ParsedBody {
  readonly value: unknown;
  /** The paths of duplicate fields. For YAML, complete error messages instead. */
  readonly duplicates: readonly string[];
  /** The source text, for JSON bodies only. */
  readonly json?: string;
}

const pathOf = (text: string): string => /^(?:unknown|duplicate) field "(.*)"$/.exec(text)?.[1] ?? text;
const isWithin = (path: string, parent: string): boolean =>
  path.startsWith(parent) && (path.length === parent.length || path[parent.length] === '.' || path[parent.length] === '[');

/** Returns the paths of all keys in well-formed JSON, in document order and including duplicates. */
function keysInOrder(json: string): string[] {
  const found: string[] = [];
  const parents: { path: string; index: number }[] = [{ path: '', index: -1 }];
  let here = '';
  for (const [token] of json.matchAll(/"(?:[^"\\]|\\.)*"(?:\s*:)?|[{}[\],]/g)) {
    const parent = parents.at(-1)!;
    if (token.endsWith(':')) {
      const key = JSON.parse(token.slice(0, -1)) as string;
      here = parent.path ? `${parent.path}.${key}` : key;
      found.push(here);
    } else if (token === '{' || token === '[') parents.push({ path: here, index: token === '[' ? 0 : -1 });
    else if (token === '}' || token === ']') {
      parents.pop();
      here = parents.at(-1)?.path ?? '';
    } else if (token === ',' && parent.index >= 0) parent.index++;
    const list = parents.at(-1)!;
    if (list.index >= 0 && !token.endsWith(':')) here = `${list.path}[${list.index}]`;
  }
  return found;
}

/** Returns a message for each unknown or duplicate field. */
export function strictErrorsOf({ duplicates, json }: ParsedBody, unknownFields: readonly string[], isTyped: boolean): string[] {
  const unknown = unknownFields.map(pathOf);
  if (json === undefined) return [...duplicates, ...unknown.sort().map(unknownFieldText)];
  if (!isTyped || duplicates.length === 0) return [...duplicates.map(duplicateFieldText), ...unknown.map(unknownFieldText)];
  const keys = keysInOrder(json);
  const twice = duplicates.filter((path) => !unknown.some((each) => isWithin(path, each)));
  return [
    ...unknown.map((path) => ({ text: unknownFieldText(path), at: keys.indexOf(path) })),
    ...twice.map((path) => ({ text: duplicateFieldText(path), at: keys.indexOf(path, keys.indexOf(path) + 1) })),
  ]
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => text);
}

/** Joins the errors into one message, with the YAML errors grouped. */
export function strictText(messages: readonly string[]): string {
  const lines = messages.filter((text) => text.startsWith('line '));
  const others = messages.filter((text) => !text.startsWith('line '));
  return strictDecodingError(lines.length > 0 ? [`yaml: unmarshal errors:\n  ${lines.join('\n  ')}`, ...others] : others);
}
