/** Splits text so that characters without a glyph can be shown by their code points. Pure. */

/**
 * Matches control and format characters (escape, direction marks, zero width), unusual spaces, and runs of ordinary spaces long enough to
 * push text out of sight.
 */
const INVISIBLE = /( {40,}|(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}])/u;

/** A run of ordinary text, or the name of an invisible character: `U+001B`, `U+0020×80`. */
interface TextPart {
  readonly text: string;
  readonly isCodePoint: boolean;
}

function nameOf(invisible: string): string {
  const name = `U+${invisible.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
  return invisible.startsWith(' ') ? `${name}×${invisible.length}` : name;
}

export const visibleParts = (text: string): TextPart[] =>
  text
    .split(INVISIBLE)
    .map((part, at) => (at % 2 === 0 ? { text: part, isCodePoint: false } : { text: nameOf(part), isCodePoint: true }))
    .filter((part) => part.text !== '');
