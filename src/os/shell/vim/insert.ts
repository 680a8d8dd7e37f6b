/** Insert and Replace mode read keys until Escape. */
import { isCharacter, type Input } from '../terminal/keys.ts';
import type { Editor } from './editor.ts';
import { markChange } from './edits.ts';
import { fail, LimitError, UnsupportedPrefix, PasteInterruption, unsupported, unsupportedPrefix } from './errors.ts';
import { characterOf, isCancel, keysOfNotation, keysOfText, labelOf, textOfKeys } from './key-names.ts';
import { setOption } from './options.ts';
import { registerOf, textOf } from './registers.ts';
import { characterAt, compare, repeat, type Direction } from './text.ts';
import { Typing } from './typing.ts';
import { followCursor, scrollPages } from './viewport.ts';

interface InsertRequest {
  readonly mode?: 'insert' | 'replace';
  readonly count?: number;
  /** Whether a count repeats the text on new lines, as for `o` and `O`. */
  readonly repeatsLines?: boolean;
  /** Whether Insert mode is resuming after Ctrl+O. Typing then starts a new change. */
  readonly isResumed?: boolean;
  readonly prepare?: (typing: Typing) => void;
}

const EDITING_KEYS: Readonly<Record<string, (typing: Typing) => void>> = {
  '\t': (typing) => typing.tab(),
  'shift-tab': (typing) => typing.tab(),
  enter: (typing) => typing.lineBreak(),
  'ctrl-j': (typing) => typing.lineBreak(),
  backspace: (typing) => typing.erase('character'),
  'ctrl-w': (typing) => typing.erase('word'),
  'ctrl-u': (typing) => typing.erase('line'),
  delete: (typing) => typing.deleteForward(),
  'ctrl-f': (typing) => typing.reindent('!^F'),
  'ctrl-t': (typing) => typing.shift(1),
  'ctrl-d': (typing) => typing.shift(-1),
};

const MOVING_KEYS: Readonly<Record<string, (editor: Editor) => unknown>> = {
  left: (editor) => (editor.cursor = editor.before(editor.cursor)),
  right: (editor) => (editor.cursor = editor.after(editor.cursor)),
  up: (editor) => editor.cursor.row > 0 && editor.goToRow(editor.cursor.row - 1),
  down: (editor) => editor.cursor.row < editor.buffer.lastRow && editor.goToRow(editor.cursor.row + 1),
  home: (editor) => (editor.cursor = { row: editor.cursor.row, column: 0 }),
  end(editor) {
    editor.wantedCell = Infinity;
    editor.goToRow(editor.cursor.row);
  },
  'page-up': (editor) => scrollPages(editor, -1, 1),
  'page-down': (editor) => scrollPages(editor, 1, 1),
};

/** Switches 'paste' if this key is the 'pastetoggle'. */
export function togglePaste({ options }: Editor, key: string): boolean {
  if (!options.pastetoggle || keysOfNotation(options.pastetoggle).join() !== key) return false;
  setOption(options, 'invpaste');
  return true;
}

/**
 * Converts a paste into the keys that `.` and a count replay. As in Vim, a multiline paste is replayed as if typed, but its control
 * characters stay literal.
 */
export const keysOfPaste = (paste: string): Input[] =>
  paste.includes('\n') ? Array.from(paste, (one) => (one === '\n' ? 'enter' : one < ' ' ? { paste: one } : one)) : [{ paste }];

class Insertion {
  readonly typing: Typing;
  /** Whether the cursor was moved during the insert, which cancels the count. */
  hasMoved: boolean;
  #keys: Input[] = [];
  #previousKey: Input | undefined;
  /** The state of Ctrl+N and Ctrl+P: the possible endings of the current word, and the selected one. */
  #completion: { readonly endings: readonly string[]; index: number } | undefined;

  constructor(
    private readonly editor: Editor,
    isResumed: boolean,
  ) {
    this.typing = new Typing(editor);
    this.hasMoved = isResumed;
  }

