/**
 * Finds the code of a Markdown page, with its line numbers and markers. It renders the page with the parser that publishes it, and then
 * reads the HTML, as live.js does.
 */
import type { Token, Tokens } from 'marked';
import { markerIn } from '#code-blocks';
import { attributesText, escapeHtml } from '../html.ts';
import { markerInAttributes } from './code.ts';
import { Cursor, leavesOf, newlinesIn } from './cursor.ts';
import { parsePage } from './render.ts';
import { attributeOf, isElement, textIn, type Element, type Parent } from './tree.ts';

type Marker = ReturnType<typeof markerIn>;

export interface Code {
  readonly text: string;
  /** The 1-based line number at which the text starts. */
  readonly line: number;
  readonly isInline?: boolean;
  /** The text after the opening fence, such as `yaml title="pod.yaml"`. */
  readonly info?: string;
  readonly marker: Marker;
}

/** Returns HTML in which each piece of code has its line in `data-line`, or undefined if the token holds no code. */
function numbered(token: Tokens.Generic, line: number, attributes: string): string | undefined {
  const { type, raw, text } = token as Tokens.Generic & { text: string };
  if (type === 'html') {
    return text.replace(/<(?:pre|code)\b(?=([^<>]*>\n)?)/gi, (tag, restOfLine: string | undefined, at: number) => {
      // HTML drops a newline that follows <pre>.
      const dropped = restOfLine && tag.toLowerCase() === '<pre' ? 1 : 0;
      return `${tag} data-line="${line + newlinesIn(text.slice(0, at).trimStart()) + dropped}"`;
    });
  }
  if (type === 'codespan') {
    const lines = raw.replace(/^`+|`+$/g, '').split('\n');
    const code = escapeHtml(lines.map((each) => each.trim()).join('\n'));
    return `<code${attributesText({ 'data-line': String(line), 'data-tabernetes': markerInAttributes(attributes) })}>${code}</code>`;
  }
  if (type !== 'code') return undefined;
  const { codeBlockStyle, lang = '' } = token as Tokens.Code;
  const place = codeBlockStyle ? { 'data-line': String(line) } : { 'data-line': String(line + 1), 'data-info': lang };
  const marker = markerInAttributes(`${lang} ${attributes}`);
  return `<pre${attributesText({ ...place, 'data-tabernetes': marker })}><code>${escapeHtml(text)}</code></pre>`;
}

function numberCode(page: string, tokens: readonly Token[]): void {
  const cursor = new Cursor(page);
  for (const token of tokens.flatMap(leavesOf)) {
    const line = cursor.pass(token.raw);
    const text = numbered(token, line, cursor.attributes);
    if (text !== undefined) Object.assign(token, { type: 'html', text });
  }
}

const markerOf = (element: Element): Marker =>
  markerIn(`tabernetes: ${attributeOf(element, 'data-tabernetes')}`) ?? markerInAttributes(attributeOf(element, 'class') ?? '');

function codeOf(element: Element, line: number, marker: Marker): Code {
  if (element.tagName === 'code') return { text: textIn(element).trim(), line, isInline: true, marker };
  const classes = [element, ...element.childNodes.filter(isElement)].map((each) => attributeOf(each, 'class')).join(' ');
  return { text: textIn(element), line, info: attributeOf(element, 'data-info') ?? /language-(\w+)/.exec(classes)?.[1], marker };
}

function codeBelow(root: Parent): Code[] {
  const found: Code[] = [];
  /** The marker of the latest comment. It applies to the next piece of code. */
  let announced: Marker;
  function visit(parent: Parent, inherited: Marker): void {
    for (const node of parent.childNodes) {
      if ('data' in node) announced = markerIn(node.data) ?? announced;
      if (!isElement(node) || /^h[1-6]$/.test(node.tagName) || attributeOf(node, 'href') !== undefined) continue;
      const line = /^(pre|code)$/.test(node.tagName) ? attributeOf(node, 'data-line') : undefined;
      if (line === undefined) {
        visit(node, node.tagName === 'summary' ? 'skip' : (markerOf(node) ?? inherited));
        continue;
      }
      found.push(codeOf(node, Number(line), markerIn(textIn(node)) ?? markerOf(node) ?? announced ?? inherited));
      announced = undefined;
    }
  }
  visit(root, undefined);
  return found;
}

export function codeInMarkdown(page: string): Code[] {
  try {
    return codeBelow(parsePage(page, { onTokens: (tokens) => numberCode(page, tokens) }));
  } catch (error) {
    // A page that is nested too deeply for the parser shows no code. Publishing it reports that.
    if (error instanceof RangeError) return [];
    throw error;
  }
}
