/**
 * The `code` and **bold** markup of catalog texts, and the escapes that keep a user's value from being read as markup. A catalog escapes
 * the values that its texts quote by itself. Other code builds markup with `asCode`, `asBold` and `escapeMarkup`. Pure.
 */

/** The characters that start markup. A bracket starts a chip in a replay's sentence. */
const SYNTAX = '`*[';
/** Their escapes, in the same order. These are noncharacters, which Unicode reserves for a program's internal use. */
const ESCAPES = '\uFDD0\uFDD1\uFDD2';
/** Their placeholders while a text is filled in. They differ from the escapes, because an argument may already have those. */
const PLACEHOLDERS = '\uFDE0\uFDE1\uFDE2';

function replacer(from: string, to: string): (text: string) => string {
  return (text) => [...from].reduce((result, character, at) => result.replaceAll(character, to[at]!), text);
}

export const escapeMarkup = (value: string): string => replacer(SYNTAX, ESCAPES)(value);

/** Restores the users' values in a text, or in one part of it. Call it last, because the result can't be parsed anymore. */
export const unescapeMarkup = (text: string): string => replacer(ESCAPES, SYNTAX)(text);

export const asCode = (value: string): string => `\`${escapeMarkup(value)}\``;

export const asBold = (value: string): string => `**${escapeMarkup(value)}**`;

/** Splits a text so that plain and marked parts take turns. The marked ones keep their delimiters. */
export const splitMarkup = (text: string): string[] => text.split(/(`[^`]+`|\*\*[^*]+\*\*)/);

/** Returns a text as a user reads it, for a tooltip or a screen reader. */
export const withoutMarkup = (text: string): string => unescapeMarkup(text.replace(/`|\*\*/g, ''));

/** Copies lists and plain objects, and applies `change` to every other value in them. */
function mapLeaves(value: unknown, change: (leaf: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map((each) => mapLeaves(each, change));
  const isPlainObject = typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
  if (!isPlainObject) return change(value);
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, mapLeaves(each, change)]));
}

const mapStrings = (value: unknown, change: (text: string) => string): unknown =>
  mapLeaves(value, (leaf) => (typeof leaf === 'string' ? change(leaf) : leaf));

const hasSyntax = (value: unknown): boolean => typeof value === 'string' && [...SYNTAX].some((character) => value.includes(character));

/** Turns the placeholders inside the text's own markup into escapes, and the others back into what they were. */
function resolvePlaceholders(text: string): string {
  return splitMarkup(text)
    .map((part, at) => replacer(PLACEHOLDERS, at % 2 === 1 ? ESCAPES : SYNTAX)(part))
    .join('');
}

function fill(text: (...args: unknown[]) => unknown, args: readonly unknown[]): unknown {
  if (!args.flat().some(hasSyntax)) return text(...args);
  const hidden = mapStrings(args, replacer(SYNTAX, PLACEHOLDERS)) as unknown[];
  return mapStrings(text(...hidden), resolvePlaceholders);
}

/**
 * Returns a catalog whose texts escape each argument that they put inside `code` or **bold** markup. Any other argument stays as it is,
 * because it may be markup itself, or the text may be shown without markup.
 */
export function escapingQuotedValues<Texts>(texts: Texts): Texts {
  return mapLeaves(texts, (text) => {
    if (typeof text !== 'function') return text;
    return (...args: unknown[]) => fill(text as (...args: unknown[]) => unknown, args);
  }) as Texts;
}
