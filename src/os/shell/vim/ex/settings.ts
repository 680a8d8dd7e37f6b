/** The Ex commands that a vimrc uses, such as `:set` and `:source`. */
import type { Editor } from '../editor.ts';
import { fail, LimitError, unsupported, VimError } from '../errors.ts';
import { detectFileType, EVENTS, setFileType } from '../file-types.ts';
import { decode, expandFileName, readFile } from '../files.ts';
import { keysOfNotation, textOfKeys } from '../key-names.ts';
import { listOptions, setOption } from '../options.ts';
import type { Call, ExCommand } from './command.ts';

/** The settings from Vim's defaults.vim, which apply if there is no vimrc. */
export const DEFAULTS_SCRIPT =
  'set history=200 ruler showcmd scrolloff=5 incsearch nrformats-=octal | filetype plugin indent on | syntax on | inoremap <C-U> <C-G>u<C-U>';

const AUTOCOMMANDS_MAX = 1_000;

/** Implements `:set`. Unlike in Vim, a bad argument doesn't cancel the others, because it may be an option that only this editor lacks. */
async function set(editor: Editor, { name, argument }: Call): Promise<void> {
  if (argument === '' || argument === 'all')
    return ['--- Options ---', ...listOptions(editor.options, argument === 'all')].forEach((line) => editor.print(line));
  for (const [escaped] of argument.matchAll(/(?:\\.|\S)+/g)) {
    const word = escaped.replace(/\\(.)/g, '$1');
    const before = { ...editor.options };
    try {
      if (/^(pastetoggle|pt)=/.test(word) && keysOfNotation(word.replace(/^\w+=/, '')).length > 1) unsupported(`set ${word}`);
      const answer = setOption(editor.options, word);
      if (answer) editor.print(answer);
      else if (name === 'set') setOption(editor.globalOptions, word);
    } catch (error) {
      editor.report(error);
    }
    if ((['fileformat', 'fileencoding', 'bomb'] as const).some((key) => editor.options[key] !== before[key]))
      editor.buffer.savedVersion = -1;
    if (editor.options.filetype !== before.filetype) await setFileType(editor, editor.options.filetype);
  }
}

async function syntax(editor: Editor, { argument }: Call): Promise<void> {
  if (!/^(on|enable|off)$/.test(argument)) unsupported(`syntax ${argument}`);
  editor.features.syntax = argument !== 'off';
  editor.features.detection ||= editor.features.syntax;
  if (!editor.options.filetype) await detectFileType(editor);
}

async function filetype(editor: Editor, { argument }: Call): Promise<void> {
  const { features } = editor;
  if (argument === '')
    return editor.show(
      `filetype ${(['detection', 'plugin', 'indent'] as const).map((part) => `${part}:${features[part] ? 'ON' : 'OFF'}`).join('  ')}`,
    );
  const [, parts = '', state] =
    /^((?:(?:plugin|indent)\s+)*)(on|off|detect)$/.exec(argument) ?? fail(`E475: Invalid argument: ${argument}`);
  for (const part of ['plugin', 'indent'] as const) if (parts.includes(part)) features[part] = state !== 'off';
  if (state !== 'off' || !parts) features.detection = state !== 'off';
  if (state === 'detect') await detectFileType(editor);
}

function autocommand(editor: Editor, { hasBang, argument }: Call): void {
  const [, names = '', pattern = '', command = ''] = /^(\S*)\s*(\S*)\s*(.*)$/s.exec(argument)!;
  const events = names ? names.toLowerCase().split(',') : [...EVENTS];
  if (!events.every((event) => EVENTS.some((known) => known === event)) || (!command && !hasBang)) unsupported(`autocmd ${names}`);
  const group = editor.autocommandGroup;
  if (hasBang)
    editor.autocommands = editor.autocommands.filter(
      (old) => old.group !== group || !events.includes(old.event) || (pattern && old.pattern !== pattern),
    );
  if (editor.autocommands.length >= AUTOCOMMANDS_MAX) fail('There are too many autocommands');
  if (command) editor.autocommands.push(...events.map((event) => ({ group, event, pattern, command })));
}

