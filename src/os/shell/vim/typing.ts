/** Applies the keys that edit text in Insert and Replace mode, following the indentation options. */
import type { Editor } from './editor.ts';
import { indentWidth, shiftedWidth, whitespace, withIndent, yamlIndent } from './indent.ts';
import { shiftWidth } from './options.ts';
import { Scanner, unmatchedBracket } from './scanner.ts';
import { blanksBefore, columnOf, compare, indentOf, isBlank, spaces, withoutIndent, wordStartBefore, type Position } from './text.ts';

export class Typing {
  /** The position where the current change began. */
  start: Position;
  /**
   * The position where Ctrl+W and Ctrl+U stop once before erasing further. It equals `start` until Ctrl+G u or a move to the right sets
   * `#isStopPinned`.
   */
  #stop: Position;
  #isStopPinned = false;
  #hasMoved = false;
  #hasEdited = false;
  /** Whether this line's indentation was added automatically. It's removed again if nothing is typed. */
  hasAutoIndent = false;
  /** The characters overwritten in Replace mode, which Backspace restores. */
  overwritten: string[] = [];
  /** Whether the user has typed a space. Backspace then erases spaces one by one, even with 'softtabstop'. */
  #hasTypedSpace = false;
  /** Whether the user has changed this line's indentation. Keys such as `:` then no longer reindent it. */
  #isIndentedByHand = false;

  constructor(private readonly editor: Editor) {
    this.start = this.#stop = editor.cursor;
  }

