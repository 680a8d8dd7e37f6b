/** Normalizes a lesson file's text before parsing, and enforces size limits that keep the parsers fast. */
import { LessonError, type Place } from './lesson-error.ts';

/** The maximum file length, in characters. */
export const FILE_LENGTH_MAX = 200_000;
/** The limits on a paragraph's size and on nesting. The Markdown parser's time is quadratic in each. */
const PARAGRAPH_LENGTH_MAX = 50_000;
const PARAGRAPH_LINES_MAX = 500;
const TOO_DEEP = /^(?:[ \t]*(?:>|[-+*][ \t]|\d+[.)][ \t])){40}/;

/** Removes embedded `data:` images, so that they don't count toward the size limits. */
export const withoutImages = (text: string): string => text.replace(/\(data:image\/[a-z+]+;base64,[A-Za-z0-9+/=]+\)/g, '()');

/** Returns the number of a text's last line. */
const lastLine = (text: string): number => text.split('\n').length;

/** A piece of the file, and where it begins. */
interface Piece {
  readonly text: string;
  readonly place: Place;
}

/** Removes the byte order mark and normalizes line endings. Throws LessonError if the text is too long or isn't UTF-8. */
export function plainText(saved: string, file: string): string {
  const { length } = withoutImages(saved);
  if (length > FILE_LENGTH_MAX)
    throw new LessonError({ file, line: 1 }, `a lesson has at most ${FILE_LENGTH_MAX} characters, not ${length}`);
  // Also replace no-break spaces, which come with text copied from a web page. Neither YAML nor a shell treats them as whitespace.
  const text = saved
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replaceAll('\u00A0', ' ');
  const unread = text.search(/[\0\uFFFD]/);
  if (unread >= 0) throw new LessonError({ file, line: lastLine(text.slice(0, unread)) }, "this isn't UTF-8 text: save the file as UTF-8");
  return text;
}

/** Returns the front matter, which may be empty, and the text below it. Throws LessonError. */
export function splitFile(saved: string, file: string): { readonly head: Piece; readonly body: Piece } {
  const lines = plainText(saved, file).split('\n');
  const piece = (from: number, to?: number): Piece => ({ text: lines.slice(from, to).join('\n'), place: { file, line: from + 1 } });
  const first = lines.findIndex((line) => line.trim() !== '');
  const marker = lines[first]?.trimEnd();
  const last = lines.findIndex((line, at) => at > first && line.trimEnd() === marker);
  const head = piece(first + 1, last < 0 ? first + 2 : last);
  // `+++` encloses Hugo's TOML front matter, from which only the title is read.
  if (marker === '+++' && last > 0)
    return { head: { ...head, text: /^title *= *(["']).*\1/m.exec(head.text)?.[0].replace('=', ': ') ?? '' }, body: piece(last + 1) };
  // Treat the block as front matter only if it has fields, because a leading `---` can also be a horizontal rule.
  const hasFields = /^[ {"']*[\w-]+["']? *:/m.test(head.text) || last === first + 1;
  if (marker !== '---' || !hasFields) return { head: piece(0, 0), body: piece(0) };
  if (last < 0) throw new LessonError({ file, line: first + 1 }, 'the front matter has no end: close it with a line of ---');
  return { head, body: piece(last + 1) };
}

/** Throws for text that would take the Markdown parser too long. */
export function checkParserLimits({ text, place }: Piece): void {
  const fail = (at: number, reason: string): never => {
    throw new LessonError({ file: place.file, line: place.line + at }, reason);
  };
  let open: string | undefined;
  let [letters, lines] = [0, 0];
  for (const [at, line] of withoutImages(text).split('\n').entries()) {
    const [, fence, name = ''] = /^ {0,3}(`{3,}|~{3,})([^`~]*)$/.exec(line) ?? [];
    open = open && fence?.startsWith(open) && name.trim() === '' ? undefined : (open ?? fence);
    [letters, lines] = open || /^ *$/.test(line) ? [0, 0] : [letters + line.length, lines + 1];
    if (letters > PARAGRAPH_LENGTH_MAX || lines > PARAGRAPH_LINES_MAX)
      fail(at, `a paragraph has at most ${PARAGRAPH_LENGTH_MAX} characters and ${PARAGRAPH_LINES_MAX} lines: split it`);
    if (!open && TOO_DEEP.test(line) && /[^-*\s]/.test(line)) fail(at, 'these quotes or lists are nested too deeply');
  }
}

/**
 * Matches syntax that an earlier release of the lab parsed as plain text: prompts, admonitions, directives, markers and entities. A file
 * that uses it no longer hashes to the fingerprint that the earlier release stored. See `matchesFingerprint`.
 */
const LATER_SYNTAX =
  /^[ \t>]*(?:(?:[\w.-]+@\S+[$#]|\$|!!!|===) |\?\?\?|:::|\[\^|\{[:%])|> ?\[!|\w&amp;\w|\btabernetes:|&(?!(?:lt|gt|quot|amp|#39);)#?\w+;/m;

export const hasLaterSyntax = (text: string): boolean => LATER_SYNTAX.test(text);
