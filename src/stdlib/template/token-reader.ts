/** Steps through the tokens of a template without its spaces, and reports errors with their file and line. */
import { tokensOf, type Token } from './tokens.ts';

const QUOTED_LENGTH_MAX = 10;

function describe({ kind, text }: Token): string {
  if (kind === 'keyword' || kind === 'dot' || kind === 'nil') return `<${text}>`;
  return JSON.stringify(text.slice(0, QUOTED_LENGTH_MAX)) + (text.length > QUOTED_LENGTH_MAX ? '...' : '');
}

export class TokenReader {
  readonly #tokens: readonly Token[];
  #index = 0;

  constructor(
    readonly file: string,
    readonly source: string,
  ) {
    this.#tokens = tokensOf(source).filter(({ kind }) => kind !== 'space');
  }

  /** The first token that hasn't been taken. */
  get current(): Token {
    return this.#tokens[this.#index]!;
  }

  get following(): Token | undefined {
    return this.#tokens[this.#index + 1];
  }

  /** Whether the current token directly follows the previous one, without a space. */
  get isAttached(): boolean {
    const { at, text } = this.#tokens[this.#index - 1]!;
    return at + text.length === this.current.at;
  }

  take(): Token {
    return this.#tokens[this.#index++]!;
  }

  /** Throws an error that points to the current token. */
  readonly refuse = (message: string): never => {
    throw new Error(`template: ${this.#locate(this.current)}: ${message}`);
  };

  /**
   * Throws an "unexpected … in `context`" error for the current token. If the token is a lexer error, its own message is thrown instead.
   */
  refuseIn(context: string): never {
    const { kind, text } = this.current;
    if (kind !== 'error') return this.refuse(`unexpected ${describe(this.current)} in ${context}`);
    // Find where the action started. Lexing stops at an error, so it's always the last action.
    const start = this.#locate(this.#tokens.findLast((token) => token.kind === 'left')!);
    if (start === this.#locate(this.current)) return this.refuse(text);
    return this.refuse(`${text}${text === 'unclosed action' ? '' : ' in action'} started at ${start}`);
  }

  #locate({ at }: Token): string {
    return `${this.file}:${this.source.slice(0, at).split('\n').length}`;
  }
}
