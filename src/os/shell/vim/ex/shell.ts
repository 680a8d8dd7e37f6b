/** The Ex commands that run a shell command, on the terminal or as a filter. */
import { BrokenPipeError, readerOf, type ByteWriter } from '#host';
import { bytesOf, concatBytes } from '#stdlib';
import { prepareLaunch, spawnChild, type ChildOptions } from '../../launch.ts';
import type { Editor } from '../editor.ts';
import { reportLines } from '../edits.ts';
import { fail } from '../errors.ts';
import { contentOfLines, decode, encode, expandFileName } from '../files.ts';
import { continueWith, PRESS_ENTER } from '../prompts.ts';
import { CHARACTERS_MAX, checkSize } from '../text.ts';
import type { Call, ExCommand } from './command.ts';

const INTERRUPTED = 130;

/** Expands `%` and `#` to file names, and `!` to the previous command. */
function expandCommand(editor: Editor, text: string): string {
  return (editor.lastShellCommand = text.replace(/\\?[%#!]/g, (sign) =>
    sign === '!' ? (editor.lastShellCommand ?? fail('E34: No previous command')) : expandFileName(editor, sign),
  ));
}

/** Runs the user's shell as a separate job, so that Ctrl+C reaches neither the editor nor a `kubectl edit` that's waiting for it. */
async function runShell({ environment: { process, programs } }: Editor, args: readonly string[], options: ChildOptions): Promise<number> {
  const name = process.env['SHELL'] || 'sh';
  const launch = prepareLaunch(name, args, programs, { files: process.files, cwd: process.cwd, path: process.env['PATH'] });
  if (!launch?.program) fail(`Cannot execute shell ${name}`);
  const own = process.terminal!;
  let onStop: () => void;
  const terminal = own.forJob((signal) => {
    if (signal === 'STOP') onStop();
    else if (signal !== 'TTIN') child.killGroup(signal);
  });
  const child = spawnChild(process, launch, { stdin: terminal.input, stdout: terminal.output, ...options, terminal, isOneOfMany: true });
  for (;;) {
    const stopped = new Promise<void>((resolve) => (onStop = resolve));
    terminal.toForeground();
    const exit = await Promise.race([child.exit, stopped]);
    own.toForeground();
    if (exit) return exit.code;
    // Ctrl+Z stops the editor together with the command, until `fg`.
    own.stopJob();
    await process.yield();
    await own.untilForeground();
  }
}

/** Shows a command's output on the normal screen, until a key is pressed. */
export async function runOnTerminal(editor: Editor, text: string, input?: Uint8Array): Promise<void> {
  const { process, screen } = editor.environment;
  const command = expandCommand(editor, text);
  const key = await screen.suspend(async () => {
    await process.stdout.write(editor.buffer.isModified && !input ? '\n[No write since last change]\n' : '\n');
    const code = await runShell(editor, ['-c', command], input ? { stdin: readerOf(input) } : {});
    await process.stdout.write(`${code === 0 ? '' : `\nshell returned ${code}\n`}\n${PRESS_ENTER}`);
    const pressed = await (editor.keyboard.isReplaying ? editor.keyboard.input() : screen.readSuspended());
    await process.stdout.write('\n');
    return pressed;
  });
  continueWith(editor, key ?? 'enter');
}

/** Returns a command's lines, which include its error messages, as in Vim. */
export async function outputOf(editor: Editor, text: string, input?: Uint8Array): Promise<string[]> {
  const command = expandCommand(editor, text);
  const chunks: Uint8Array[] = [];
  let size = 0;
  const stdout: ByteWriter = {
    write(chunk) {
      if ((size += chunk.length) > CHARACTERS_MAX) return Promise.reject(new BrokenPipeError());
      chunks.push(bytesOf(chunk));
      return Promise.resolve();
    },
    close: () => undefined,
  };
  const code = await editor.environment.screen.suspend(() =>
    runShell(editor, ['-c', `exec 2>&1; ${command}`], { stdin: readerOf(input ?? ''), stdout }),
  );
  checkSize(size);
  if (code === INTERRUPTED) fail('Interrupted');
  if (code !== 0) editor.show(`shell returned ${code}`, 'error');
  return decode(concatBytes(chunks)).lines;
}

async function bang(editor: Editor, { first, last, addressCount, argument }: Call): Promise<void> {
  if (addressCount === 0) return runOnTerminal(editor, argument);
  if (argument === '') fail('E471: Argument required');
  const lines = await outputOf(
    editor,
    argument,
    encode({ ...contentOfLines(editor, first, last), encoding: 'utf-8', hasByteOrderMark: false }),
  );
  editor.buffer.splice(first, last - first + 1, lines);
  editor.goToLine(first);
  reportLines(editor, last - first + 1, 'lines filtered');
}

export const SHELL_COMMANDS: readonly ExCommand[] = [
  { names: '!', range: 'line', takes: 'rest', run: bang },
  { names: 'sh[ell]', run: (editor) => editor.environment.screen.suspend(() => runShell(editor, [], {})) },
  { names: 'st[op] sus[pend]', run: ({ environment }) => environment.screen.stop() },
];
