/** The syntax tree for every dialect except Go's, and helpers that the dialects' parsers share. */

export type Assertion =
  | 'start'
  | 'end'
  /** Perl's `$`: the end, or before a newline that ends the text. */
  | 'lastLineEnd'
  | 'lineStart'
  | 'lineEnd'
  | 'boundary'
  | 'noBoundary'
  | 'wordStart'
  | 'wordEnd'
  | 'noWordBefore'
  | 'noWordAfter';

export interface Repeat {
  readonly type: 'repeat';
  readonly body: Node;
  readonly min: number;
  readonly max: number;
  readonly isLazy: boolean;
}

export type Node =
  | { readonly type: 'character'; readonly code: number; readonly ignoreCase: boolean }
  /** One character of a class; `source` is the class in RE2's syntax. */
  | { readonly type: 'class'; readonly source: string; readonly ignoreCase: boolean }
  | { readonly type: 'assertion'; readonly kind: Assertion }
  | { readonly type: 'sequence' | 'choice'; readonly items: readonly Node[] }
  | { readonly type: 'group'; readonly index: number; readonly body: Node }
  | Repeat
  // RE2 can't express the following nodes, so they need the backtracking matcher.
  | { readonly type: 'look'; readonly isBehind: boolean; readonly isNegated: boolean; readonly body: Node }
  | { readonly type: 'atomic'; readonly body: Node }
  | { readonly type: 'reference'; readonly index: number; readonly ignoreCase: boolean }
  /** `\K`: the reported match starts here. */
  | { readonly type: 'keep' };

/** A parser's output besides the tree. All patterns in a list share it, so their groups are numbered consecutively. */
export interface Collected {
  readonly names: (string | undefined)[];
  readonly warnings: string[];
}

export const ANY = '(?s:.)';
export const NOT_NEWLINE = '[^\\n]';
export const NEWLINE = 10;

/** The names that `[[:name:]]` takes. */
export const CLASS_NAMES: readonly string[] = 'alnum alpha blank cntrl digit graph lower print punct space upper xdigit'.split(' ');
/** The character codes for escapes such as `\n` and `\t`. */
export const CONTROL_ESCAPES: Readonly<Record<string, number>> = { a: 7, f: 12, n: 10, r: 13, t: 9, v: 11 };

export const isWordCode = (code: number): boolean =>
  (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || (code >= 48 && code <= 57) || code === 95;

/** Escapes a character for RE2, so that it's literal both inside and outside of a class. */
export const quoteCode = (code: number): string => (isWordCode(code) ? String.fromCharCode(code) : `\\x{${code.toString(16)}}`);

export const assertion = (kind: Assertion): Node => ({ type: 'assertion', kind });
export const sequence = (items: readonly Node[]): Node => (items.length === 1 ? items[0]! : { type: 'sequence', items });
export const choice = (items: readonly Node[]): Node => (items.length === 1 ? items[0]! : { type: 'choice', items });

export const childrenOf = (node: Node): readonly Node[] => ('items' in node ? node.items : 'body' in node ? [node.body] : []);

/** Whether a node or any node below it passes a test. */
export const contains = (node: Node, test: (node: Node) => boolean): boolean =>
  test(node) || childrenOf(node).some((child) => contains(child, test));

/** A position in a pattern's text. */
export class Cursor {
  at = 0;

  constructor(readonly source: string) {}

  get isDone(): boolean {
    return this.at >= this.source.length;
  }

  sees(text: string): boolean {
    return this.source.startsWith(text, this.at);
  }

  /** Skips `text` if it comes next. */
  take(text: string): boolean {
    const isThere = this.sees(text);
    if (isThere) this.at += text.length;
    return isThere;
  }

  /** Consumes and returns a sticky regular expression's match at the current position, if any. */
  match(sticky: RegExp): RegExpExecArray | undefined {
    sticky.lastIndex = this.at;
    const found = sticky.exec(this.source) ?? undefined;
    if (found) this.at += found[0].length;
    return found;
  }

  /** Reads one code point. The caller has checked that there is one. */
  code(): number {
    const code = this.source.codePointAt(this.at)!;
    this.at += code > 0xffff ? 2 : 1;
    return code;
  }
}
