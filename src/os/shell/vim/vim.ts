/** Simulates Vim 9.0 with one window and no Vim script. Start reading at `runVim`, which sets up the editor and runs the main loop. */
import { UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { readBytes } from '../input.ts';
import type { Programs } from '../program.ts';
import { regexpsFor } from '../regular-expression.ts';
import { withScreen } from '../terminal/screen.ts';
import { Editor } from './editor.ts';
import { Exit, UnsupportedPrefix, VimError } from './errors.ts';
import { openFile } from './ex/file-commands.ts';
import { runEx } from './ex/run.ts';
import { DEFAULTS_SCRIPT, source } from './ex/settings.ts';
import { expandFileName, statOf } from './files.ts';
import { runNormal } from './normal.ts';
import { dropKeys, pageMessages } from './prompts.ts';
import { draw } from './view.ts';
import { followCursor } from './viewport.ts';

const FLAG_SETTINGS = { R: 'readonly', m: 'nowrite', M: 'nowrite nomodifiable', b: 'nofixendofline' };

async function readStartupFile(editor: Editor, options: GivenOptions): Promise<void> {
  const own = ['~/.vimrc', '~/.vim/vimrc', '~/.exrc'].map((name) => expandFileName(editor, name)).find((name) => statOf(editor, name));
  // Use the user's vimrc, or else Vim's defaults. BusyBox's vi gets no defaults, because it has no settings for file types.
  const name =
    options.value('u') ?? (options.has('clean') ? 'DEFAULTS' : (own ?? (editor.environment.process.isBusybox ? 'NONE' : 'DEFAULTS')));
  if (name === 'NONE' || name === 'NORC') return runEx(editor, 'set noruler | syntax off | filetype off');
  return name === 'DEFAULTS' ? runEx(editor, DEFAULTS_SCRIPT) : source(editor, name);
}

async function start(editor: Editor, options: GivenOptions, input: Uint8Array | undefined): Promise<void> {
  const report = (error: unknown): void => editor.report(error);
  for (const command of options.values('cmd')) await runEx(editor, command).catch(report);
  await readStartupFile(editor, options).catch(report);
  for (const [flag, setting] of Object.entries(FLAG_SETTINGS)) if (options.has(flag)) await runEx(editor, `set ${setting}`);
  const names = options.operands.filter((word) => !/^(\+|-$)/.test(word));
  if (input && names.length > 0) throw new UsageError('Too many edit arguments: "-"');
  editor.argumentList = { names, index: 0, mayQuit: names.length < 2 };
  await openFile(editor, names[0] ?? '', input).catch((error: unknown) => {
    throw error instanceof VimError ? new UsageError(error.message) : error;
  });
  editor.buffer.marks.set("'", editor.cursor);
  for (const { name, value } of options.sequence) {
    if (name && (/^[CToOp]$/.test(name) || (name === 'i' && value !== 'NONE'))) editor.show(`Not supported in this vim: -${name}`, 'error');
    const command = name === 'c' ? value : !name && value.startsWith('+') ? value.slice(1) || '$' : '';
    // Start `+/pattern` from line 0, so that it can match in the first line.
    await runEx(editor, command.startsWith('/') && editor.cursor.row === 0 ? `0${command}` : command).catch(report);
  }
}

async function runCommands(editor: Editor): Promise<never> {
  for (;;) {
    try {
      // Don't end the undo step during a macro or a mapping, so that `u` undoes it as a whole.
      if (!editor.keyboard.isReplaying) {
        editor.buffer.endStep();
        followCursor(editor);
        await pageMessages(editor);
        editor.seenMessage = editor.messages[0];
      }
      await runNormal(editor);
    } catch (error) {
      editor.report(error);
      if (error instanceof UnsupportedPrefix) await dropKeys(editor);
    }
  }
}

export async function runVim(process: Tool, programs: Programs, options: GivenOptions): Promise<number> {
  const regexps = await regexpsFor(process);
  const input = options.operands.includes('-') ? await readBytes(process.stdin) : undefined;
  const code = await withScreen(process, async (screen) => {
    const editor = new Editor({ process, programs, regexps, screen }, { runNormal, runEx, draw });
    try {
      await start(editor, options, input);
      return await runCommands(editor);
    } catch (error) {
      if (error instanceof Exit) return error.code;
      throw error;
    }
  });
  if (code === undefined) throw new UsageError('Output is not to a terminal');
  return code;
}
