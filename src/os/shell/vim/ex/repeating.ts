/** The Ex commands that run other commands. */
import type { Editor } from '../editor.ts';
import { reportGrowth } from '../edits.ts';
import { fail, LimitError, VimError } from '../errors.ts';
import { keysOfText } from '../key-names.ts';
import { splitPattern } from '../pattern.ts';
import { matcherFor, usePattern } from '../search.ts';
import type { Call, ExCommand } from './command.ts';

async function global(editor: Editor, { name, first, last, addressCount, hasBang, argument }: Call): Promise<void> {
  const { buffer } = editor;
  if (!/^[^\w\s\\]/.test(argument)) fail('E148: Regular expression missing from :global');
  const { source: typed, rest } = splitPattern(argument.slice(1), argument[0]!);
  const source = usePattern(editor, typed);
  const command = rest?.trimStart() || 'print';
  const isInverted = hasBang || name === 'vglobal';
  const matcher = matcherFor(editor, source);
  const isWanted = (row: number): boolean => matcher(row, buffer.line(row)).length > 0 !== isInverted;
  if (editor.lastSubstitute) editor.lastSubstitute = { ...editor.lastSubstitute, source };
  if (buffer.flagged) {
    if (addressCount > 0) fail('E147: Cannot do :global recursive with a range');
    return isWanted(editor.cursor.row) ? editor.modes.runEx(editor, command) : undefined;
  }
  const { lastRow } = buffer;
  const flagged = { rows: new Array<boolean>(lastRow + 1).fill(false), first };
  for (let row = first; row <= last; row++) {
    flagged.rows[row] = isWanted(row);
    await editor.pace();
  }
  if (!flagged.rows.includes(true)) return editor.show(`Pattern ${isInverted ? 'found in every line' : 'not found'}: ${source}`);
  editor.recordJump();
  buffer.flagged = flagged;
  const { version } = buffer;
  const { lastSubstitute } = editor;
  try {
    while (editor.buffer === buffer && (flagged.first = flagged.rows.indexOf(true, flagged.first)) >= 0) {
      flagged.rows[flagged.first] = false;
      editor.cursor = { row: flagged.first, column: 0 };
      await editor.modes.runEx(editor, command);
    }
  } finally {
    buffer.flagged = undefined;
  }
  const hasSubstituted = buffer.version !== version && editor.lastSubstitute !== lastSubstitute;
  if (hasSubstituted) editor.goToLine(editor.cursor.row);
  reportGrowth(editor, buffer.lastRow - lastRow);
}

async function normal(editor: Editor, { first, last, addressCount, hasBang, argument }: Call): Promise<void> {
  const { keyboard, resume } = editor;
  const keys = keysOfText(argument || fail('E471: Argument required'));
  editor.resume = undefined;
  await keyboard.isolated(async () => {
    for (let row = first; row <= last; row++) {
      if (addressCount > 0) editor.cursor = editor.clamped({ row, column: 0 });
      keyboard.replay(keys, { canRemap: !hasBang });
      while (keyboard.isReplaying) await editor.modes.runNormal(editor).catch((error: unknown) => editor.report(error));
    }
  });
  editor.resume = resume;
}

async function silent(editor: Editor, { hasBang, argument }: Call): Promise<void> {
  const messages = [...editor.messages];
  try {
    await editor.modes.runEx(editor, argument);
  } catch (error) {
    if (!hasBang || !(error instanceof VimError) || error instanceof LimitError) throw error;
  }
  editor.messages = messages;
}

export const REPEATING_COMMANDS: readonly ExCommand[] = [
  { names: 'g[lobal] v[global]', range: 'all', takes: 'rest', run: global },
  { names: 'norm[al]', range: 'line', takes: 'rest', run: normal },
  { names: 'sil[ent]', takes: 'rest', run: silent },
];