function map({ keyboard }: Editor, { name, hasBang, argument }: Call): void {
  const [, letter, kind] = /^(.??)(nore|un)?map$/.exec(name)!;
  const modes = letter?.replace('x', 'v') || (hasBang ? 'ic' : 'nvo');
  const [, left = '', right = ''] = /^(?:<silent>\s*)?(\S*)\s*(.*)$/is.exec(argument)!;
  const [from, to] = [keysOfNotation(left, keyboard.leader), keysOfNotation(right, keyboard.leader)];
  if (kind !== 'un' && !right) unsupported('listing mappings');
  const others = keyboard.mappings.filter((old) => !modes.includes(old.mode) || textOfKeys(old.from) !== textOfKeys(from));
  if (kind === 'un' && others.length === keyboard.mappings.length) fail('E31: No such mapping');
  keyboard.mappings = kind === 'un' ? others : [...others, ...[...modes].map((mode) => ({ mode, from, to, canRemap: !kind }))];
}

function setLeader({ keyboard }: Editor, { argument }: Call): void {
  const [, , key = ''] = /^(?:g:)?mapleader\s*=\s*(["'])\\?(.|<\w+>)\1\s*(?:".*)?$/.exec(argument) ?? unsupported(`let ${argument}`);
  keyboard.leader = textOfKeys(keysOfNotation(key));
}

/** Runs a file's commands, and reports each line that fails. A block of Vim script is skipped as a whole. */
export async function source(editor: Editor, name: string): Promise<void> {
  if (name === '$VIMRUNTIME/defaults.vim') return editor.modes.runEx(editor, DEFAULTS_SCRIPT);
  const { lines } = decode(readFile(editor, name));
  const messages = editor.messages.splice(0);
  let depth = 0;
  for (let at = 0; at < lines.length;) {
    let line = lines[at++]!;
    while (/^\s*\\/.test(lines[at] ?? '')) line += lines[at++]!.trimStart().slice(1);
    const block = /^[\s:]*(if|for|while|try|def|fu|fun|func|function)\b/.exec(line)?.[1];
    try {
      if (block && depth++ === 0) unsupported(`:${block}, so its block is skipped`);
      if (depth === 0) await editor.modes.runEx(editor, line);
    } catch (error) {
      if (!(error instanceof VimError) || error instanceof LimitError) throw error;
      editor.print(error.message, 'error');
    }
    if (depth > 0 && /(^|\|)[\s:]*en(d\w*)?\b/.test(line)) depth--;
    for (const { text, kind } of editor.messages.splice(0))
      if (kind === 'error' && text) messages.push({ text: `${name}, line ${at}: ${text}`, kind });
  }
  editor.messages = messages;
}

export const SETTINGS: readonly ExCommand[] = [
  { names: 'se[t] setl[ocal]', takes: 'words', run: set },
  { names: 'setf[iletype]', takes: 'words', run: (editor, { argument }) => setFileType(editor, argument) },
  { names: 'sy[ntax]', takes: 'words', run: syntax },
  { names: 'filet[ype]', takes: 'words', run: filetype },
  { names: 'colo[rscheme]', takes: 'words', run: (_editor, { argument }) => argument === 'default' || unsupported('color schemes') },
  { names: 'noh[lsearch]', run: ({ search }) => (search.isHighlighted = false) },
  { names: 'au[tocmd]', takes: 'rest', run: autocommand },
  {
    names: 'aug[roup]',
    takes: 'words',
    run: (editor, { argument }) => (editor.autocommandGroup = /^end$/i.test(argument) ? '' : argument),
  },
  { names: 'map nm[ap] vm[ap] xm[ap] om[ap] im[ap] cm[ap]', takes: 'keys', run: map },
  { names: 'no[remap] nn[oremap] vn[oremap] xn[oremap] ono[remap] ino[remap] cno[remap]', takes: 'keys', run: map },
  { names: 'unm[ap] nun[map] vu[nmap] xu[nmap] ou[nmap] iu[nmap] cu[nmap]', takes: 'keys', run: map },
  { names: 'let', takes: 'rest', run: setLeader },
  { names: 'so[urce]', takes: 'words', run: (editor, { argument }) => source(editor, expandFileName(editor, argument || '%')) },
];