  /** Handles keys until one ends the mode, and returns that key. */
  async readKeys(): Promise<Input> {
    const { editor } = this;
    for (;;) {
      try {
        editor.keyboard.commandKeys = [];
        if (!editor.keyboard.isReplaying) followCursor(editor);
        const key = await editor.keyboard.input(editor.options.paste ? undefined : 'i');
        editor.messages = [];
        if (isCancel(key) || key === 'ctrl-o') return key;
        if (key !== 'ctrl-n' && key !== 'ctrl-p') this.#completion = undefined;
        if (typeof key === 'object' || isCharacter(key) || EDITING_KEYS[key]) this.#type(key);
        else await this.#command(key);
      } catch (error) {
        // Rethrow these errors to leave Insert mode, so that an interrupted macro doesn't leave the editor in it.
        if (error instanceof LimitError || error instanceof UnsupportedPrefix) throw error;
        if (error instanceof PasteInterruption) this.#type({ paste: error.text });
        else editor.report(error);
      }
    }
  }

  async repeat(times: number, repeatsLines: boolean): Promise<void> {
    const keys = repeatsLines ? ['enter', ...this.#keys] : this.#keys;
    if (times === 0 || this.hasMoved || keys.length === 0) return;
    if (keys.every((key) => typeof key === 'string' && isCharacter(key) && key !== '\t' && key !== ':'))
      return this.typing.literal(repeat(keys.join(''), times));
    for (let done = 0; done < times; done++)
      for (const key of keys) {
        this.#apply(key);
        await this.editor.pace();
      }
  }

  /** Stores the keys so far for `.` and for the `.` register. */
  record(): void {
    const { editor } = this;
    editor.buffer.marks.set('^', editor.cursor);
    if (this.hasMoved && this.#keys.length === 0) return;
    const change = this.hasMoved ? { keys: ['i'] } : editor.lastChange!;
    editor.lastChange = { ...change, keys: [...change.keys, ...this.#keys, 'escape'] };
    editor.registers.set(
      '.',
      registerOf(this.#keys.map((key) => (typeof key === 'object' ? key.paste : key === 'enter' ? '\n' : textOfKeys([key]))).join('')),
    );
    markChange(editor, this.typing.start, editor.cursor);
    this.#keys = [];
  }

  #type(key: Input): void {
    const { row, column } = this.editor.cursor;
    if (row === 0 && column === 0 && (key === 'backspace' || key === 'ctrl-w' || key === 'ctrl-u')) return;
    this.#apply(key);
    for (const one of typeof key === 'object' ? keysOfPaste(key.paste) : [key]) this.#keys.push(one);
  }

  #apply(key: Input): void {
    this.typing.beginEdit();
    if (typeof key === 'object' && key.paste === '\t') this.typing.forgetTypedSpace();
    if (typeof key === 'object') this.typing.literal(key.paste);
    else if (key === 'ctrl-d' && this.#previousKey === '0') this.typing.clearIndent();
    else if (EDITING_KEYS[key]) EDITING_KEYS[key](this.typing);
    else this.typing.character(key);
    this.#previousKey = key;
  }

  async #command(key: string): Promise<void> {
    const { editor } = this;
    const { keyboard, buffer, cursor } = editor;
    if (MOVING_KEYS[key]) this.#move(key);
    else if (key === 'insert') editor.mode = editor.mode === 'insert' ? 'replace' : 'insert';
    else if (key === 'ctrl-n' || key === 'ctrl-p') this.#complete(key === 'ctrl-n' ? 1 : -1);
    else if (key === 'ctrl-r' || key === 'ctrl-a') {
      const name = key === 'ctrl-a' ? '.' : await keyboard.character();
      if (name === '=' || name < ' ') unsupportedPrefix(`<C-R>${name}`);
      this.typing.forgetTypedSpace();
      keyboard.replay(
        keysOfText(textOf(editor.registers.get(name))).map((one) =>
          typeof one === 'object' || isCharacter(one) || EDITING_KEYS[one] ? one : { paste: textOfKeys([one]) },
        ),
      );
    } else if (key === 'ctrl-v' || key === 'ctrl-q') {
      const next = await keyboard.key();
      if (/^[\duxo]$/i.test(next)) unsupportedPrefix('character codes');
      this.#type({ paste: characterOf(next) ?? fail() });
    } else if (key === 'ctrl-g') {
      if ((await keyboard.character()) !== 'u') unsupportedPrefix('this <C-G> command');
      this.typing.breakUndo();
    } else if (key === 'ctrl-y' || key === 'ctrl-e') {
      const row = cursor.row + (key === 'ctrl-y' ? -1 : 1);
      this.#type({ paste: characterAt(buffer.line(row), editor.atCell(row, editor.cursorCell).column) || fail() });
    } else if (!togglePaste(editor, key)) (/^ctrl-[kx\\]$/.test(key) ? unsupportedPrefix : unsupported)(labelOf(key));
  }

  #move(key: string): void {
    const { editor } = this;
    const { cursor: from, wantedCell: oldCell } = editor;
    MOVING_KEYS[key]!(editor);
    const { cursor, wantedCell } = editor;
    if (compare(from, cursor) === 0 && key !== 'home' && key !== 'end') {
      editor.wantedCell = oldCell;
      return;
    }
    editor.cursor = from;
    if (cursor.row !== from.row) this.typing.dropAutoIndent();
    this.record();
    editor.buffer.endStep();
    editor.cursor = cursor;
    editor.wantedCell = wantedCell;
    this.hasMoved = true;
    this.#previousKey = undefined;
    this.typing.noteMove(cursor.row !== from.row);
  }

  #complete(direction: Direction): void {
    const completion = (this.#completion ??= { endings: wordEndings(this.editor, direction), index: 0 });
    const { endings } = completion;
    if (endings.length === 1) fail('Pattern not found');
    for (let left = [...endings[completion.index]!].length; left > 0; left--) this.#type('backspace');
    completion.index = (completion.index + direction + endings.length) % endings.length;
    this.#type({ paste: endings[completion.index]! });
  }
}

/**
 * Returns the suffixes that complete the word before the cursor, in buffer order from the cursor. The first is empty, for no completion.
 */
function wordEndings({ buffer, cursor }: Editor, direction: Direction): string[] {
  const text = [...buffer.between(cursor, buffer.endOf(buffer.lastRow)), ...buffer.between({ row: 0, column: 0 }, cursor)].join('\n');
  const words = text.split(/[^\p{L}\p{N}_]+/u).slice(1);
  const stem = words.pop() ?? '';
  const endings = words.filter((word) => word.startsWith(stem) && word !== stem).map((word) => word.slice(stem.length));
  return ['', ...(direction > 0 ? new Set(endings) : [...new Set(endings.reverse())].reverse())];
}

/** Runs Insert or Replace mode, and returns whether it ended with Escape. Only then is a Visual block insert copied to the other rows. */
export async function insert(
  editor: Editor,
  { mode = 'insert', count = 1, repeatsLines = false, isResumed = false, prepare }: InsertRequest = {},
): Promise<boolean> {
  editor.resume = undefined;
  if (!editor.options.modifiable) fail("E21: Cannot make changes, 'modifiable' is off");
  const insertion = new Insertion(editor, isResumed);
  editor.mode = mode;
  if (!isResumed) editor.messages = [];
  if (editor.options.readonly && !editor.buffer.isModified) editor.show('W10: Warning: Changing a readonly file', 'error');
  let wantedCell: number | undefined;
  try {
    prepare?.(insertion.typing);
    const key = await insertion.readKeys();
    if (key === 'escape') await insertion.repeat(count - 1, repeatsLines);
    const { cursorCell } = editor;
    insertion.typing.dropAutoIndent();
    if (editor.cursorCell !== cursorCell) wantedCell = cursorCell;
    if (key === 'ctrl-o')
      editor.resume = { mode: editor.mode, endRow: editor.cursor.column >= editor.line.length ? editor.cursor.row : undefined };
    return key === 'escape';
  } finally {
    insertion.record();
    if (editor.resume) editor.wantedCell ??= editor.cursorCell;
    else editor.cursor = editor.before(editor.cursor);
    editor.wantedCell ??= wantedCell;
    editor.mode = 'normal';
  }
}
