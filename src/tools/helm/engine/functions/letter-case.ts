/** Sprig's functions that change case, abbreviate and wrap. */
import { byteCount, goFunction, sliceBytes, type GoFunctions } from '#stdlib/template';
import { checkStringLength, ofString } from './strings.ts';

/** Go maps one character to one, so `ß` stays as it is. */
const mapCharacters = (text: string, map: (char: string) => string): string =>
  text.replace(/[\0-\x7f]+|[^]/gu, (part) => (map(part).length === part.length ? map(part) : part));
const upper = (text: string): string => mapCharacters(text, (part) => part.toUpperCase());
const lower = (text: string): string => mapCharacters(text, (part) => part.toLowerCase());

/** Digits belong to the word before them, unless lowercase letters follow: `Bld4Floor` has two words, and so has `HTTP2xx`. */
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

/** Shortens a text to `width` bytes with ellipses, and keeps the byte at `offset` visible. */
function abbreviate(text: string, offset: number, width: number): string {
  const length = byteCount(text);
  if (length <= width) return text;
  const from = Math.min(offset, length - (width - 3));
  if (from <= 4) return `${sliceBytes(text, 0, width - 3)}...`;
  return `...${from + width - 3 < length ? abbreviate(sliceBytes(text, from), 0, width - 3) : sliceBytes(text, from)}`;
}

function wrap(text: string, columns: number, lineBreak: string, breaksWords: boolean): string {
  const width = Math.max(columns, 1);
  const lines: string[] = [];
  let at = 0;
  while (text.length - at > width) {
    if (text[at] === ' ') {
      at++;
      continue;
    }
    const last = text.slice(at, at + width + 1).lastIndexOf(' ');
    const end = last >= 0 ? at + last : breaksWords ? at + width : text.indexOf(' ', at + width);
    if (end < 0) break;
    lines.push(text.slice(at, end));
    at = last < 0 && breaksWords ? end : end + 1;
  }
  checkStringLength(lines.length * lineBreak.length);
  return [...lines, text.slice(at)].join(lineBreak);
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
  abbrev: goFunction(['int', 'string'], (width, text) => (width < 4 ? text : abbreviate(text, 0, width))),
  abbrevboth: goFunction(['int', 'int', 'string'], (offset, width, text) =>
    width < (offset > 0 ? 7 : 4) ? text : abbreviate(text, offset, width),
  ),
  wrap: goFunction(['int', 'string'], (width, text) => wrap(text, width, '\n', false)),
  wrapWith: goFunction(['int', 'string', 'string'], (width, lineBreak, text) => wrap(text, width, lineBreak || '\n', true)),
};
