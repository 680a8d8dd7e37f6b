/** Lays out nano's screen: the title bar, the text, the status line or a prompt, and two lines of shortcuts. */
import type { Row } from '../terminal/screen.ts';
import type { Document } from './document.ts';

/** A key and its label in the two help lines, which are filled column by column. */
export type Shortcut = readonly [key: string, label: string];

export interface View {
  readonly document: Document;
  readonly title: string;
  readonly status: string;
  /** The prompt, if any. It replaces the status line and gets the cursor. */
  readonly prompt: { readonly text: string; readonly cursor: number } | undefined;
  readonly shortcuts: readonly Shortcut[];
  readonly hasLineNumbers: boolean;
  readonly tabSize: number;
}

interface Size {
  readonly columns: number;
  readonly rows: number;
}

const SHORTCUT_COLUMNS = 14;
const ROWS_FOR_SHORTCUTS = 6;
const PROGRAM = '  nano';

/** Expands tabs, and shows control characters as `^M`, so that a file can't send commands to the terminal. */
function displayed(line: string, tabSize: number): string {
  let shown = '';
  for (const part of line.replace(/\p{Cs}/gu, '\uFFFD').split(/(\p{Cc})/u)) {
    if (part === '\t') shown += ' '.repeat(tabSize - (shown.length % tabSize));
    else shown += /^\p{Cc}$/u.test(part) ? `^${String.fromCharCode((part.charCodeAt(0) & 0x7f) ^ 0x40)}` : part;
  }
  return shown;
}

const centered = (text: string, columns: number): string => ' '.repeat(Math.max(0, Math.floor((columns - text.length) / 2)));

function titleBar(title: string, columns: number): Row {
  const room = Math.max(4, columns - PROGRAM.length - 3);
  const text = title.length > room ? `...${title.slice(3 - room)}` : title;
  return [{ text: `${PROGRAM} ${centered(text, columns).slice(PROGRAM.length + 1)}${text}`.padEnd(columns), isInverse: true }];
}

function shortcutRows(shortcuts: readonly Shortcut[], columns: number): Row[] {
  const shown = shortcuts.slice(0, 2 * Math.max(1, Math.floor(columns / SHORTCUT_COLUMNS)));
  return [0, 1].map((row) =>
    shown
      .filter((_, index) => index % 2 === row)
      .flatMap(([key, label]) => [{ text: key, isInverse: true }, { text: ` ${label}`.padEnd(SHORTCUT_COLUMNS - key.length) }]),
  );
}

const hasShortcuts = ({ shortcuts }: Pick<View, 'shortcuts'>, { rows }: Size): boolean =>
  shortcuts.length > 0 && rows >= ROWS_FOR_SHORTCUTS;

/** Returns how many screen rows are available for the text. */
export const textHeight = (view: Pick<View, 'shortcuts'>, size: Size): number =>
  Math.max(1, size.rows - (hasShortcuts(view, size) ? 4 : 2));

/** Lays out the screen's rows and the cursor, starting at line `top` of the text. Only the cursor's line scrolls sideways. */
export function layOut(view: View, size: Size, top: number): { rows: Row[]; cursor: { row: number; column: number } } {
  const { document, prompt, tabSize } = view;
  const height = textHeight(view, size);
  const gutter = view.hasLineNumbers ? String(document.lines.length).length + 2 : 0;
  const width = Math.max(2, size.columns - gutter - 1);
  const column = displayed(document.line.slice(0, document.column), tabSize).length;
  const left = column < width ? 0 : column - Math.floor(width / 2);
  const text = Array.from({ length: height }, (_, index): Row => {
    const row = top + index;
    if (row >= document.lines.length) return '';
    const line = displayed(document.lines[row]!, tabSize).slice(row === document.row ? left : 0);
    return [
      { text: gutter > 0 ? `${row + 1} `.padStart(gutter) : '' },
      { text: line.slice(0, width) },
      { text: line.length > width ? '>' : '', isInverse: true },
    ];
  });
  const status = view.status && `[ ${displayed(view.status, 1)} ]`;
  const promptLeft = Math.max(0, (prompt?.cursor ?? 0) - size.columns + 1);
  const bar: Row = prompt
    ? [{ text: displayed(prompt.text, 1).slice(promptLeft).padEnd(size.columns), isInverse: true }]
    : [{ text: centered(status, size.columns) }, { text: status, isInverse: true }];
  return {
    rows: [
      titleBar(displayed(view.title, 1), size.columns),
      ...text,
      bar,
      ...(hasShortcuts(view, size) ? shortcutRows(view.shortcuts, size.columns) : []),
    ],
    cursor: prompt
      ? { row: height + 1, column: prompt.cursor - promptLeft }
      : { row: document.row - top + 1, column: column - left + gutter },
  };
}
