/** Finds the start tags of a Markdown page, with their lines. Tags in code and in comments don't count. */
import type { Token, Tokens } from 'marked';
import { parseFragment } from 'parse5';
import { Cursor, leavesOf, newlinesIn } from './cursor.ts';
import { isQuotedHtml } from './custom-tags.ts';
import { COMMENT_OR_TAG, LAB_TAG, mentionsLabTag, withLabEndTags } from './lab-tag.ts';
import { parsePage } from './render.ts';
import { elementsIn } from './tree.ts';

interface Tag {
  readonly name: string;
  readonly line: number;
  readonly html: string;
}

export interface LabTag {
  readonly line: number;
  readonly attributes: ReadonlyMap<string, string>;
}

function tagsAmong(page: string, tokens: readonly Token[]): Tag[] {
  const cursor = new Cursor(page);
  return tokens.flatMap(leavesOf).flatMap((token) => {
    const first = cursor.pass(token.raw);
    if (token.type !== 'html' || isQuotedHtml(token as Tokens.HTML)) return [];
    const text = token.raw.trimStart();
    return [...text.matchAll(COMMENT_OR_TAG)].flatMap(({ 0: html, 1: name, index }) =>
      name ? { name: name.toLowerCase(), html, line: first + newlinesIn(text.slice(0, index)) } : [],
    );
  });
}

export function tagsIn(page: string): Tag[] {
  let tags: Tag[] = [];
  try {
    parsePage(page, { onTokens: (tokens) => void (tags = tagsAmong(page, tokens)) });
  } catch (error) {
    // Publishing reports a page that is nested too deeply for the parser.
    if (!(error instanceof RangeError)) throw error;
  }
  return tags;
}

export function labTagsIn(page: string): LabTag[] {
  const tags = mentionsLabTag(page) ? tagsIn(page).filter(({ name }) => name === LAB_TAG) : [];
  return tags.map(({ line, html }) => {
    const attributes = elementsIn(parseFragment(withLabEndTags(html)))[0]?.attrs ?? [];
    return { line, attributes: new Map(attributes.map(({ name, value }) => [name, value])) };
  });
}
