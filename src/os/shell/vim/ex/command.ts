/** The types for an Ex command's definition and for one call of it. */
import type { Editor } from '../editor.ts';

/** The rows that an Ex command applies to, counted from 0. Vim's line 0, which means "above the first line", is row -1. */
export interface Range {
  readonly first: number;
  readonly last: number;
  readonly addressCount: number;
}

export interface Call extends Range {
  readonly name: string;
  readonly hasBang: boolean;
  readonly argument: string;
  readonly register?: string | undefined;
}

export interface ExCommand {
  /** The command's names, separated by spaces and written as in Vim's help, such as `d[elete]`. */
  readonly names: string;
  /**
   * Whether the command takes a range, and its default: `line` for the current line, or `all`. `gap` is like `line`, but also allows line
   * 0.
   */
  readonly range?: 'line' | 'gap' | 'all';
  /**
   * The kind of argument. `words` ends at `|` or a comment, `keys` only at `|`, and `rest` is the rest of the line. `register` is an
   * optional register name and count, as in `:d a 3`.
   */
  readonly takes?: 'count' | 'register' | 'words' | 'keys' | 'rest';
  run(editor: Editor, call: Call): unknown;
}
