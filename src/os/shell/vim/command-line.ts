/** Command-line mode reads the text after `:`, `/` or `?`, with editing keys, history and file name completion. */
import { isCharacter } from '../terminal/keys.ts';
import type { Editor } from './editor.ts';
import { fail, VimError } from './errors.ts';
import { completeFileName } from './files.ts';
import { characterOf, isCancel, labelOf } from './key-names.ts';
import { splitPattern } from './pattern.ts';
import { findNext, wordAtCursor } from './search.ts';
import { checkSize, nextColumn, previousColumn, wordStartBefore } from './text.ts';

type Line = NonNullable<Editor['commandLine']>;

function replace(line: Line, from: number, to: number, text = ''): void {
  checkSize(line.text.length + text.length);
  line.text = line.text.slice(0, from) + text + line.text.slice(to);
  line.column = from + text.length;
}

async function edit(editor: Editor, line: Line, key: string): Promise<void> {
  const { text, column } = line;
  if (isCharacter(key)) replace(line, column, column, key);
  else if (key === 'backspace' || (key === 'delete' && column === text.length)) replace(line, previousColumn(text, column), column);
  else if (key === 'delete') replace(line, column, nextColumn(text, column));
  else if (key === 'ctrl-w') replace(line, wordStartBefore(text, column), column);
  else if (key === 'ctrl-u') replace(line, 0, column);
  else if (key === 'left') line.column = previousColumn(text, column);
  else if (key === 'right') line.column = nextColumn(text, column);
  else if (key === 'home' || key === 'ctrl-b') line.column = 0;
  else if (key === 'end' || key === 'ctrl-e') line.column = text.length;
  else if (key === 'ctrl-v' || key === 'ctrl-q' || key === 'ctrl-r') {
    const next = await editor.keyboard.input();
    if (typeof next === 'object') editor.keyboard.replay([next]);
    else if (key !== 'ctrl-r') replace(line, column, column, characterOf(next));
    else replace(line, column, column, next === 'ctrl-w' ? wordAtCursor(editor).text : editor.registers.find(next)?.lines.join('\r'));
  } else editor.show(`Not supported in this vim: ${labelOf(key)}`, 'error');
}

async function previewSearch(editor: Editor, { prompt, text }: Line): Promise<void> {
  editor.currentMatch = undefined;
  try {
    const { source } = splitPattern(text, prompt);
    if (source) editor.currentMatch = await findNext(editor, source, editor.cursor, prompt === '/' ? 1 : -1);
  } catch (error) {
    // Ignore an invalid pattern while it's being typed. Its error is reported on Enter.
    if (!(error instanceof VimError)) throw error;
  }
  editor.messages = [];
}

async function editUntilEnter(editor: Editor, line: Line, history: readonly string[]): Promise<void> {
  const { keyboard, options } = editor;
  let index = history.length;
  let typed = line.text;
  let completions: string[] = [];
  for (;;) {
    const isTyped = !keyboard.isReplaying;
    const key = await keyboard.input(options.paste ? undefined : 'c');
    const before = line.text;
    editor.messages = [];
    if (key !== '\t') completions = [];
    if (key === 'enter' || key === 'ctrl-j') return;
    if (isCancel(key) || (key === 'backspace' && line.text === '')) fail();
    if (key === 'up' || key === 'down' || key === 'ctrl-p' || key === 'ctrl-n') {
      const entries = [...history, typed];
      const fitting = entries.flatMap((entry, at) => (key.startsWith('ctrl') || entry.startsWith(typed) ? [at] : []));
      index = (key === 'up' || key === 'ctrl-p' ? fitting.findLast((at) => at < index) : fitting.find((at) => at > index)) ?? index;
      replace(line, 0, Infinity, entries[index]);
    } else if (key === '\t' && isTyped && line.prompt === ':' && /^[^/]*?\b(e|r|w|so|sav)[a-z]*!? |^!.* /.test(line.text)) {
      const start = line.text.lastIndexOf(' ', line.column - 1) + 1;
      const word = line.text.slice(start, line.column);
      completions = completions.length > 1 ? [...completions.slice(1), completions[0]!] : completeFileName(editor, word);
      replace(line, start, line.column, completions[0] ?? word);
    } else {
      if (typeof key === 'object') replace(line, line.column, line.column, key.paste.replace(/\n$/, '').replaceAll('\n', '\r'));
      else await edit(editor, line, key);
      typed = line.text;
    }
    if (line.prompt !== ':' && options.incsearch && isTyped && line.text !== before) await previewSearch(editor, line);
  }
}

/** Returns the entered text. It fails if the line is canceled. */
export async function readCommandLine(editor: Editor, prompt: string, initial = ''): Promise<string> {
  const kind = prompt === ':' ? 'command' : 'search';
  const { histories, keyboard, view } = editor;
  const { top } = view;
  const isTyped = !keyboard.isReplaying;
  const line = (editor.commandLine = { prompt, text: initial, column: initial.length });
  editor.messages = [];
  try {
    await editUntilEnter(editor, line, histories[kind]);
  } finally {
    editor.commandLine = editor.currentMatch = undefined;
    view.top = top;
    const entries = line.text && isTyped ? [...histories[kind].filter((entry) => entry !== line.text), line.text] : histories[kind];
    histories[kind] = entries.slice(Math.max(0, entries.length - editor.options.history));
  }
  keyboard.commandKeys = keyboard.commandKeys.concat([...line.text.slice(initial.length)], 'enter');
  return line.text;
}
