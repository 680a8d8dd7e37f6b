/** A stored line for reading: without the time and level that stand beside it anyway, and cut where the searched words are. */

/** The message of a line of klog or zap, with its fields; the whole line where `words` would not be seen otherwise. */
export function messageOf(text: string, words: string): string {
  const message = text
    .replace(/^[IWEF]\d{4} [\d:.]+ +\d+ \S+\] /, '')
    .replace(
      /^\{"level":"\w+","ts":"[^"]*","msg":"((?:[^"\\]|\\.)*)",?(.*)\}$/,
      (_line, said: string, fields: string) => said + fields.replace(/(?:^|,)"([\w-]+)":/g, ' $1='),
    );
  return message.toLowerCase().includes(words.toLowerCase()) ? message : text;
}

/** Pieces of which every second is `words`, in any case. */
export const piecesOf = (text: string, words: string): string[] =>
  words ? text.split(new RegExp(`(${words.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i')) : [text];
