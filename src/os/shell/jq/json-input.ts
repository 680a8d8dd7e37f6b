/** Reads jq's input: JSON values one after the other. */
import { INPUT_LENGTH_MAX, MemoryExhausted, type ByteReader } from '#host';
import { checkItemCount } from '../input.ts';
import { DEPTH_MAX, JqError } from './values.ts';

const unfinished = (): JqError => new JqError('parse error: Invalid numeric literal or unfinished JSON term');

function tooDeep(text: string, at: number): JqError {
  const lines = text.slice(0, at + 1).split('\n');
  return new JqError(`parse error: Exceeds depth limit for parsing at line ${lines.length}, column ${lines.at(-1)!.length}`);
}

const isBlank = (char: string): boolean => char === ' ' || char === '\n' || char === '\t' || char === '\r';

/** Returns the end of the JSON value that starts at `from`. It only matches brackets and quotes, and leaves validation to JSON.parse. */
function endOfValue(text: string, from: number): number {
  let depth = 0;
  for (let at = from; at < text.length; at++) {
    const char = text[at]!;
    if (depth === 0 && at > from && (isBlank(char) || '"[{'.includes(char))) return at;
    if (char === '"') {
      for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === '\\') at++;
      if (depth === 0) return at + 1;
    } else if (char === '[' || char === '{') {
      if (++depth > DEPTH_MAX) throw tooDeep(text, at);
    } else if ((char === ']' || char === '}') && --depth <= 0) return at + 1;
  }
  return text.length;
}

/** Parses the JSON values in a text. Throws JqError with jq's message, or MemoryExhausted. */
export function readValues(given: string): unknown[] {
  const text = given.trimEnd();
  const values: unknown[] = [];
  for (let at = 0; at < text.length; at++) {
    if (isBlank(text[at]!)) continue;
    const end = endOfValue(text, at);
    try {
      values.push(JSON.parse(text.slice(at, end)));
    } catch (error) {
      throw error instanceof SyntaxError ? unfinished() : error;
    }
    checkItemCount(values.length);
    at = end - 1;
  }
  return values;
}

/** Yields the values of a stream as soon as their last line has arrived. Throws as `readValues` does. */
export async function* streamValues(reader: ByteReader): AsyncGenerator<unknown[]> {
  const decoder = new TextDecoder();
  let pending = '';
  let depth = 0;
  let isInString = false;
  let isEscaped = false;
  for (let chunk = await reader.read(); chunk; chunk = await reader.read()) {
    const text = decoder.decode(chunk, { stream: true });
    let end = 0;
    for (let at = 0; at < text.length; at++) {
      const char = text[at];
      if (isEscaped) isEscaped = false;
      else if (char === '"') isInString = !isInString;
      else if (isInString) isEscaped = char === '\\';
      else if (char === '[' || char === '{') depth++;
      else if (char === ']' || char === '}') depth--;
      else if (char === '\n' && depth <= 0) end = at + 1;
    }
    if (end > 0) yield readValues(pending + text.slice(0, end));
    pending = end > 0 ? text.slice(end) : pending + text;
    if (pending.length > INPUT_LENGTH_MAX) throw new MemoryExhausted();
  }
  yield readValues(pending + decoder.decode());
}
