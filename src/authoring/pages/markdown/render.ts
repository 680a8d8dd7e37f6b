/** Renders a Markdown page as safe HTML. It's a function of the text and its links, and never reads the disk. */
import { Marked, type MarkedExtension, type Token } from 'marked';
import { parseFragment, serialize } from 'parse5';
import { SITE_TEXTS, type SiteTexts } from '#texts/en/site.ts';
import { splitFrontMatter } from '../front-matter.ts';
import { escapeHtml } from '../html.ts';
import { calloutSyntax } from './callouts.ts';
import { codeSyntax, type Highlight, type MarkerReader } from './code.ts';
import { customTagSyntax, isQuotedHtml } from './custom-tags.ts';
import { withEmoji } from './emoji.ts';
import { filterHtml, isKnownTag, type Links } from './filter.ts';
import { componentSyntax, SHORTCODE } from './generators.ts';
import { LAB_TAG, labTagSyntax, withLabEndTags } from './lab-tag.ts';
import { attributeOf, createElement, elementsIn, proseIn, setAttributes, textIn, type Element, type Parent } from './tree.ts';

export interface RenderOptions {
  /** By default, links stay as they're written, and pictures are left out. */
  readonly links?: Links;
  readonly texts?: SiteTexts;
  /** It becomes the page's first-level heading, unless the page has one. */
  readonly title?: string;
  readonly highlight?: Highlight;
  readonly readMarker?: MarkerReader;
}

export interface Heading {
  readonly level: number;
  readonly id: string;
  readonly text: string;
}

export interface Rendered {
  readonly html: string;
  readonly headings: readonly Heading[];
  /** Every ID that a link can point to. */
  readonly anchors: readonly string[];
  /** The start of a component, shortcode or include that only a site generator can run, if the page has one. */
  readonly generatorSyntax?: string;
  /** The names of the tags that were removed, or replaced by a link. */
  readonly dropped: readonly string[];
}

const AS_WRITTEN: Links = { link: (target) => target, picture: () => undefined };

const htmlSyntax: MarkedExtension = {
  walkTokens(token) {
    // After a tag such as <kbd>, the marked library would pass text through unescaped.
    // This is obsolete once render.test.ts passes without it.
    if (token.type === 'text') token.escaped = false;
  },
  tokenizer: {
    // Let a fence end a block of HTML, because authors often leave out the blank line after <summary>.
    html(source) {
      const block = this.rules.block.html.exec(source)?.[0] ?? '';
      const end = /^\s*<(!--|pre\b)/i.test(block) ? -1 : block.search(/\n *(```|~~~)/);
      return end > 0 && { type: 'html', block: true, pre: false, raw: block.slice(0, end), text: block.slice(0, end) };
    },
  },
  renderer: {
    html: (token) =>
      token.text.replace(/<(\/?([a-z][^\s/>]*))/gi, (tag, rest: string, name: string) => {
        const isExample = name.toLowerCase() === LAB_TAG && isQuotedHtml(token);
        return isKnownTag(name) && !isExample ? tag : `&lt;${rest}`;
      }),
    heading({ depth, tokens }) {
      const [, content, id] = /^([^]*?)(?: \{ ?#([\w-]+) ?\})?$/.exec(this.parser.parseInline(tokens))!;
      return `<h${depth}${id ? ` id="${id}"` : ''}>${content}</h${depth}>\n`;
    },
  },
};

/** Returns the ID that GitHub gives to a heading. */
const slugOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

const headingText = (element: Element): string => textIn(element).replace(/\s+/g, ' ').trim();
const headingsIn = (root: Parent): Element[] => elementsIn(root).filter(({ tagName }) => /^h[1-6]$/.test(tagName));

function ensureTitle(root: Parent, title: string): void {
  const headings = headingsIn(root);
  const [first] = headings;
  if (first?.tagName === 'h1') return;
  if (first && withEmoji(headingText(first)) === title) first.tagName = 'h1';
  else root.childNodes.unshift(createElement('h1', {}, title));
}

/** Gives each heading that has a text an ID, and returns those headings. */
function nameHeadings(root: Parent): Element[] {
  const taken = new Set(elementsIn(root).map((element) => attributeOf(element, 'id')));
  const repeats = new Map<string, number>();
  function freeId(slug: string): string {
    let id = slug;
    while (taken.has(id)) id = `${slug}-${repeats.set(slug, (repeats.get(slug) ?? 0) + 1).get(slug)}`;
    taken.add(id);
    return id;
  }
  return headingsIn(root).flatMap((element) => {
    const text = headingText(element);
    if (text === '') return [];
    const id = attributeOf(element, 'id') ?? freeId(slugOf(text) || 'section');
    setAttributes(element, { id });
    return element;
  });
}

interface ParseOptions extends Pick<RenderOptions, 'texts' | 'highlight' | 'readMarker'> {
  /** It may change the tokens before they become HTML. */
  readonly onTokens?: (tokens: readonly Token[]) => void;
  readonly onGeneratorSyntax?: (start: string) => void;
  readonly onDropped?: (name: string) => void;
}

/** Returns a page's HTML as its author wrote it, which isn't safe to show yet. */
export function parsePage(text: string, options: ParseOptions): Parent {
  const { texts = SITE_TEXTS.en, highlight = escapeHtml, readMarker, onTokens, onGeneratorSyntax = () => undefined } = options;
  const components = componentSyntax(text, onGeneratorSyntax);
  const tags = [customTagSyntax(options.onDropped ?? (() => undefined)), labTagSyntax(text)];
  const marked = new Marked(htmlSyntax, ...tags, components, calloutSyntax(texts), codeSyntax(highlight, readMarker), {
    hooks: {
      processAllTokens(tokens) {
        onTokens?.(tokens);
        return tokens;
      },
    },
  });
  return parseFragment(createElement('div', {}, ''), withLabEndTags(marked.parse(splitFrontMatter(text).body, { async: false })), {});
}

export function renderMarkdown(text: string, options: RenderOptions = {}): Rendered {
  const { links = AS_WRITTEN, texts = SITE_TEXTS.en } = options;
  const found: string[] = [];
  const dropped = new Set<string>();
  const onDropped = (name: string): void => void dropped.add(name);
  const root = parsePage(text, { ...options, onDropped, onGeneratorSyntax: (start) => void found.push(start) });
  filterHtml(root, links, texts, onDropped);
  if (options.title !== undefined) ensureTitle(root, options.title);
  // As on GitHub, a heading's ID has the name of its emoji.
  const named = nameHeadings(root);
  const prose = proseIn(root);
  for (const node of prose) node.value = withEmoji(node.value);
  return {
    html: serialize(root),
    dropped: [...dropped],
    headings: named.map((each) => ({ level: Number(each.tagName[1]), id: attributeOf(each, 'id')!, text: headingText(each) })),
    anchors: elementsIn(root).flatMap((element) => attributeOf(element, 'id') ?? []),
    generatorSyntax: found[0] ?? SHORTCODE.exec(prose.map(({ value }) => value).join('\n'))?.[0],
  };
}
