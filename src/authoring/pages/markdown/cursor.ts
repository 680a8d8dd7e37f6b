/** Finds the lines of a page's tokens. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { splitFrontMatter } from '../front-matter.ts';

/** Returns the tokens without children, in the page's order. A link counts as one, because its code gets no button. */
export function leavesOf(token: Token): Token[] {
  const known = token as MarkedToken;
  if (known.type === 'list') return known.items.flatMap(leavesOf);
  if (known.type === 'table') return [known.header, ...known.rows].flat().flatMap((cell) => cell.tokens.flatMap(leavesOf));
  const { type, title, tokens } = token as Tokens.Generic;
  if (!tokens || type === 'link' || type === 'image') return [token];
  return [...(type === 'callout' ? (title as Token[]) : []), ...tokens].flatMap(leavesOf);
}

/** Follows tokens through the page. They have no positions, and have lost their indentation and `>` signs, so it looks for their words. */
export class Cursor {
  #line = 1;
  #at = 0;

  constructor(private readonly page: string) {
    this.pass(page.slice(0, page.length - splitFrontMatter(page).body.length));
  }

  /** Moves past the text, and returns the line of its first word. */
  pass(text: string): number {
    let first: number | undefined;
    // In a table, `\|` has become `|`.
    for (const [word] of text.matchAll(/[^\s|]+/g)) {
      const start = this.page.indexOf(word, this.#at);
      if (start < 0) continue;
      for (; this.#at < start + word.length; this.#at++) if (this.page[this.#at] === '\n') this.#line++;
      first ??= this.#line;
    }
    return first ?? this.#line;
  }

  /** The attributes after the cursor: MkDocs has them right there, and Jekyll on the next line. */
  get attributes(): string {
    const pattern = /\{[^{}]*\}| *\n *\{:.*/y;
    pattern.lastIndex = this.#at;
    return pattern.exec(this.page)?.[0] ?? '';
  }
}

export const newlinesIn = (text: string): number => text.split('\n').length - 1;
