/** The Normal and Visual mode commands that are neither motions nor changes. */
import { readCommandLine } from './command-line.ts';
import type { Editor, Prefix } from './editor.ts';
import { undo } from './edits.ts';
import { fail, unsupportedPrefix } from './errors.ts';
import { keysOfText, keyTable, textOfKeys } from './key-names.ts';
import { registerOf, textOf } from './registers.ts';
import { placeCursorRow, scrollHalfPage, scrollLines, scrollPages } from './viewport.ts';
import { selectedRegion } from './region.ts';
import { endVisual, reselect, selectSize, toggleVisual } from './visual.ts';

type Action = (editor: Editor, prefix: Prefix, key: string) => unknown;

const ex =
  (line: string): Action =>
  (editor) => {
    endVisual(editor);
    return editor.modes.runEx(editor, line);
  };

const commandLine: Action = async (editor, { count }) => {
  const range = editor.visual ? "'<,'>" : !count ? '' : count === 1 ? '.' : `.,.+${count - 1}`;
  if (editor.visual) {
    const { start } = selectedRegion(editor);
    endVisual(editor);
    editor.cursor = editor.clamped(start);
  }
  const isTyped = !editor.keyboard.isReplaying;
  const line = await readCommandLine(editor, ':', range);
  try {
    await editor.modes.runEx(editor, line);
  } finally {
    if (line && isTyped) editor.registers.set(':', registerOf(line));
  }
};

const repeatChange: Action = (editor, prefix) => {
  if (editor.visual) fail();
  const change = editor.lastChange ?? fail();
  const count = change.selection ? change.count : (prefix.count ?? change.count);
  // Each time `.` repeats `"1p`, it uses the next numbered register, which holds an older deletion.
  const register = change.register?.replace(/[1-8]/, (digit) => String(Number(digit) + 1)) ?? prefix.register;
  if (change.selection) selectSize(editor, change.selection);
  editor.keyboard.replay([...(register ? ['"', register] : []), ...String(count ?? ''), ...change.keys]);
};

const recordMacro: Action = async ({ keyboard, registers }) => {
  const { recording } = keyboard;
  keyboard.recording = undefined;
  if (recording) return registers.set(recording.register, registerOf(textOfKeys(recording.keys.slice(0, -1))));
  const register = await keyboard.character();
  if (':/?'.includes(register)) unsupportedPrefix(`q${register}`);
  keyboard.recording = /[a-z\d]/i.test(register) ? { register, keys: [] } : fail();
};

const runMacro: Action = async (editor, { count = 1 }) => {
  const typed = await editor.keyboard.character();
  if (typed === '=') unsupportedPrefix('@=');
  const name = (editor.lastMacro = typed === '@' ? (editor.lastMacro ?? fail('E748: No previously used register')) : typed);
  const text = textOf(editor.registers.find(name) ?? fail());
  editor.buffer.work += text.length;
  editor.keyboard.replay(name === ':' ? [':', { paste: text }, 'enter'] : keysOfText(text), { count, canRemap: name !== ':' });
};

const setMark: Action = async (editor) => {
  const name = await editor.keyboard.character();
  if (name === "'" || name === '`') editor.recordJump();
  else editor.buffer.marks.set(/[a-z[\]]/i.test(name) ? name : fail(), editor.cursor);
};

const followJumps: Action = (editor, { count = 1 }, key) => {
  const { jumps } = editor;
  const name = jumps.marks[jumps.index + (key === 'ctrl-o' ? -count : count)] ?? fail();
  const target = editor.mark(name);
  if (jumps.index === jumps.marks.length) editor.recordJump();
  editor.cursor = target;
  // Find the target in the jump list again. If `recordJump` has just replaced its entry with one for the same line, use that newest entry.
  jumps.index = jumps.marks.includes(name) ? jumps.marks.indexOf(name) : jumps.marks.length - 1;
};

const placeCursor: Action = (editor, { count }, key) => {
  if (count) editor.goToRow(count - 1);
  if (!/^z[tzb]$/.test(key)) editor.goToLine(editor.cursor.row);
  placeCursorRow(editor, key === 'zt' || key === 'zenter' ? 'top' : key === 'zb' || key === 'z-' ? 'bottom' : 'middle');
};

const cancel: Action = (editor, _prefix, key) => {
  if (editor.visual) {
    endVisual(editor);
    editor.wantedCell = undefined;
  } else if (key === 'ctrl-c')
    editor.show(
      editor.buffer.isModified
        ? 'Type  :qa!  and press <Enter> to abandon all changes and exit Vim'
        : 'Type  :qa  and press <Enter> to exit Vim',
    );
  else if (editor.resume) editor.resume = undefined;
  else fail();
};

export const ACTIONS = keyTable<Action>([
  [['escape', 'ctrl-c'], cancel],
  [[':'], commandLine],
  [['.'], repeatChange],
  [['u', 'ctrl-r'], (editor, { count = 1 }, key) => (editor.visual ? fail() : undo(editor, key === 'u' ? 'undo' : 'redo', count))],
  [['U'], ({ buffer }) => buffer.restoreLine()],
  [['v'], (editor, { count = 1 }) => toggleVisual(editor, 'characters', count)],
  [['V'], (editor, { count = 1 }) => toggleVisual(editor, 'lines', count)],
  [['ctrl-v', 'ctrl-q'], (editor, { count = 1 }) => toggleVisual(editor, 'block', count)],
  [['gv'], reselect],
  [['q'], recordMacro],
  [['@'], runMacro],
  [['m'], setMark],
  [['ctrl-o', '\t'], followJumps],
  [['ctrl-e', 'ctrl-y'], (editor, { count = 1 }, key) => scrollLines(editor, key === 'ctrl-e' ? count : -count)],
  [['ctrl-d', 'ctrl-u'], (editor, { count }, key) => scrollHalfPage(editor, key === 'ctrl-d' ? 1 : -1, count)],
  [['ctrl-f', 'ctrl-b'], (editor, { count = 1 }, key) => scrollPages(editor, key === 'ctrl-f' ? 1 : -1, count)],
  [['zt', 'zz', 'zb', 'zenter', 'z.', 'z-'], placeCursor],
  [['ctrl-l'], (editor) => (editor.messages = [])],
  [['ctrl-g'], ex('file')],
  [['ctrl-z'], ex('stop')],
  [['ctrl-^'], ex('edit #')],
  [['f1'], ex('help')],
  [['&'], ex('substitute')],
  [['g&'], ex('%substitute//~/&')],
  [['ZZ'], ex('xit')],
  [['ZQ'], ex('quit!')],
]);
