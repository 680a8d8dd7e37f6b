/** Lets a Markdown page have the `<tabernetes-lab>` element, in the forms that authors write it. */
import type { MarkedExtension, Tokens } from 'marked';
import { LAB_ATTRIBUTES } from '#course';

export const LAB_TAG = 'tabernetes-lab';
/** The attributes that can name a file of the course. */
export const FILE_ATTRIBUTES = ['figure', 'lesson', 'task'] as const;
/** A page can frame only the site's own lab, so `src` is missing. */
const ATTRIBUTES = ['id', ...LAB_ATTRIBUTES.filter((name) => name !== 'src')];

/** What follows a tag's name, up to its `>`. A quoted value may have that sign too. */
const TAG_REST = String.raw`(?=[\s/>])(?:"[^"]*"|'[^']*'|[^<>"'])*>`;
/** Matches a comment, or any start tag with its name. */
export const COMMENT_OR_TAG = new RegExp(String.raw`<!--[^]*?-->|<([a-z][a-z\d-]*)${TAG_REST}`, 'gi');
const START_TAG = `<${LAB_TAG}${TAG_REST}`;
/** What shows where scripts don't run, up to a blank line. */
const FALLBACK = String.raw`(?:(?!<${LAB_TAG}|\n\s*\n)[^])*?`;
const ON_OWN_LINES = new RegExp(String.raw`^ {0,3}${START_TAG}(?:${FALLBACK}</${LAB_TAG}\s*>)?[ \t]*(?:\n|$)`, 'i');

/** The element also reads `control-planes` as `controlPlanes`, which HTML turns into lowercase. */
export const isSpellingOf = (attribute: string, name: string): boolean =>
  attribute.replaceAll('-', '') === name.replaceAll('-', '').toLowerCase();

export const isLabAttribute = (attribute: string): boolean => ATTRIBUTES.includes(attribute);

export const mentionsLabTag = (page: string): boolean => page.toLowerCase().includes(`<${LAB_TAG}`);

/** Makes a tag on its own lines a block. Markdown would read a last line of `>` as a quotation, and the text below the tag as HTML. */
export function labTagSyntax(page: string): MarkedExtension {
  function tokenizer(source: string): Tokens.HTML | undefined {
    const raw = ON_OWN_LINES.exec(source)?.[0];
    return raw === undefined ? undefined : { type: 'html', block: true, pre: false, raw, text: raw };
  }
  function start(source: string): number | undefined {
    const at = source.search(new RegExp(`\n {0,3}<${LAB_TAG}`, 'i'));
    return at >= 0 && tokenizer(source.slice(at + 1)) ? at : undefined;
  }
  return mentionsLabTag(page) ? { extensions: [{ name: LAB_TAG, level: 'block', start, tokenizer }] } : {};
}

/** Adds the missing end tags. HTML ignores the slash of `<tabernetes-lab />`, so the element would swallow the rest of the page. */
export function withLabEndTags(html: string): string {
  return html.replace(new RegExp(START_TAG, 'gi'), (tag, at: number) => {
    const [, content = '', slash] = new RegExp(`^([^]*?)<(/?)${LAB_TAG}[\\s/>]`, 'i').exec(html.slice(at + tag.length)) ?? [];
    // HTML also ignores an end tag in a paragraph that starts inside the element.
    const isClosed = slash && content.lastIndexOf('<p>') <= content.lastIndexOf('</p>');
    return isClosed && !tag.endsWith('/>') ? tag : `${tag.replace(/\/>$/, '>')}</${LAB_TAG}>`;
  });
}
