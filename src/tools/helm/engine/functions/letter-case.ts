/** Sprig's functions that change case, abbreviate and wrap. */
import { byteCount, goFunction, sliceBytes, type GoFunctions } from '#stdlib/template';
import { checkStringLength, ofString } from './strings.ts';

/** Changes the case of each character, unless that would change the length. As in Go, `ß` stays `ß` instead of becoming `SS`. */
const mapCharacters = (text: string, map: (char: string) => string): string =>
  text.replace(/[\0-\x7f]+|[^]/gu, (part) => (map(part).length === part.length ? map(part) : part));
const upper = (text: string): string => mapCharacters(text, (part) => part.toUpperCase());
const lower = (text: string): string => mapCharacters(text, (part) => part.toLowerCase());

/**
 * Matches one word of an identifier. Digits join the word before them (`Web7` + `Zone`), unless lowercase letters follow (`GPU` + `8gb`).
 */
const WORD = /(?:\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll}))(?:\d+(?![\p{Ll}\d]))?|\d[\p{Ll}\d]*|\p{S}+/gu;

const connected = (text: string, connector: string): string =>
  text
    .replace(WORD, (word, at: number) => (at > 0 && !/[\s\p{P}]/u.test(text[at - 1]!) ? connector : '') + lower(word))
    .replace(/[-_\s]/g, connector);

const pascalCase = (text: string): string =>
  text.replace(/(?:(?<=[^-_\s])([-_\s]*)[-_\s]|(?<![^-_\s]))(\p{Lu}+|[^-_\s])/gu, (_, kept: string | undefined, start: string) => {
    const [first = '', ...others] = start;
    return (kept ?? '') + upper(first) + lower(others.join(''));
  });

/** Takes `width` bytes from around `offset`, and overwrites each end that was cut with three dots. */
function excerpt(offset: number, width: number, text: string): string {
  const excess = byteCount(text) - width;
  if (excess <= 0 || width < (offset > 0 ? 7 : 4)) return text;
  const wanted = Math.min(offset - 3, excess);
  const start = wanted > 1 ? wanted : 0;
  const [before, after] = [start > 0 ? '...' : '', start < excess ? '...' : ''];
  return before + sliceBytes(text, start + before.length, start + width - after.length) + after;
}

/**
 * Wraps a text at spaces into lines of at most `width` characters. `longWords` says whether a longer word is cut or kept whole. The last
 * line keeps as many of its leading spaces as fit.
 */
function splitLines(text: string, width: number, longWords: 'keep' | 'cut'): string[] {
  const fitsFrom = text.length - width;
  if (fitsFrom <= 0) return [text];
  // A line is the longest stretch that fits and ends before a space, or else a long word.
  const line = new RegExp(`([^ ].{0,${width - 1}}(?= )|[^ ]{1,${longWords === 'cut' ? width : ''}}) ?`, 'gs');
  const lines: string[] = [];
  let end = 0;
  for (const match of text.matchAll(line)) {
    if (match.index >= fitsFrom) break;
    lines.push(match[1]!);
    end = match.index + match[0].length;
  }
  if (end < text.length || text.endsWith(' ')) lines.push(text.slice(Math.max(end, fitsFrom)));
  return lines;
}

function joinLines(lines: readonly string[], separator: string): string {
  checkStringLength((lines.length - 1) * separator.length);
  return lines.join(separator);
}

export const CASE_FUNCTIONS: GoFunctions = {
  upper: ofString(upper),
  lower: ofString(lower),
  title: ofString((text) => text.replace(/(?<=^|\s|[^\w\u0080-\u{10ffff}])\p{Ll}/gu, upper)),
  untitle: ofString((text) => text.replace(/(?<!\S)\S/gu, lower)),
  swapcase: ofString((text) => text.replace(/\p{L}/gu, (char) => (char === lower(char) ? upper(char) : lower(char)))),
  snakecase: ofString((text) => connected(text, '_')),
  kebabcase: ofString((text) => connected(text, '-')),
  camelcase: ofString(pascalCase),
  initials: ofString((text) => (text.match(/(?<!\S)\S/gu) ?? []).join('')),
  abbrev: goFunction(['int', 'string'], (width, text) => excerpt(0, width, text)),
  abbrevboth: goFunction(['int', 'int', 'string'], excerpt),
  wrap: goFunction(['int', 'string'], (width, text) => joinLines(splitLines(text, Math.max(1, width), 'keep'), '\n')),
  wrapWith: goFunction(['int', 'string', 'string'], (width, separator, text) =>
    joinLines(splitLines(text, Math.max(1, width), 'cut'), separator || '\n'),
  ),
};
