/** Renders GitHub's alerts, the `:::` containers of VitePress and Docusaurus, and the admonitions and tabs of MkDocs. */
import type { MarkedExtension, Token, TokenizerThis, Tokens } from 'marked';
import type { SiteTexts } from '#texts/en/site.ts';
import { escapeHtml } from '../html.ts';

type Kind = 'note' | 'tip' | 'important' | 'warning' | 'caution' | 'details';

const KINDS: readonly (readonly [Kind, RegExp])[] = [
  ['tip', /^(tip|hint|success)$/],
  ['important', /^important$/],
  ['warning', /^(warning|attention)$/],
  ['caution', /^(caution|danger|error|failure|bug)$/],
  ['details', /^details$/],
];
/** The containers that only group their content. */
const PLAIN = /^(code-group|raw|v-pre|tabs)$/;
const CONTAINER = /^ {0,3}:{3,} *([\w-]+)(.*)/;
const ADMONITION = /^(!!!|\?\?\?\+?|===[+!]?) +([\w-]*)[^"\n]*(?:"(.*)")? *((?:\n(?: {4}.*|\t.*| *(?=\n)))*)(?:\n|$)/;
const ALERT = /^ {0,3}> ?\[!(note|tip|important|warning|caution)\](.*)((?:\n {0,3}>.*)*)(?:\n|$)/i;

const kindOf = (name: string): Kind => KINDS.find(([, pattern]) => pattern.test(name.toLowerCase()))?.[0] ?? 'note';

/** Returns the index of the line that closes the container in the first line, or the number of lines if none does. */
function closingLine(lines: readonly string[]): number {
  let depth = 0;
  let fence: string | undefined;
  for (const [at, line] of lines.entries()) {
    const ticks = /^\s*(`{3,}(?=[^`]*$)|~{3,})/.exec(line)?.[1];
    if (fence) fence = ticks?.startsWith(fence) ? undefined : fence;
    else if (ticks) fence = ticks;
    else if (CONTAINER.test(line)) depth++;
    else if (/^\s*:{3,}\s*$/.test(line) && --depth === 0) return at;
  }
  return lines.length;
}

interface Callout {
  readonly raw: string;
  readonly name: string;
  readonly title: string;
  readonly body: string;
}

function calloutAt(source: string): Callout | undefined {
  const alert = ALERT.exec(source);
  if (alert) return { raw: alert[0], name: alert[1]!, title: alert[2]!, body: alert[3]!.replace(/^ {0,3}> ?/gm, '') };
  const [raw, sign = '', name = '', title = '', body = ''] = ADMONITION.exec(source) ?? [];
  if (raw && (name || title)) return { raw, name: sign.startsWith('?') ? 'details' : name, title, body: body.replace(/^( {4}|\t)/gm, '') };
  const container = CONTAINER.exec(source);
  if (!container) return undefined;
  const lines = source.split('\n');
  const end = closingLine(lines);
  const written = container[2]!.trim().replace(/^\[(.*)\]$|\{.*\}$/, '$1');
  return { raw: lines.slice(0, end + 1).join('\n'), name: container[1]!, title: written, body: lines.slice(1, end).join('\n') };
}

function tokenizer(this: TokenizerThis, source: string): Tokens.Generic | undefined {
  const found = calloutAt(source);
  if (!found) return undefined;
  const { raw, name, title, body } = found;
  const wasTop = this.lexer.state.top;
  this.lexer.state.top = true;
  const tokens = this.lexer.blockTokens(body, []);
  this.lexer.state.top = wasTop;
  return { type: 'callout', raw, name, title: this.lexer.inline(title.trim()), tokens };
}

export const calloutSyntax = (texts: SiteTexts): MarkedExtension => ({
  extensions: [
    {
      name: 'callout',
      level: 'block',
      // Only the current paragraph is searched, or a long page would take quadratic time.
      start: (source) => /\n(?::{3,} *\w|!!! |\?\?\?\+? )/.exec(source.split('\n\n', 1)[0]!)?.index,
      tokenizer,
      childTokens: ['title', 'tokens'],
      renderer({ name, title, tokens = [] }) {
        const body = this.parser.parse(tokens);
        if (PLAIN.test(name)) return body;
        const kind = kindOf(name);
        const heading = this.parser.parseInline(title as Token[]) || escapeHtml(texts[kind]);
        if (kind === 'details') return `<details><summary>${heading}</summary>${body}</details>\n`;
        return `<div class="callout callout-${kind}"><p class="callout-title">${heading}</p>${body}</div>\n`;
      },
    },
  ],
});
