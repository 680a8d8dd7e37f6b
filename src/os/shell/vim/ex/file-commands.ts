/** The Ex commands that open, read and write files, and exit. */
import { isCapable, isPermitted } from '#host';
import { Buffer } from '../buffer.ts';
import type { Editor } from '../editor.ts';
import { put } from '../edits.ts';
import { Exit, fail, unsupported } from '../errors.ts';
import { detectFileType, runAutocommands } from '../file-types.ts';
import {
  contentOfLines,
  decode,
  describeContent,
  encode,
  expandFileName,
  pathOf,
  readFile,
  showFileMessage,
  statOf,
  tryFiles,
} from '../files.ts';
import { registerOf } from '../registers.ts';
import { counted } from '../text.ts';
import type { Call, ExCommand } from './command.ts';
import { outputOf, runOnTerminal } from './shell.ts';

const WRITE_PERMISSION = 2;
const OWNER_WRITES = 0o200;

const isOwnFile = (editor: Editor, name: string): boolean => pathOf(editor, name) === pathOf(editor, editor.file.name);

function fileName(editor: Editor, argument: string): string {
  if (argument.startsWith('+')) unsupported(argument);
  if (/(?<!\\)\s/.test(argument)) fail('E172: Only one file name allowed');
  return expandFileName(editor, argument) || editor.file.name || fail('E32: No file name');
}

function requireSaved({ buffer }: Editor, { hasBang }: Call): void {
  if (buffer.isModified && !hasBang) fail('E37: No write since last change (add ! to override)');
}

async function rename(editor: Editor, name: string): Promise<void> {
  editor.file.name = name;
  editor.registers.set('%', registerOf(name));
  if (!editor.options.filetype) await detectFileType(editor);
}

/** Replaces the buffer with a file, or with the bytes of standard input. Reloading the same file can be undone. */
export async function openFile(editor: Editor, name: string, input?: Uint8Array): Promise<void> {
  const { files, credentials } = editor.environment.process;
  const stat = tryFiles(
    () => files.stat(pathOf(editor, name)),
    (reason) => fail(`E484: Can't open file ${name}: ${reason}`),
  );
  const bytes = input ?? (stat ? readFile(editor, name) : new Uint8Array());
  const content = decode(bytes);
  if (name && isOwnFile(editor, name) && editor.options.modifiable) {
    editor.buffer.splice(0, editor.buffer.lastRow + 1, content.lines);
    editor.buffer.endStep();
  } else {
    editor.buffer = new Buffer(content.lines, () => editor.options.modifiable);
    editor.options = { ...editor.globalOptions, filetype: '', syntax: '' };
    editor.alternateName = editor.file.name;
    editor.visual = editor.lastVisual = undefined;
    editor.view.top = 0;
  }
  const { buffer, options } = editor;
  buffer.savedVersion = input?.length ? -1 : buffer.version;
  editor.file = { name, modifiedMs: stat?.modifiedMs };
  editor.goToLine(editor.cursor.row);
  const isWritable = !stat || isCapable(credentials, 'DAC_OVERRIDE') || isPermitted(credentials, stat, WRITE_PERMISSION);
  options.readonly = editor.globalOptions.readonly || !isWritable;
  options.fileformat = content.isDos ? 'dos' : 'unix';
  if (bytes.length > 0) [options.fileencoding, options.bomb] = [content.encoding.replace('16be', '16'), content.hasByteOrderMark];
  options.endofline = content.hasFinalNewline;
  if (name) showFileMessage(editor, name, stat ? describeContent(content, bytes.length, options.readonly ? '[readonly]' : '') : '[New]');
  await rename(editor, name);
  await (stat ? runAutocommands(editor, 'bufread', 'bufreadpost', 'bufenter') : runAutocommands(editor, 'bufnewfile', 'bufenter'));
}

/** Writes or appends to a file. With `isForced` (`:w!`), it can also write a read-only file that belongs to the user. */
function store(editor: Editor, name: string, bytes: Uint8Array, how: 'write' | 'append', isForced: boolean): void {
  const { files, credentials } = editor.environment.process;
  const path = pathOf(editor, name);
  const stat = files.stat(path);
  const isLocked = isForced && stat?.uid === credentials.uid && !(stat.mode & OWNER_WRITES);
  if (isLocked) files.changeMode(path, stat.mode | OWNER_WRITES);
  try {
    files[how](path, bytes);
  } finally {
    if (isLocked) files.changeMode(path, stat.mode);
  }
}

