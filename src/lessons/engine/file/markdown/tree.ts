/** Turns Markdown and the HTML in it into one tree. Its elements are named after HTML tags, and carry their line numbers. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { checkParserLimits } from '../file-text.ts';
import { LessonError, type Place } from '../lesson-error.ts';
import { warn } from '../reading.ts';
import { decodeEntities } from './entities.ts';
import { isBlockTag, leadingTag, type Tag } from './html.ts';
import { blockTokens } from './tokens.ts';

export interface Element {
  readonly type: 'element';
  readonly name: string;
  readonly place: Place;
  readonly attributes: Tag['attributes'];
  readonly children: TreeNode[];
}

export interface Code {
  readonly type: 'code';
  readonly place: Place;
  readonly token: Tokens.Code;
  /** The option from a `<!-- tabernetes: … -->` comment or an enclosing element. */
  readonly option: string | undefined;
  /** The Markdown of the previous block and the next two, which may mention a file name for this code. */
  readonly near: { readonly before?: string; readonly after?: string };
}

export interface Paragraph {
  readonly type: 'text';
  readonly place: Place;
  readonly tokens: readonly Token[];
  readonly option?: Code['option'];
}

export type TreeNode = Element | Code | Paragraph;

const DEPTH_MAX = 100;
/**
 * How many lines ahead to search for a token's position. The parser drops some lines, such as repeated link definitions, so counts drift.
 */
const DRIFT_LINES_MAX = 20;
/** Matches the elements that only group or style their content. */
const WRAPPER = /^(?:div|p|section|article|center|figure|figcaption|d[ltd]|thead|tbody|tfoot)$/;
/** Maps a start tag to the open elements that it implicitly closes, as `<li>` closes the previous `<li>`. */
const IMPLIED_ENDS: Readonly<Partial<Record<string, RegExp>>> = { p: /^p$/, li: /^li$/, td: /^t[dh]$/, th: /^t[dh]$/, tr: /^t[rdh]$/ };

export const headingDepth = (node: TreeNode): number => (node.type === 'element' && /^h\d$/.test(node.name) ? Number(node.name[1]) : 0);

const element = (name: string, place: Place, children: TreeNode[] = [], attributes: Tag['attributes'] = {}): Element => ({
  type: 'element',
  name,
  place,
  attributes,
  children,
});

const optionOf = ({ attributes }: Element): string | undefined =>
  attributes['data-tabernetes'] ?? /\btabernetes-(\w+)/.exec(attributes.class ?? '')?.[1];

function textNear(tokens: readonly Token[], at: number): Code['near'] {
  const blocks = (from: number, to: number): string[] => tokens.slice(from, to).flatMap(({ type, raw }) => (type === 'space' ? [] : raw));
  return {
    before: blocks(Math.max(0, at - 2), at).at(-1) ?? '',
    after: blocks(at + 1, at + 5)
      .slice(0, 2)
      .join('\n'),
  };
}

class TreeBuilder {
  readonly #lines: readonly string[];
  readonly #start: Place;
  /** The elements that are open, from the root. */
  readonly #open: Element[] = [];
  /** The index in `#open` at which the current list item or quote begins. The elements before it belong to the enclosing content. */
  #floor = 0;
  /** End tags found inside a list or quote that close an element outside of it. They're applied after that list or quote. */
  readonly #lateEnds: string[] = [];
  #option: string | undefined;

