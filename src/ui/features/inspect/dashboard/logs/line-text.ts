/** A stored line for reading: without the time and level that stand beside it anyway, and cut where the searched words are. */

/** The message of a line of klog or zap, with its fields; the whole line where `query` would not be seen otherwise. */
export function messageOf(text: string, query: string): string {
  const message = text
    .replace(/^[IWEF]\d{4} [\d:.]+ +\d+ \S+\] /, '')
    .replace(
      /^\{"level":"\w+","ts":"[^"]*","msg":"((?:[^"\\]|\\.)*)",?(.*)\}$/,
      (_line, said: string, fields: string) => said + fields.replace(/(?:^|,)"([\w-]+)":/g, ' $1='),
    );
  return message.toLowerCase().includes(query.toLowerCase()) ? message : text;
}

/** Pieces of which every second is `query`, in any case. */
export const piecesOf = (text: string, query: string): string[] =>
  query ? text.split(new RegExp(`(${query.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i')) : [text];
