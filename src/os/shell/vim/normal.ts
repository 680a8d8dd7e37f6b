/** Reads and runs one Normal or Visual mode command: `["x][count]` and then a motion, an operator, a change or an action. */
import { ACTIONS } from './actions.ts';
import { CHANGES } from './changes.ts';
import type { Editor, Prefix } from './editor.ts';
import { remove } from './edits.ts';
import { fail, PasteInterruption, unsupported, unsupportedPrefix } from './errors.ts';
import { insert, keysOfPaste, togglePaste } from './insert.ts';
import { characterOf, isCancel, labelOf } from './key-names.ts';
import type { MapMode } from './keyboard.ts';
import { MOTIONS, type Target } from './motions.ts';
import { OPERATORS, VISUAL_OPERATORS } from './operators.ts';
import { motionRegion, selectedRegion } from './region.ts';
import { readTextObject } from './text-objects.ts';
import { compare } from './text.ts';
import { endVisual, selectionSize, selectObject, swapEnds } from './visual.ts';

interface Command extends Prefix {
  /** The command's key, or both keys for a command such as `gg`. */
  readonly key: string;
  /** The index in `keyboard.commandKeys` where the command's own keys start. */
  readonly keysStart: number;
}

const COUNT_MAX = 999_999_999;

const SYNONYMS: Readonly<Record<string, string>> = {
  left: 'h',
  right: 'l',
  up: 'k',
  down: 'j',
  'ctrl-p': 'k',
  'ctrl-n': 'j',
  'ctrl-j': 'j',
  gup: 'gk',
  gdown: 'gj',
  enter: '+',
  home: '0',
  end: '$',
  delete: 'x',
  insert: 'i',
  'page-up': 'ctrl-b',
  'page-down': 'ctrl-f',
};
const SHORTHANDS: Readonly<Record<string, string>> = { x: 'dl', X: 'dh', D: 'd$', C: 'c$', s: 'cl', S: 'cc', Y: 'yy' };
const VISUAL_SHORTHANDS: Readonly<Record<string, string>> = {
  x: 'd',
  X: 'd',
  D: 'd',
  s: 'c',
  S: 'c',
  C: 'c',
  R: 'c',
  Y: 'y',
  u: 'gu',
  U: 'gU',
  '~': 'g~',
};
/** Unsupported commands that would read a motion, a character or text in Vim. The keys after them must not run as commands. */
const UNSUPPORTED_PREFIXES = /^(Q|g[QRrhHNqw?@'`]|gctrl-h|z[fuy=\d]|ctrl-w[g\d:])$/;
const UNSUPPORTED_MOTIONS = /^([()vV:]|ctrl-v|[g[\]].+)$/;

const multiplied = (a: number | undefined, b: number | undefined): number | undefined => (a && b ? Math.min(COUNT_MAX, a * b) : a || b);

async function readCommand({ keyboard }: Editor, mode: MapMode): Promise<Command> {
  let count: number | undefined;
  let register: string | undefined;
  for (;;) {
    let number: number | undefined;
    let key = await keyboard.key(mode);
    for (; /^[1-9]$/.test(key) || (key === '0' && number); key = await keyboard.key(mode))
      number = Math.min(COUNT_MAX, (number ?? 0) * 10 + Number(key));
    count = multiplied(count, number);
    if (key === '"' && mode !== 'o') {
      register = await keyboard.character();
      if ('+*='.includes(register)) unsupportedPrefix(`the register "${register}`);
      if (!/[\w"\-.:%/]/.test(register)) fail();
      continue;
    }
    const keysStart = keyboard.commandKeys.length - 1;
    if (/^([gzZ[\]]|ctrl-[w\\])$/.test(key)) {
      const second = await keyboard.key();
      key += isCancel(second) ? fail() : second;
    }
    return { key: SYNONYMS[key] ?? key, count, register, keysStart };
  }
}

const labelOfCommand = ({ keyboard }: Editor, { keysStart }: Command): string =>
  keyboard.commandKeys.slice(keysStart).map(labelOf).join('');

async function readReplacement({ keyboard }: Editor): Promise<string> {
  const character = await keyboard.character();
  if (character === '\x16' || character === '\x11') return characterOf(await keyboard.key()) ?? fail();
  return character >= ' ' || /[\t\r\n]/.test(character) ? character : unsupportedPrefix(`r${character}`);
}

async function runOperator(editor: Editor, command: Command): Promise<void> {
  const { keyboard } = editor;
  const { key: operator, register } = command;
  const operatorKeys = keyboard.commandKeys.slice(command.keysStart);
  const next = await readCommand(editor, 'o');
  const count = multiplied(command.count, next.count);
  const key = next.key === operator || next.key === operator.at(-1) ? '_' : next.key;
  const motion = MOTIONS.get(key);
  let target: Target;
  if (motion) target = await motion(editor, { key, operator, count: count ?? 1, hasCount: !!count });
  else if (key === 'i' || key === 'a') target = await readTextObject(editor, key, count ?? 1);
  else return UNSUPPORTED_MOTIONS.test(key) ? unsupportedPrefix(labelOfCommand(editor, command)) : fail();
  if (operator !== 'y') editor.lastChange = { count, register, keys: [...operatorKeys, ...keyboard.commandKeys.slice(next.keysStart)] };
  const region = motionRegion(editor, target, operator);
  editor.cursor = region.start;
  await OPERATORS.get(operator)!(editor, region, { key: operator, count: 1, register });
}

async function runOnSelection(editor: Editor, { key: typed, count, register, keysStart }: Command): Promise<void> {
  const key = VISUAL_SHORTHANDS[typed] ?? typed;
  const visual = editor.visual!;
  const character = key === 'r' ? await readReplacement(editor) : undefined;
  if ((visual.shape === 'block' ? /^[SR]$/ : /^[SRXDCY]$/).test(typed)) editor.visual = { ...visual, shape: 'lines' };
  else if (typed === 'D' || typed === 'C') editor.wantedCell = Infinity;
  const region = selectedRegion(editor, /^[dcypP]$/.test(key));
  // After a put in Visual mode, Vim's `.` repeats only the deletion.
  const change = /^p$/i.test(key) ? { keys: ['d'] } : { count, register, keys: editor.keyboard.commandKeys.slice(keysStart) };
  if (key !== 'y')
    editor.lastChange = { ...change, selection: visual.repeatedCells ? editor.lastChange?.selection : selectionSize(editor) };
  editor.visual = visual;
  endVisual(editor);
  editor.cursor = region.start;
  await (OPERATORS.get(key) ?? VISUAL_OPERATORS.get(key))!(editor, region, { key, count: count ?? 1, register, character });
}

async function runChange(editor: Editor, { key, count, register, keysStart }: Command): Promise<void> {
  const character = key === 'r' ? await readReplacement(editor) : undefined;
  const { lastChange } = editor;
  editor.lastChange = { count, register, keys: key === 'gi' ? ['i'] : editor.keyboard.commandKeys.slice(keysStart) };
  try {
    await CHANGES.get(key)!(editor, { key, count: count ?? 1, register, character });
  } catch (error) {
    if (/^(r|~|g?J)$/.test(key)) editor.lastChange = lastChange;
    throw error;
  }
}

function move(editor: Editor, target: Target): void {
  if (target.from) return selectObject(editor, target);
  if (target.isJump) editor.recordJump(compare(target.to, editor.cursor) !== 0);
  editor.cursor = target.to;
  editor.wantedCell = target.wantedCell;
}

async function dispatch(editor: Editor, command: Command): Promise<unknown> {
  const { key, count } = command;
  if (togglePaste(editor, key)) return;
  if (editor.resume && (key === '0' || key === '^')) editor.resume.endRow = undefined;
  const motion = MOTIONS.get(key);
  if (motion) return move(editor, await motion(editor, { key, count: count ?? 1, hasCount: !!count }));
  if (editor.visual) {
    if (key === 'i' || key === 'a') return selectObject(editor, await readTextObject(editor, key, count ?? 1));
    if (key === 'o' || key === 'O') return swapEnds(editor, key === 'O');
    if (OPERATORS.has(VISUAL_SHORTHANDS[key] ?? key) || VISUAL_OPERATORS.has(key)) return runOnSelection(editor, command);
  } else if (SHORTHANDS[key]) {
    editor.keyboard.replay([...SHORTHANDS[key]]);
    return runOperator(editor, { ...(await readCommand(editor, 'n')), count, register: command.register });
  } else if (OPERATORS.has(key)) return runOperator(editor, command);
  else if (CHANGES.has(key)) return runChange(editor, command);
  const action = ACTIONS.get(key) ?? (UNSUPPORTED_PREFIXES.test(key) ? unsupportedPrefix : unsupported)(labelOfCommand(editor, command));
  return action(editor, command, key);
}

/**
 * Inserts pasted text in Normal or Visual mode. It replaces any selection. Otherwise it goes after the cursor, or before it in the first
 * column.
 */
function paste(editor: Editor, text: string): void {
  const { buffer } = editor;
  let at = editor.cursor.column === 0 ? editor.cursor : editor.after(editor.cursor);
  editor.lastChange = { keys: ['a', ...keysOfPaste(text), 'escape'] };
  if (editor.visual) {
    const region = selectedRegion(editor);
    endVisual(editor);
    remove(editor, region, undefined);
    at = region.shape === 'lines' ? { row: region.start.row, column: 0 } : region.start;
    if (region.shape === 'lines' && !buffer.isEmpty && (at.row > buffer.lastRow || !text.endsWith('\n'))) buffer.splice(at.row, 0, ['']);
  }
  editor.cursor = at;
  editor.cursor = editor.before(buffer.replace(at, at, text));
}

async function resumeInsert(editor: Editor, { mode, endRow }: NonNullable<Editor['resume']>): Promise<void> {
  const after = editor.after(editor.cursor);
  if (after.column === editor.line.length && (after.row === endRow || (editor.wantedCell ?? 0) > editor.cursorCell))
    editor.buffer.cursor = after;
  if (!editor.keyboard.isReplaying) editor.buffer.endStep();
  await insert(editor, { mode, isResumed: true });
}

export async function runNormal(editor: Editor): Promise<void> {
  const { resume } = editor;
  editor.keyboard.commandKeys = [];
  try {
    if (resume?.isDue && !editor.visual) return await resumeInsert(editor, resume);
    await dispatch(editor, await readCommand(editor, editor.visual ? 'v' : 'n'));
  } catch (error) {
    if (!(error instanceof PasteInterruption)) throw error;
    if (error.text) paste(editor, error.text);
  } finally {
    // The one command that Ctrl+O allows has run, so Insert mode resumes next. The exception is `.`, which has only queued the keys of the
    // command to repeat.
    if (resume && editor.keyboard.commandKeys.join('').replace(/^\d+/, '') !== '.') resume.isDue = true;
    if (resume && editor.cursor.column >= editor.line.length) resume.endRow = editor.cursor.row;
    editor.keyboard.commandKeys = [];
    editor.clampCursor();
  }
}
