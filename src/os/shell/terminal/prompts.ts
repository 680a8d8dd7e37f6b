/** Password prompts and command prompts for programs other than the shell. */
import type { Process, Terminal } from '#host';
import { linesOf } from '../input.ts';
import { LineEditor } from './line-editor.ts';

/**
 * The sequences that tell the page that a program is at its prompt. They toggle xterm's Meta key mode. The shell toggles bracketed paste
 * for this, but here that would keep pasted lines from running one by one.
 */
const META_KEY_MODE = ['\x1b[?1034h', '\x1b[?1034l'] as const;

/** Removes the prompt marks from output. A program in a container always writes them, because it can't tell if the terminal wants them. */
export const withoutPromptMarks = (output: string): string =>
  META_KEY_MODE.reduce<string>((text, mark) => text.replaceAll(mark, ''), output);

/** Reads a line from the terminal without echo. */
export async function readPassword(terminal: Terminal, prompt: string): Promise<string> {
  const restoreMode = terminal.borrow({ echo: false, icanon: true, icrnl: true });
  await terminal.output.write(prompt);
  const line = await linesOf(terminal.input).next().finally(restoreMode);
  await terminal.output.write('\n');
  return line.done ? '' : line.value;
}

/** Yields the lines of standard input. On a terminal, they're read with a prompt and the line editor, and Ctrl+C yields undefined. */
export async function* promptedLines({ stdin }: Process, prompt: () => string): AsyncGenerator<string | undefined> {
  if (!stdin.terminal) return yield* linesOf(stdin);
  const history: string[] = [];
  const editor = new LineEditor(stdin.terminal, { history, modes: META_KEY_MODE });
  for (let result = await editor.read(prompt()); result.kind !== 'end'; result = await editor.read(prompt())) {
    const text = result.kind === 'line' ? result.text : undefined;
    if (text) history.push(text);
    yield* text?.split('\n') ?? [undefined];
  }
  await stdin.terminal.output.write('\n');
}
