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

/**
 * Parses an object or a watch event, but first cuts `managedFields` out of the text if `spec` directly follows the metadata. They make up
 * half of a pod's JSON, and an update that omits them leaves them unchanged on the server. The two search strings can't match inside a
 * JSON string, where their quotes would be escaped.
 */
export function parseWithoutManagedFields(text: string): unknown {
  const start = text.indexOf(',"managedFields":[{');
  const end = text.indexOf('},"spec":');
  return parseJson(start >= 0 && end > start && text.indexOf('}]},"', start) === end - 2 ? text.slice(0, start) + text.slice(end) : text);
}
