/** Reads inline Markdown. Simple HTML tags become the equivalent formatting, and any other tag, such as `<pod-name>`, stays text. */
import type { MarkedToken, Token } from 'marked';
import { readShownText } from '../expressions.ts';
import { LessonError, type Place } from '../lesson-error.ts';
import type { Inline, Style } from '../lesson.ts';
import { isPage, warn } from '../reading.ts';
import { decodeEmoji, decodeEntities } from './entities.ts';
import { isBlockTag, leadingTag, type Tag } from './html.ts';
import { imageOf, linkOf } from './links.ts';
import { inlineTokens } from './tokens.ts';

const STYLES: readonly (readonly [RegExp, Style])[] = [
  [/^(?:b|strong|mark)$/, 'strong'],
  [/^(?:i|em|u|ins|var|cite|dfn)$/, 'emphasis'],
  [/^(?:s|del|strike)$/, 'del'],
  [/^sub$/, 'sub'],
  [/^sup$/, 'sup'],
];
const CODE = /^(?:code|kbd|samp|tt|pre)$/;
const LINK = /^(?:a|iframe|video|audio)$/;
const WRAPPER = /^(?:span|font|small|big|abbr|q|time|picture|nobr)$/;
const BREAK: Inline = { kind: 'text', text: [' '], isBreak: true };

const literal = (text: string): Inline[] => [{ kind: 'text', text: [text] }];

/** Replaces links with their content. Links can't be nested, which a badge (an image inside a link) would otherwise cause. */
const withoutLinks = (parts: readonly Inline[]): Inline[] => parts.flatMap((part) => (part.kind === 'link' ? part.parts : part));

const codeOf = (parts: readonly Inline[]): Inline[] =>
  parts.flatMap((part) => ('parts' in part ? codeOf(part.parts) : part.isBreak ? part : { kind: 'code', text: part.text }));

/** Converts an inline HTML element. Returns undefined for one that the lab doesn't know. */
function elementOf({ name, attributes: { href, src } }: Tag, parts: Inline[], place: Place): Inline[] | undefined {
  const kind = STYLES.find(([names]) => names.test(name))?.[1];
  if (kind) return [{ kind, parts }];
  if (CODE.test(name)) return codeOf(parts);
  if (LINK.test(name)) return linkOf(href ?? src ?? '', src ? literal(src) : withoutLinks(parts), place);
  return WRAPPER.test(name) ? parts : undefined;
}

function singleTagOf(tag: Tag, place: Place): Inline[] {
  const { name, attributes } = tag;
  if (name === 'br') return [BREAK];
  if (name === 'img') return tag.isEnd ? [] : imageOf(attributes.src ?? '', attributes.alt ?? '', place);
  // Drop block tags, which get here only inside a table cell or heading. The end of a paragraph or list item becomes a line break.
  if (isBlockTag(tag)) return tag.isEnd && /^(?:li|p|summary)$/.test(name) ? [BREAK] : [];
  const isMarkup = (/^(?:a|source)$/.test(name) || WRAPPER.test(name)) && (tag.isEnd || tag.raw.includes('='));
  return isMarkup || name === 'wbr' ? [] : literal(tag.raw);
}

function inlineOf(token: MarkedToken | { type: 'unread'; raw: string }, place: Place): Inline[] {
  switch (token.type) {
    case 'text': {
      const text = decodeEntities(token.raw);
      return [{ kind: 'text', text: readShownText(isPage(place) ? decodeEmoji(text) : text, place) }];
    }
    case 'escape':
      return literal(token.text);
    case 'codespan': {
      const text = isPage(place) ? token.text : token.text.replace(/&(?:lt|gt|quot|#39|amp);/g, decodeEntities);
      return [{ kind: 'code', text: readShownText(text, place) }];
    }
    case 'strong':
    case 'em':
    case 'del':
      return [{ kind: token.type === 'em' ? 'emphasis' : token.type, parts: readInlines(token.tokens, place) }];
    case 'link':
      return linkOf(decodeEntities(token.href), withoutLinks(readInlines(token.tokens, place)), place);
    case 'image':
      return imageOf(token.href, token.text, place);
    case 'br':
      return [BREAK];
    case 'checkbox':
      return [];
    case 'unread':
      warn(place, "this paragraph is shown without formatting, because it's too long: split it");
      return literal(token.raw);
    default:
      return token.raw.startsWith('<!--') ? [] : literal(token.raw);
  }
}

export function readInlines(tokens: readonly Token[], start: Place): Inline[] {
  /** The inline content so far, one entry per token. A start tag has its own entry until its end tag arrives. */
  const read: { readonly parts: Inline[]; readonly opens?: Tag | undefined }[] = [];
  let place = start;
  for (const token of tokens) {
    const tag = token.type === 'html' ? leadingTag(token.raw) : undefined;
    const from = tag?.isEnd ? read.findLastIndex(({ opens }) => opens?.name === tag.name) : -1;
    const content = from < 0 ? undefined : read.slice(from + 1).flatMap(({ parts }) => parts);
    const parts = content && elementOf(read[from]!.opens!, content, place);
    if (parts) read.splice(from, Infinity, { parts });
    else read.push({ parts: tag ? singleTagOf(tag, place) : inlineOf(token as MarkedToken, place), opens: tag?.isEnd ? undefined : tag });
    if (token.raw.includes('\n')) place = { ...place, line: place.line + token.raw.split('\n').length - 1 };
  }
  return read.flatMap(({ parts }) => parts);
}

/** Reads one line of Markdown, such as what a check or a choice says. */
export function readLine(text: string, place: Place): Inline[] {
  if (/\n\s*\n/.test(text.trim())) throw new LessonError(place, `"${text.slice(0, 40)}" has to be one line`);
  return readInlines(inlineTokens(text.trim()), place);
}