  get #before(): string {
    return this.editor.line.slice(0, this.editor.cursor.column);
  }

  get #isSmart(): boolean {
    const { smartindent, indentexpr, paste } = this.editor.options;
    return smartindent && !indentexpr && !paste;
  }

  /** The number of cells that Tab and Backspace move by, or 0 if soft tabs are off. */
  get #softTab(): number {
    const { options } = this.editor;
    return (options.smarttab && withoutIndent(this.#before) === '') || options.softtabstop < 0 ? shiftWidth(options) : options.softtabstop;
  }

  /** Prepares for an editing key in Insert mode. It opens an undo step even if the key changes nothing. */
  beginEdit(): void {
    this.#followStart();
    if (this.#hasMoved) {
      this.start = this.editor.cursor;
      this.#isStopPinned ||= this.#hasEdited && this.start.column > this.#stop.column;
    }
    this.#hasMoved = false;
    this.#hasEdited = true;
    this.editor.buffer.startStep();
  }

  /** Implements Ctrl+G u. */
  breakUndo(): void {
    this.#followStart();
    this.#isStopPinned = true;
    this.start = this.editor.cursor;
    this.editor.buffer.endStep();
  }

  noteMove(isVertical: boolean): void {
    this.#hasMoved = true;
    this.hasAutoIndent = this.#hasTypedSpace = false;
    this.overwritten = [];
    if (isVertical) this.#isIndentedByHand = false;
  }

  /** Makes Backspace erase a whole soft tab again, instead of one space. Ctrl+V and Ctrl+R call this. */
  forgetTypedSpace(): void {
    this.#hasTypedSpace = false;
  }

  /** Inserts text exactly as it is. */
  literal(text: string): void {
    const { editor } = this;
    let end = editor.cursor;
    for (const character of editor.mode === 'replace' ? text : '') {
      const next = character === '\n' ? end : editor.after(end);
      this.overwritten.push(editor.line.slice(end.column, next.column));
      end = next;
    }
    if (text) editor.cursor = editor.buffer.replace(editor.cursor, end, text);
    if (text.includes('\n')) this.#isIndentedByHand = false;
    // Keep the auto-indent removable only after a multiline paste, and only if removing it wouldn't strip blanks at the paste's end.
    this.hasAutoIndent &&= text.includes('\n') && !isBlank(text.at(-1)) && !isBlank(editor.line[editor.cursor.column]);
  }

  character(character: string): void {
    const { buffer, cursor, options } = this.editor;
    const isFirst = '#}]-'.includes(character) && withoutIndent(this.#before) === '';
    if (this.#isSmart && this.hasAutoIndent && isFirst && character === '#') this.#setIndent(0);
    const open = this.#isSmart && this.hasAutoIndent && isFirst && character === '}' && unmatchedBracket(buffer, cursor, '{}', -1);
    if (open) this.#setIndent(indentWidth(buffer.line(open.row), options));
    if (character === ' ') this.#noteIndenting();
    this.literal(character);
    this.#hasTypedSpace ||= character === ' ';
    if ((isFirst || character === ':') && !this.#isIndentedByHand) this.reindent(isFirst ? `0${character}` : '<:>');
  }

  tab(): void {
    this.#noteIndenting();
    this.#hasTypedSpace = false;
    const { editor } = this;
    const { options, cursor } = editor;
    if (!options.expandtab && !this.#softTab) return this.literal('\t');
    const step = this.#softTab || options.tabstop;
    const cell = editor.cellOf(cursor);
    const from =
      options.expandtab || editor.mode === 'replace' ? cursor : { row: cursor.row, column: blanksBefore(editor.line, cursor.column) };
    const text = whitespace(editor.cellOf(from), cell + step - (cell % step), options);
    this.literal(' ');
    editor.cursor = editor.buffer.replace(from, editor.cursor, text);
    this.#noteAdded(text.length - 1);
    if (!options.expandtab && compare(from, this.start) < 0) this.start = from;
  }

  lineBreak(): void {
    this.#hasTypedSpace = false;
    const { editor } = this;
    const { cursor, line, options } = editor;
    const before = this.#before;
    const lead = this.#leadAfter(before, 'r');
    const rest = options.autoindent || this.#isSmart ? withoutIndent(line.slice(cursor.column)) : line.slice(cursor.column);
    editor.buffer.splice(cursor.row, 1, [this.hasAutoIndent ? before.slice(0, blanksBefore(before, before.length)) : before, lead + rest]);
    this.#noteAdded(1 + lead.length);
    this.#enterLine(cursor.row + 1, lead, 'o');
  }

  openLine(isAbove: boolean): void {
    const { editor } = this;
    const row = editor.cursor.row + (isAbove ? 0 : 1);
    const lead = this.#leadAfter(editor.line, 'o', isAbove);
    editor.buffer.splice(row, 0, [lead]);
    this.#enterLine(row, lead, isAbove ? 'O' : 'o');
    this.start = { row, column: 0 };
  }

  /** Applies the file type's indentation to the current line, unless the key that asks for it isn't in 'indentkeys'. */
  reindent(key?: string): void {
    const { editor } = this;
    if (!editor.options.indentexpr || editor.options.paste || (key && !editor.options.indentkeys.split(',').includes(key))) return;
    this.#setIndent(yamlIndent(editor, editor.cursor.row));
    this.hasAutoIndent ||= withoutIndent(editor.line) === '';
  }

  shift(levels: number): void {
    this.#isIndentedByHand = true;
    this.#hasTypedSpace = false;
    this.#setIndent(shiftedWidth(this.editor.line, levels, this.editor.options, true));
    this.hasAutoIndent &&= withoutIndent(this.editor.line) === '';
  }

  /** Implements `0` followed by Ctrl+D, which removes the `0` and all indentation. */
  clearIndent(): void {
    this.erase('character');
    this.shift(-Infinity);
  }

  erase(unit: 'character' | 'word' | 'line'): void {
    this.#noteIndenting();
    const { editor } = this;
    const { buffer, cursor, line, options } = editor;
    if (unit === 'line') this.#hasTypedSpace = false;
    if (cursor.column === 0) {
      if (cursor.row > 0) this.#eraseTo(buffer.endOf(cursor.row - 1));
      this.hasAutoIndent = false;
      return;
    }
    const { row } = cursor;
    const step = this.#softTab;
    if (unit !== 'character') {
      const indent =
        (options.autoindent || (options.indentexpr && !options.paste)) && indentOf(line).length < cursor.column ? indentOf(line).length : 0;
      const stop = this.#stop.row === row && this.#stop.column < cursor.column ? this.#stop.column : 0;
      this.#eraseTo({ row, column: Math.max(stop, unit === 'word' ? wordStartBefore(line, cursor.column) : indent) });
    } else if (
      step &&
      isBlank(line[cursor.column - 1]) &&
      (!this.#hasTypedSpace || line[cursor.column - 1] === '\t' || (options.smarttab && !withoutIndent(this.#before)))
    ) {
      this.#hasTypedSpace = false;
      const cell = Math.floor((editor.cellOf(cursor) - 1) / step) * step;
      this.#eraseTo({ row, column: Math.max(blanksBefore(line, cursor.column), columnOf(line, cell, options.tabstop)) });
      this.#noteAdded(this.#padTo(cell));
    } else this.#eraseTo(editor.before(cursor));
    this.hasAutoIndent &&= editor.cursor.column > 1;
    if (unit === 'line' && withoutIndent(line.slice(0, cursor.column))) this.reindent();
    if (row === this.#stop.row && editor.cursor.column < this.#stop.column) this.#stop = editor.cursor;
  }

  deleteForward(): void {
    const { buffer, cursor } = this.editor;
    const scanner = new Scanner(buffer, cursor);
    if (scanner.step(1)) buffer.replace(cursor, scanner.position, '');
    this.hasAutoIndent = false;
  }

  dropAutoIndent(): void {
    const { editor } = this;
    const { cursor, line } = editor;
    const end = cursor.column + indentOf(line.slice(cursor.column)).length;
    const start = end === line.length ? blanksBefore(line, end) : cursor.column;
    if (!this.hasAutoIndent) return;
    if (start < end) editor.cursor = editor.buffer.replace({ ...cursor, column: start }, { ...cursor, column: end }, '');
    if (end === line.length - 1) editor.cursor = editor.after(editor.cursor);
    this.hasAutoIndent = false;
  }

  #followStart(): void {
    if (!this.#isStopPinned) this.#stop = this.start;
  }

  /** In Replace mode, records characters that were inserted without overwriting any, so that Backspace just deletes them. */
  #noteAdded(count: number): void {
    if (this.editor.mode === 'replace') for (let done = 0; done < count; done++) this.overwritten.push('');
  }

  /** Inserts spaces until the cursor reaches the screen column `cell`, and returns how many it inserted. */
  #padTo(cell: number): number {
    const { editor } = this;
    const padding = spaces(cell - editor.cellOf(editor.cursor));
    if (padding) editor.cursor = editor.buffer.replace(editor.cursor, editor.cursor, padding);
    return padding.length;
  }

  #noteIndenting(): void {
    this.#isIndentedByHand ||= withoutIndent(this.#before) === '';
  }

  #eraseTo(target: Position): void {
    const { editor } = this;
    if (editor.mode === 'insert') editor.buffer.replace(target, editor.cursor, '');
    else if (target.row < this.start.row) this.overwritten.pop();
    else
      for (
        const scanner = new Scanner(editor.buffer, editor.cursor);
        compare(scanner.position, target) > 0 && this.overwritten.length > 0;
      ) {
        const end = scanner.position;
        scanner.step(-1);
        editor.buffer.replace(scanner.position, end, this.overwritten.pop()!);
      }
    editor.cursor = target;
    if (target.row < this.start.row) this.start = target;
  }

  /** Returns what a new line starts with: its neighbor's indentation, and a comment sign if 'formatoptions' has the flag. */
  #leadAfter(line: string, flag: 'r' | 'o', isAbove = false): string {
    const { options, buffer, cursor } = this.editor;
    const comment = options.formatoptions.includes(flag) && !options.paste ? /^[ \t]*#[ \t]*/.exec(line)?.[0] : undefined;
    if (comment) return comment;
    if (!this.#isSmart) return options.autoindent ? whitespace(0, indentWidth(line, options), options) : '';
    for (let row = cursor.row; !isAbove && line.startsWith('#') && row > 0;) line = buffer.line(--row);
    const isDeeper = isAbove ? /^\s*\}/.test(line) : /\{$|^\s*(if|else|while|do|for|switch)\b(?!.*[;}]$)/.test(line.trimEnd());
    return whitespace(0, indentWidth(line, options) + (isDeeper ? shiftWidth(options) : 0), options);
  }

  #enterLine(row: number, lead: string, key: 'o' | 'O'): void {
    this.#isIndentedByHand = false;
    this.editor.cursor = { row, column: lead.length };
    this.hasAutoIndent = lead !== '' || this.editor.options.autoindent;
    this.reindent(key);
  }

  #setIndent(width: number): void {
    const { editor } = this;
    const { cursor, line, options } = editor;
    const { row } = cursor;
    const indented = withIndent(line, width, options);
    const cell = editor.cellOf(cursor) + width - indentWidth(line, options);
    const growth = indented.length - line.length;
    editor.buffer.setLine(row, indented);
    editor.cursor = {
      row,
      column: cursor.column < indentOf(line).length ? columnOf(indented, cell, options.tabstop) : cursor.column + growth,
    };
    if (cursor.column < indentOf(line).length) this.#padTo(cell);
    if (cursor.column <= indentOf(line).length) {
      if (growth < 0) this.overwritten.splice(growth);
      else this.#noteAdded(growth);
    }
    if (this.start.row === row && this.start.column > 0)
      this.start = { row, column: cursor.column > indentOf(line).length ? Math.max(0, this.start.column + growth) : 0 };
  }
}
