/** Parses the range in front of an Ex command, such as `%`, `.,+3` or `'a;/end/-1`. */
import type { Editor } from '../editor.ts';
import { splitPattern } from '../pattern.ts';
import { findNext, usePattern } from '../search.ts';
import { clamp } from '../text.ts';
import type { Range } from './command.ts';

export async function readAddress(
  editor: Editor,
  text: string,
  current = editor.cursor.row,
): Promise<{ row: number | undefined; rest: string }> {
  const { buffer } = editor;
  const [start, base = ''] = /^\s*(\d+|[.$]|'.)?/.exec(text)!;
  let rest = text.slice(start.length);
  let row =
    base === ''
      ? undefined
      : base === '.'
        ? current
        : base === '$'
          ? buffer.lastRow
          : base[0] === "'"
            ? editor.mark(base[1]!).row
            : Number(base) - 1;
  for (let found; (found = /^\s*(?:([/?])|([-+])(\d*))/.exec(rest));) {
    const [whole, delimiter, sign, digits] = found;
    rest = rest.slice(whole.length);
    row ??= current;
    if (!delimiter) {
      row += Number(`${sign}${digits || 1}`);
      continue;
    }
    const split = splitPattern(rest, delimiter);
    const direction = (editor.search.direction = delimiter === '/' ? 1 : -1);
    const from = { row: clamp(row, 0, buffer.lastRow), column: direction > 0 && row >= 0 ? Infinity : -1 };
    editor.search.offset = '';
    row = (await findNext(editor, usePattern(editor, split.source), from, direction)).start.row;
    rest = split.rest ?? '';
  }
  return { row, rest: rest.trimStart() };
}

export async function readRange(editor: Editor, text: string): Promise<Range & { rest: string }> {
  const rows: number[] = [];
  let current = editor.cursor.row;
  for (let unread = text.replace(/^%/, '1,$$').replace(/^\*/, "'<,'>"); ;) {
    const { row, rest } = await readAddress(editor, unread, current);
    const hasMore = /^[,;]/.test(rest);
    if (row !== undefined || hasMore || rows.length > 0) rows.push(row ?? current);
    if (!hasMore) return { first: rows.at(-2) ?? rows[0] ?? current, last: rows.at(-1) ?? current, addressCount: rows.length, rest };
    if (rest[0] === ';') editor.goToSameByte((current = rows.at(-1)!));
    unread = rest.slice(1);
  }
}