async function write(editor: Editor, { name: command, first, last, hasBang, argument }: Call): Promise<void> {
  const { buffer, options, file } = editor;
  if (!options.write) fail("E142: File not written: Writing is disabled by 'write' option");
  if (command === 'write' && argument.startsWith('!'))
    return runOnTerminal(editor, argument.slice(1), encode(contentOfLines(editor, first, last)));
  const appends = argument.startsWith('>>');
  if (!appends && argument.startsWith('>')) fail('E494: Use w or w>>');
  const name = fileName(editor, argument.replace(/^>>\s*/, ''));
  const stat = statOf(editor, name);
  const isOwn = isOwnFile(editor, name);
  const isWhole = first === 0 && last === buffer.lastRow && !appends;
  if (!hasBang) {
    if (isOwn && options.readonly) fail("E45: 'readonly' option is set (add ! to override)");
    if (isOwn && !isWhole && !appends) fail('E140: Use ! to write partial buffer');
    if (stat && !appends && (!isOwn || file.modifiedMs === undefined)) fail('E13: File exists (add ! to override)');
    if (!stat && appends) fail(`"${name}" E212: Can't open file for writing`);
    const question = 'WARNING: The file has been changed since reading it!!! Write to it (y/n)?';
    if (isOwn && stat && stat.modifiedMs !== file.modifiedMs && (await editor.ask(question, 'yn')) !== 'y') fail();
  }
  if (isWhole) await runAutocommands(editor, 'bufwritepre');
  const content = contentOfLines(editor, first, isWhole ? buffer.lastRow : last);
  const bytes = encode(appends ? { ...content, hasByteOrderMark: false } : content);
  tryFiles(
    () => store(editor, name, bytes, appends ? 'append' : 'write', hasBang),
    (reason) => fail(`"${name}" E212: Can't open file for writing: ${reason}`),
  );
  if (isWhole && (!file.name || command === 'saveas')) await rename(editor, name);
  if (isOwnFile(editor, name)) {
    file.modifiedMs = statOf(editor, name)?.modifiedMs;
    buffer.savedVersion = isWhole ? buffer.version : -1;
    options.readonly = false;
  }
  showFileMessage(editor, name, `${describeContent(content, bytes.length, stat ? '' : '[New]')} ${appends ? 'appended' : 'written'}`);
}

function exit({ argumentList }: Editor, { name, hasBang }: Call): never {
  if (argumentList.mayQuit || hasBang || name.endsWith('all')) throw new Exit(0);
  argumentList.mayQuit = true;
  fail(`E173: ${counted(argumentList.names.length - argumentList.index - 1, 'more file')} to edit`);
}

function quit(editor: Editor, call: Call): void {
  requireSaved(editor, call);
  exit(editor, call);
}

async function writeAndQuit(editor: Editor, call: Call): Promise<void> {
  const isPartial = call.first > 0 || call.last < editor.buffer.lastRow;
  if (call.name === 'wq' || editor.buffer.isModified) await write(editor, call);
  if (isPartial) requireSaved(editor, call);
  exit(editor, call);
}

function quitWithError(_editor: Editor, { argument }: Call): never {
  throw new Exit(/^\d{0,3}$/.test(argument) ? Number(argument || 1) % 256 : fail(`E488: Trailing characters: ${argument}`));
}

async function read(editor: Editor, { last, argument }: Call): Promise<void> {
  const isCommand = argument.startsWith('!');
  const lines = isCommand ? await outputOf(editor, argument.slice(1)) : decode(readFile(editor, fileName(editor, argument))).lines;
  if (lines.length > 0) put(editor, { shape: 'lines', lines }, { row: last + 1, column: 0 });
  if (isCommand) editor.goToLine(last + lines.length);
}

function edit(editor: Editor, call: Call): Promise<void> {
  requireSaved(editor, call);
  return openFile(editor, fileName(editor, call.argument));
}

async function editNeighbor(editor: Editor, call: Call): Promise<void> {
  const { argumentList: list } = editor;
  if (call.name === 'wnext') await write(editor, call);
  requireSaved(editor, call);
  const index = list.index + (call.name.endsWith('next') ? 1 : -1);
  await openFile(
    editor,
    list.names.at(call.name[0] === 'b' ? index % list.names.length : index < 0 ? Infinity : index) ??
      fail(index < 0 ? 'E164: Cannot go before first file' : 'E165: Cannot go beyond last file'),
  );
  list.index = (index + list.names.length) % list.names.length;
  list.mayQuit ||= list.index === list.names.length - 1;
}

export const FILE_COMMANDS: readonly ExCommand[] = [
  { names: 'w[rite] sav[eas]', range: 'all', takes: 'words', run: write },
  { names: 'up[date] wa[ll]', range: 'all', takes: 'words', run: (editor, call) => editor.buffer.isModified && write(editor, call) },
  { names: 'wq x[it] exi[t] wqa[ll] xa[ll]', range: 'all', takes: 'words', run: writeAndQuit },
  { names: 'q[uit] qa[ll] quita[ll]', run: quit },
  { names: 'cq[uit]', takes: 'words', run: quitWithError },
  { names: 'r[ead]', range: 'gap', takes: 'words', run: read },
  { names: 'e[dit]', takes: 'words', run: edit },
  { names: 'n[ext] N[ext] prev[ious] bn[ext] bp[revious]', run: editNeighbor },
  { names: 'wn[ext]', range: 'all', run: editNeighbor },
];
