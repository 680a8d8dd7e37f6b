/** A token stream for the SQL and mongosh parsers. */
import { unsupported } from './wire.ts';

const DEPTH_MAX = 100;

/** A cursor over a statement's tokens. Its parse errors include the text `known`, which describes the supported syntax. */
export class Tokens {
  at = 0;
  private depth = 0;
  private readonly words: readonly RegExpExecArray[];

  constructor(
    private readonly text: string,
    pattern: RegExp,
    private readonly known: string,
  ) {
    this.words = [...text.matchAll(pattern)].filter(([word]) => !/^(--|\/[*/]|#|;)/.test(word));
  }

  /** Returns a token without consuming it, or an empty string after the last token. */
  peek(ahead = 0): string {
    return this.words[this.at + ahead]?.[0] ?? '';
  }

  next(): string {
    const word = this.peek() || this.fail();
    this.at++;
    return word;
  }

  /** Consumes and returns the first lowercase phrase that matches the next tokens. */
  take(...phrases: string[]): string | undefined {
    const found = phrases.find((phrase) => phrase.split(' ').every((word, ahead) => this.peek(ahead).toLowerCase() === word));
    this.at += found?.split(' ').length ?? 0;
    return found;
  }

  need(...phrases: string[]): string {
    return this.take(...phrases) ?? this.fail();
  }

  /** Parses comma-separated items, and consumes `closing` if it's given. */
  list<Item>(item: () => Item, closing?: string): Item[] {
    const items: Item[] = [];
    do if (this.peek() !== closing) items.push(this.nested(item));
    while (this.take(','));
    if (closing) this.need(closing);
    return items;
  }

  nested<Item>(item: () => Item): Item {
    if (++this.depth > DEPTH_MAX) this.fail();
    const read = item();
    this.depth--;
    return read;
  }

  /** Returns the source text from the token at index `from` up to the last consumed token. */
  since(from: number): string {
    const last = this.words[this.at - 1]!;
    return from < this.at ? this.text.slice(this.words[from]!.index, last.index + last[0].length) : '';
  }

  skipRest(): void {
    this.at = this.words.length;
  }

  fail(from = this.at): never {
    throw unsupported(this.text.slice(this.words[from]?.index ?? 0), this.known);
  }
}

/** Resolves backslash escapes. */
export const unescaped = (text: string): string =>
  text.replace(/\\([^])/g, (_, letter: string) => (letter === 'n' ? '\n' : letter === 't' ? '\t' : letter));

export const named = <Item extends { readonly name: string }>(items: readonly Item[], name: string | undefined): Item | undefined =>
  items.find((item) => item.name === name);
