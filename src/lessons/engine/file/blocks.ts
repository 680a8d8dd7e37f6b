/**
 * The Markdown of a lesson as data: paragraphs, lists, tables, quotes, images and commands. Anything else is refused, so that a lesson's
 * text never becomes HTML. `[words](#etcd)` leads to a thing of the lab; `{{ … }}` shows a value of the cluster.
 */
import { lexer, Lexer, type Token, type Tokens } from 'marked';
import { splitCommands } from './commands.ts';
import { readTemplate } from './expressions.ts';
import { fencedAs } from './fences.ts';
import { demandReadable } from './file-text.ts';
import { LessonError, type Place } from './lesson-error.ts';
import type { Block, Inline } from './lesson.ts';

/** The languages of code blocks whose commands can be run. */
const SHELL = ['sh', 'bash', 'shell'];

const sees = /^#([a-z0-9-]+(?:\/[a-z0-9-]+)?)$/;
export const HTTPS_URL = /^https:\/\/[^\s"<>]+$/;
const ownSite = /^\/?[^\s:\\/][^\s:\\]*$/;

/** `&amp;` and the like, which the lexer leaves as they were written. */
const entities: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'", '&amp;': '&' };
const unescaped = (text: string): string => text.replace(/&(?:lt|gt|quot|#39|amp);/g, (each) => entities[each] ?? each);

function linkOf({ href, tokens }: Tokens.Link, place: Place): Inline {
  const parts = inlinesOf(tokens, place);
  const [, target] = sees.exec(href) ?? [];
  if (target !== undefined) return { kind: 'see', target, parts };
  if (HTTPS_URL.test(href)) return { kind: 'link', address: href, parts };
  throw new LessonError(place, `a link must point to a part of the lab (#etcd) or to an https URL, not to "${href}"`);
}

/** A relative address starts from the lesson's folder. */
function imageOf({ href, text }: Tokens.Image, place: Place): Inline {
  const parts = [{ kind: 'text', text: [text] }] as const;
  if (/^data:image\//.test(href)) return { kind: 'image', address: href, parts };
  if (!ownSite.test(href))
    throw new LessonError(place, `an image needs a path on the lab's own site (pictures/pod.png) or a data: URL, not "${href}"`);
  const folder = href.startsWith('/') ? '' : place.file.replace(/[?#].*/, '').replace(/[^/]*$/, '');
  return { kind: 'image', address: folder + href, parts };
}

const isComment = ({ type, raw }: Token): boolean => type === 'html' && raw.replace(/<!--[^]*?-->/g, '').trim() === '';

function inlineOf(token: Token, place: Place): Inline[] {
  switch (token.type) {
    case 'text':
    case 'escape': {
      const { tokens, text } = token as Tokens.Text;
      return tokens ? inlinesOf(tokens, place) : [{ kind: 'text', text: readTemplate(unescaped(text), place) }];
    }
    case 'codespan':
      return [{ kind: 'code', text: readTemplate(unescaped((token as Tokens.Codespan).text), place) }];
    case 'strong':
      return [{ kind: 'strong', parts: inlinesOf((token as Tokens.Strong).tokens, place) }];
    case 'em':
      return [{ kind: 'emphasis', parts: inlinesOf((token as Tokens.Em).tokens, place) }];
    case 'link':
      return [linkOf(token as Tokens.Link, place)];
    case 'image':
      return [imageOf(token as Tokens.Image, place)];
    case 'br':
      return [{ kind: 'text', text: [' '] }];
    case 'html':
      if (isComment(token)) return [];
      throw new LessonError(place, `a lesson can't contain HTML: ${token.raw.trim().slice(0, 40)} (put it in backticks to show it)`);
    default:
      throw new LessonError(place, `a lesson doesn't support this Markdown (${token.type}): ${token.raw.trim().slice(0, 40)}`);
  }
}

function inlinesOf(tokens: readonly Token[], place: Place): Inline[] {
  return tokens.flatMap((token) => inlineOf(token, place));
}

function innerBlocks(tokens: readonly Token[], place: Place): Block[] {
  return tokens.flatMap((token) => {
    const name = token.type === 'code' ? fencedAs(token as Tokens.Code, place) : undefined;
    if (name) throw new LessonError(place, `the block "${name}" can't be inside a list or a quote`);
    return blockOf(token, place);
  });
}

function listOf({ ordered, items }: Tokens.List, place: Place): Block {
  const contents = items.map(({ tokens }) => innerBlocks(tokens, place));
  const nested = contents.map((blocks) => blocks.slice(blocks[0]?.kind === 'paragraph' ? 1 : 0));
  return {
    kind: 'list',
    isOrdered: ordered,
    items: contents.map(([first]) => (first?.kind === 'paragraph' ? first.parts : [])),
    ...(nested.some(({ length }) => length > 0) ? { nested } : {}),
  };
}

function blockOf(token: Token, place: Place): Block[] {
  if (isComment(token)) return [];
  switch (token.type) {
    case 'space':
      return [];
    case 'hr':
      return [{ kind: 'rule' }];
    case 'blockquote':
      return [{ kind: 'quote', blocks: innerBlocks((token as Tokens.Blockquote).tokens, place) }];
    case 'paragraph':
    case 'text':
      return [{ kind: 'paragraph', parts: inlinesOf((token as Tokens.Paragraph).tokens, place) }];
    case 'list':
      return [listOf(token as Tokens.List, place)];
    case 'table': {
      const { header, rows } = token as Tokens.Table;
      const cells = (row: readonly Tokens.TableCell[]): Inline[][] => row.map(({ tokens }) => inlinesOf(tokens, place));
      return [{ kind: 'table', head: cells(header), rows: rows.map(cells) }];
    }
    case 'code': {
      const { lang, text } = token as Tokens.Code;
      if (!SHELL.includes(lang ?? '')) return [{ kind: 'sample', text }];
      return splitCommands(text).map((command) => ({ kind: 'commands', text: readTemplate(command, place), line: place.line + 1 }));
    }
    default:
      return [{ kind: 'paragraph', parts: inlineOf(token, place) }];
  }
}

/** The tokens of a text with the line of each. */
export function tokensOf(text: string, place: Place): { readonly token: Token; readonly place: Place }[] {
  let { line } = place;
  return lexer(text).map((token) => {
    const at = { ...place, line };
    line += token.raw.split('\n').length - 1;
    return { token, place: at };
  });
}

/** Text blocks of a token. */
export const readBlocks = ({ token, place }: { readonly token: Token; readonly place: Place }): Block[] => blockOf(token, place);

/** One line of Markdown: what a check or a choice says. */
export function readLine(text: string, place: Place): Inline[] {
  demandReadable({ text, place });
  if (/\n\s*\n/.test(text.trim())) throw new LessonError(place, `"${text.slice(0, 40)}" has to be one line`);
  return inlinesOf(Lexer.lexInline(text.trim()), place);
}
