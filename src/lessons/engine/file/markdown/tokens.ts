/**
 * Splits Markdown into tokens. It departs from CommonMark in two ways: an HTML block is only its tag, so the Markdown after it is still
 * read, and the admonitions of site generators become `<aside>` elements or quotes.
 */
import { Lexer, Marked, Tokenizer, type Token, type TokenizerExtension } from 'marked';
import { withoutImages } from '../file-text.ts';
import { isBlockTag, leadingTag } from './html.ts';

/** A paragraph with more formatting characters than this stays plain text, because the parser's time is quadratic in their number. */
const MARKS_MAX = 300;
const FORMATTED_LENGTH_MAX = 10_000;

/** Matches a `:::note Title` admonition, as in VitePress and Docusaurus, and captures its kind and title. Hugo uses shortcodes instead. */
const COLONS = /^:{3,} *\{?([a-z][\w-]*)\}?(.*)$/i;
const SHORTCODE = /^\{\{[<%] *(\/?)(note|notice|hint|tip|info|alert|callout|caution|warning|admonition|details|expand)\b([^{}]*)[>%]\}\}$/;
/** Matches Jekyll's attribute lists and raw tags, which are instructions for the site generator rather than content. */
const DIRECTIVE = /^(?:\{:[^{}]*\}|\{%-? *(?:end)?raw *-?%\})$/;

export const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1).toLowerCase();

function aside(kind: string, title: string | undefined): string {
  const label = title || (kind === 'code-group' ? '' : capitalized(kind));
  return `<aside title="${label.replace(/["<>]/g, (mark) => `&#${mark.charCodeAt(0)};`)}"${/^(?:details|expand)$/.test(kind) ? ' folded=""' : ''}>`;
}

function tagFor(line: string): string | undefined {
  if (/^:{3,}$/.test(line)) return '</aside>';
  if (DIRECTIVE.test(line)) return '';
  const [, kind, title = ''] = COLONS.exec(line) ?? [];
  if (kind) return aside(kind, title.trim().replace(/^\[(.*)\]$/, '$1'));
  const [, slash, name, parameters = ''] = SHORTCODE.exec(line) ?? [];
  if (!name) return undefined;
  return slash ? '</aside>' : aside(/^ (\w+)(?: |$)/.exec(parameters)?.[1] ?? name, /(?:title=| )"([^"]*)"/.exec(parameters)?.[1]);
}

/** Rewrites site generators' admonition markers as HTML tags, except inside code blocks. Line numbers are preserved. */
function withAsides(text: string): string {
  let open: string | undefined;
  const rewritten = (line: string): string => {
    const trimmed = line.trim();
    const [, fence, info] = /^(?:(?:[-*+]|\d+[.)]) +)?(`{3,}|~{3,})([^`~]*)$/.exec(trimmed) ?? [];
    if (fence && !open) open = fence;
    else if (open && fence?.startsWith(open) && info === '') open = undefined;
    if (open) return line;
    const tag = tagFor(trimmed);
    // Escape a footnote's colon, or the parser would take the footnote for a link definition.
    return tag === undefined ? line.replace(/^(\[\^\w+\]): (?=\S+$)/, '$1\\: ') : line.slice(0, line.indexOf(trimmed)) + tag;
  };
  return text.split('\n').map(rewritten).join('\n');
}

/** Parses MkDocs blocks with indented content: `!!! note "Title"`, the collapsible `??? note`, and the tab `=== "Title"`. */
const indentedAdmonition: TokenizerExtension = {
  name: 'admonition',
  level: 'block',
  tokenizer(source) {
    const [raw, marker, head = '', body = ''] = /^(!!!|\?\?\?\+?|===) ([\w"].*)((?:\n+(?: {4}|\t).*)*)/.exec(source) ?? [];
    if (raw === undefined || (body === '' && !head.includes('"'))) return undefined;
    const title = /"(.*)"/.exec(head)?.[1] ?? capitalized(head.split(' ')[0]!);
    const attributes = { title, ...(marker === '???' && { folded: '' }) };
    return { type: 'admonition', raw, attributes, tokens: this.lexer.blockTokens(body.replace(/^(?: {4}|\t)/gm, ''), []) };
  },
};

/** Returns the HTML at the start of `source`, if it's a comment, a raw element such as `<pre>`, or a single block tag. */
function leadingHtml(source: string): string | undefined {
  const indent = /^ {0,3}(?=<)/.exec(source)?.[0];
  if (indent === undefined) return undefined;
  const rest = source.slice(indent.length);
  const tag = leadingTag(rest);
  const html = /^<!--[^]*?(?:-->|$)|^<(script|style|pre|svg|textarea)[\s>][^]*?(?:<\/\1>|$)/i.exec(rest)?.[0];
  const found = html ?? (tag && isBlockTag(tag) ? tag.raw : undefined);
  // Also consume the next line's indentation, so that indented content below the tag isn't parsed as a code block.
  return found && indent + found + /^[ \t]*(?:\n(?: {4}|\t)[ \t]*(?=[^\s`~]))?/.exec(rest.slice(found.length))![0];
}

function createLexer(): Lexer {
  const tokenizer = new Tokenizer();
  tokenizer.html = (source) => {
    const raw = leadingHtml(source);
    return raw === undefined ? undefined : { type: 'html', block: true, pre: false, raw, text: raw };
  };
  const lexer = new Lexer({ ...new Marked({ extensions: [indentedAdmonition] }).defaults, tokenizer });
  const readInline = lexer.inlineTokens.bind(lexer);
  lexer.inlineTokens = (source, tokens = []) => {
    const text = withoutImages(source);
    if (text.length <= FORMATTED_LENGTH_MAX && (text.match(/[*_~[<]/g)?.length ?? 0) <= MARKS_MAX) return readInline(source, tokens);
    tokens.push({ type: 'unread', raw: source });
    return tokens;
  };
  return lexer;
}

export const blockTokens = (text: string): Token[] => createLexer().lex(withAsides(text));

export const inlineTokens = (text: string): Token[] => createLexer().inlineTokens(text);
