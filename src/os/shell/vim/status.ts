/** Builds the rows below the text: the command line, messages, the mode and the ruler. */
import type { Row } from '../terminal/screen.ts';
import { textWidth, truncateToWidth } from '#stdlib';
import type { Editor, Message } from './editor.ts';
import { textOfKeys } from './key-names.ts';
import { wrapText } from './layout.ts';
import { spaces, type Position } from './text.ts';
import { bottomRow } from './viewport.ts';
import { selectionSize } from './visual.ts';

const STYLES = { info: undefined, error: '30;41', question: '32', mode: '1' };
const VISUAL_NAMES = { characters: 'VISUAL', lines: 'VISUAL LINE', block: 'VISUAL BLOCK' };
const RULER_WIDTH = 18;
const PENDING_WIDTH = 10;

export const wrappedMessages = ({ messages, environment }: Editor): Message[] =>
  messages.flatMap(({ text, kind }) => wrapText(text, environment.screen.columns).map((row) => ({ text: row, kind })));

function modeText({ mode, visual, resume, options, keyboard }: Editor): string {
  const typing = mode === 'normal' ? resume && `(${resume.mode})` : mode.toUpperCase() + (options.paste ? ' (paste)' : '');
  const name = [typing, visual && VISUAL_NAMES[visual.shape]].filter(Boolean).join(' ');
  return (name && options.showmode ? `-- ${name} --` : '') + (keyboard.recording ? `recording @${keyboard.recording.register}` : '');
}

function ruler(editor: Editor): string {
  const { buffer, cursor, line, view } = editor;
  if (!editor.options.ruler) return '';
  const byte = line === '' && editor.mode === 'normal' ? 0 : new TextEncoder().encode(line.slice(0, cursor.column)).length + 1;
  const cell = editor.cursorCell + 1;
  const below = buffer.lastRow - bottomRow(editor);
  const part = view.top === 0 ? (below > 0 ? 'Top' : 'All') : below > 0 ? `${Math.floor((100 * view.top) / (view.top + below))}%` : 'Bot';
  return (
    `${buffer.isEmpty ? 0 : cursor.row + 1},${byte}${byte === cell ? '' : `-${cell}`} `.padEnd(RULER_WIDTH - 4) + `${part} `.padStart(4)
  );
}

/** Returns the text for 'showcmd': the keys of an incomplete command, or the selection's size. */
function pendingText(editor: Editor): string {
  if (!editor.options.showcmd) return '';
  let text = wrapText(textOfKeys(editor.keyboard.commandKeys), Infinity)[0]!;
  if (!text && editor.visual) {
    const { shape, rows, cells } = selectionSize(editor);
    text = cells === Infinity ? `${rows}` : shape === 'block' ? `${rows}x${cells}` : `${shape === 'lines' || rows > 1 ? rows : cells}`;
  }
  return text && text.slice(-PENDING_WIDTH).padEnd(PENDING_WIDTH + 1);
}

function statusLine(editor: Editor, columns: number): Row {
  const name = `${editor.file.name || '[No Name]'} ${editor.buffer.isModified ? '[+]' : ''}${editor.options.readonly ? '[RO]' : ''}`;
  const right = ruler(editor);
  return [{ text: truncateToWidth(wrapText(name, columns)[0] + spaces(columns), columns - right.length) + right, isInverse: true }];
}

/** Returns the screen rows below the text. `cursor` is set only if the cursor is in these rows, such as on the command line. */
export function statusRows(editor: Editor): { rows: Row[]; cursor?: Position } {
  const { commandLine } = editor;
  const { columns, rows: height } = editor.environment.screen;
  const hasStatusLine = editor.options.laststatus >= 2;
  const above = hasStatusLine ? [statusLine(editor, columns)] : [];
  const messages = wrappedMessages(editor).map(({ text, kind }) => ({ text, style: STYLES[kind] }));
  const rows: Row[] = [...above, ...messages.map((message) => [message])];
  if (commandLine) {
    const { prompt, text, column } = commandLine;
    const before = wrapText(`${prompt}${text.slice(0, column)} `, columns);
    const row = rows.length + before.length - 1;
    const first = Math.max(0, row - height + 1);
    return {
      rows: rows.concat(wrapText(`${prompt}${text} `, columns)).slice(first, first + height),
      cursor: { row: row - first, column: textWidth(before.at(-1)!) - 1 },
    };
  }
  if (messages.length > 1 || editor.messages[0]?.kind === 'question')
    return { rows: rows.slice(-height), cursor: { row: Math.min(height, rows.length) - 1, column: textWidth(messages.at(-1)!.text) } };
  const mode = modeText(editor);
  const left = messages[0] && (!mode || editor.messages[0]!.kind === 'error') ? messages[0] : { text: mode, style: STYLES.mode };
  const right = pendingText(editor) + (hasStatusLine ? '' : ruler(editor));
  const gap = columns - textWidth(left.text) - textWidth(right);
  return { rows: [...above, gap > 0 && right ? [left, { text: spaces(gap) + right.trimEnd() }] : [left]] };
}
