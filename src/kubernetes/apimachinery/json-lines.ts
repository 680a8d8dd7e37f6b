/** Parses newline-delimited JSON, as in a watch response. Chunks may be split anywhere. */
import { parseJson } from './json.ts';

/** The longest accepted line. No watch event reaches it, because etcd's limit on an object's size is much lower. */
const LINE_LENGTH_MAX = 8 * 1024 * 1024;

/** Yields each line's value as it arrives. The last line needs no newline. Throws on invalid JSON. */
export async function* jsonLines(chunks: AsyncIterable<string | Uint8Array>, parse = parseJson): AsyncGenerator<unknown> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of chunks) {
    rest += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
    let start = 0;
    for (let end = rest.indexOf('\n'); end >= 0; end = rest.indexOf('\n', start)) {
      const line = rest.slice(start, end).trim();
      start = end + 1;
      if (line !== '') yield parse(line);
    }
    rest = rest.slice(start);
    if (rest.length > LINE_LENGTH_MAX) throw new Error(`a line of the stream is longer than ${LINE_LENGTH_MAX} characters`);
  }
  rest += decoder.decode();
  if (rest.trim() !== '') yield parse(rest);
}

const MANAGED_FIELDS_KEY = ',"managedFields":';

/**
 * Splits the JSON of an object or a watch event into `managedFields` and the rest. They make up half of a pod's JSON. Returns undefined
 * unless `spec` directly follows them. The search strings can't match inside a JSON string, where their quotes would be escaped.
 */
export function splitManagedFields(text: string): { readonly managedFields: string; readonly rest: string } | undefined {
  const start = text.indexOf(`${MANAGED_FIELDS_KEY}[{`);
  if (start < 0) return undefined;
  const end = text.indexOf('},"spec":');
  if (end < start || text.indexOf('}]},"', start) !== end - 2) return undefined;
  return { managedFields: text.slice(start + MANAGED_FIELDS_KEY.length, end), rest: text.slice(0, start) + text.slice(end) };
}

/** Parses an object or a watch event, if possible without `managedFields`. An update that omits them leaves them unchanged on the server. */
export const parseWithoutManagedFields = (text: string): unknown => parseJson(splitManagedFields(text)?.rest ?? text);
