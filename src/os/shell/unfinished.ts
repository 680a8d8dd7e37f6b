/** Decides whether the text read so far is a complete command, or the shell has to read another line. */
import { exhaustionText } from '#host';
import { parse, type HereDoc } from 'unbash';

function hasOpenHereDocument(node: unknown): boolean {
  if (typeof node !== 'object' || node === null) return false;
  const { type, delimiter, closing } = node as Partial<HereDoc>;
  return type === 'HereDoc' ? delimiter !== undefined && !closing : Object.values(node).some(hasOpenHereDocument);
}

/** Whether the text ends inside a comment. It tests this by appending a quote, which opens a string anywhere but in a comment. */
const endsInComment = (text: string): boolean => unfinishedPart(`${text} "`) !== 'quote';

/** Returns the kind of construct that is still open at the end of the text, or undefined if the command is complete. */
export function unfinishedPart(text: string): 'here-document' | 'quote' | 'backslash' | 'command' | undefined {
  try {
    const { commands, errors = [] } = parse(text);
    if (text.includes('<<') && hasOpenHereDocument(commands)) return 'here-document';
    if (errors.some(({ message }) => message.startsWith('unterminated'))) return 'quote';
    if (text.endsWith('\\') && /(^|[^\\])(\\\\)*\\$/.test(text) && !endsInComment(text)) return 'backslash';
    if (errors[0]?.message.includes('redirect target')) return undefined;
    return errors.some(({ message, pos }) => /^(expected|missing)/.test(message) && pos >= text.trimEnd().length) ? 'command' : undefined;
  } catch (error) {
    // Treat a command that is nested too deeply as complete, so that running it reports the error.
    if (exhaustionText(error) === undefined) throw error;
    return undefined;
  }
}