  constructor(text: string, start: Place) {
    [this.#lines, this.#start] = [text.split('\n'), start];
  }

  fill(parent: Element, tokens: readonly Token[]): Element {
    const outerFloor = this.#floor;
    this.#floor = this.#open.push(parent);
    let { line } = parent.place;
    for (const [at, token] of tokens.entries()) {
      line = this.#locate(token, line);
      const place = { ...this.#start, line };
      if (token.type === 'code') this.#addCode(token as Tokens.Code, place, textNear(tokens, at));
      else this.#addToken(token as MarkedToken, place);
      for (const name of this.#lateEnds.splice(0)) this.#end(name);
      line += token.raw.split('\n').length - 1;
    }
    while (this.#open.length > this.#floor) this.#close(false);
    this.#open.pop();
    this.#floor = outerFloor;
    return parent;
  }

  #locate({ raw, type }: Token, line: number): number {
    if (type === 'html') return line;
    const [first, from] = [raw.split('\n', 1)[0]!.trim(), line - this.#start.line];
    const drift = this.#lines.slice(from, from + DRIFT_LINES_MAX).findIndex((each) => each.includes(first));
    return line + Math.max(0, drift);
  }

  #add(node: TreeNode): void {
    this.#open.at(-1)!.children.push(node);
  }

  #addToken(token: MarkedToken | { type: 'admonition'; attributes: Tag['attributes']; tokens: Token[] }, place: Place): void {
    const holding = (name: string, { tokens }: { tokens: Token[] }): Element => element(name, place, [{ type: 'text', place, tokens }]);
    switch (token.type) {
      case 'heading':
        return this.#add({ ...holding(`h${token.depth}`, token), attributes: { source: token.text } });
      case 'hr':
        return this.#add(element('hr', place));
      case 'blockquote':
        return this.#add(this.fill(element('blockquote', place), token.tokens));
      case 'admonition':
        return this.#add(this.fill(element('aside', place, [], token.attributes), token.tokens));
      case 'list':
        return this.#add(this.fill(element(token.ordered ? 'ol' : 'ul', place, [], { start: String(token.start) }), token.items));
      case 'list_item':
        return this.#add(this.fill(element('li', place, [], token.task ? { checked: String(token.checked) } : {}), token.tokens));
      case 'table': {
        const cell = (each: Tokens.TableCell): Element => ({ ...holding('td', each), attributes: { align: each.align ?? undefined } });
        const rows = [token.header, ...token.rows].map((row) => element('tr', place, row.map(cell)));
        return this.#add(element('table', place, rows));
      }
      case 'html':
        return this.#addHtml(token.raw.trim(), place);
      case 'paragraph':
      case 'text':
        return this.#addText(token.tokens ?? [], place);
      default:
    }
  }

  #addCode(token: Tokens.Code, place: Place, near: Code['near'] = {}): void {
    this.#add({ type: 'code', place, token, near, option: this.#takeOption() });
  }

  #takeOption(): Code['option'] {
    const option = this.#option ?? this.#open.map(optionOf).findLast(Boolean);
    this.#option = undefined;
    return option;
  }

  /** Adds a paragraph's text, splitting it wherever it contains a block tag. */
  #addText(all: readonly Token[], place: Place): void {
    const option = this.#takeOption();
    let tokens: Token[] = [];
    const flush = (): void => {
      if (tokens.some(({ raw }) => !/^(?:<\/?br ?\/?>)?$/i.test(raw.trim()))) this.#add({ type: 'text', place, tokens, option });
      tokens = [];
    };
    for (const token of all) {
      const tag = token.type === 'html' ? leadingTag(token.raw) : undefined;
      if (tag && isBlockTag(tag)) {
        flush();
        this.#addHtml(token.raw, place);
      } else if (token.type === 'html' && token.raw.startsWith('<!--')) this.#addHtml(token.raw, place);
      else tokens.push(token);
    }
    flush();
  }

  #addHtml(html: string, place: Place): void {
    const tag = leadingTag(html);
    if (!tag) {
      this.#option = /^<!--\s*tabernetes:\s*(\w+)/.exec(html)?.[1] ?? this.#option;
      if (!html.endsWith('>')) warn(place, 'this comment has no end, so it hides the text below it: close it with -->');
    } else if (tag.name === 'pre') {
      const text = decodeEntities(html.replace(/<\/?(?:pre|code|span|b|i|em|strong)(?:\s[^<>]*)?>/gi, ''));
      const line = place.line + (text.startsWith('\n') ? 1 : 0);
      this.#addCode({ type: 'code', raw: html, codeBlockStyle: 'indented', text: text.replace(/^\n/, '').trimEnd() }, { ...place, line });
    } else if (!isBlockTag(tag)) warn(place, `<${tag.name}> is left out, because HTML never runs in a lesson`);
    else if (tag.isEnd) this.#end(tag.name);
    else if (tag.name === 'hr') this.#add(element('hr', place));
    else {
      while (this.#open.length > this.#floor && IMPLIED_ENDS[tag.name]?.test(this.#open.at(-1)!.name)) this.#close(true);
      if (this.#open.length > DEPTH_MAX) throw new LessonError(place, 'these elements are nested too deeply');
      this.#open.push(element(tag.name, place, [], tag.attributes));
    }
  }

  #end(name: string): void {
    const at = this.#open.findLastIndex((each) => each.name === name);
    if (at >= this.#floor) while (this.#open.length > at) this.#close(true);
    else if (at >= 0) this.#lateEnds.push(name);
  }

  /**
   * Closes the innermost element. If it has no end tag, it ends before the next step heading, so that it doesn't swallow later steps.
   */
  #close(hasEndTag: boolean): void {
    const closed = this.#open.pop()!;
    const next = hasEndTag ? -1 : closed.children.findIndex((child) => [1, 2].includes(headingDepth(child)));
    const after = next < 0 ? [] : closed.children.splice(next);
    for (const node of [...(WRAPPER.test(closed.name) ? closed.children : [closed]), ...after]) this.#add(node);
  }
}

export function readTree(text: string, place: Place): TreeNode[] {
  checkParserLimits({ text, place });
  return new TreeBuilder(text, place).fill(element('', place), blockTokens(text)).children;
}
