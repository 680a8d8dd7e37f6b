/** Detects a shell's prompts and entered lines. A shell turns bracketed paste on when it waits for a line, and off when it has read one. */
import type { IMarker, Terminal } from '@xterm/xterm';
import type { ProgramState } from './program-state.ts';

const BRACKETED_PASTE = 2004;
const PROMPT = /^.*?[$#>](?: |$)/;

/** Receives events from every shell on the screen, including those behind ssh and kubectl exec. */
export interface PromptListener {
  onPrompt(): void;
  /** `isContinuation` means that the line continues an unfinished command, such as a here-document. */
  onLine(line: string, isContinuation: boolean): void;
}

/** Returns the rows from `from` up to `to` as plain text, with wrapped ones joined. `notes` has texts to add to rows. */
export function linesOf({ buffer: { active } }: Terminal, from: number, to: number, notes?: ReadonlyMap<number, string>): string[] {
  const lines: string[] = [];
  for (let row = Math.max(0, from); row < to; row++) {
    const line = active.getLine(row);
    if (!line) continue;
    const text = line.translateToString(true) + (notes?.get(row) ?? '');
    if (line.isWrapped && lines.length > 0) lines[lines.length - 1] += text;
    else lines.push(text);
  }
  return lines;
}

export function followPrompts(terminal: Terminal, program: ProgramState, listener: PromptListener): void {
  let start: IMarker | undefined;
  /** The text before the prompt in its row, which is output that had no final newline. */
  let outputBefore = '';
  const onPrompt = (): void => {
    start?.dispose();
    start = terminal.registerMarker();
    const { active } = terminal.buffer;
    outputBefore = active.getLine(active.baseY + active.cursorY)?.translateToString(false, 0, active.cursorX) ?? '';
    listener.onPrompt();
  };
  const onLine = (): void => {
    const { baseY, cursorX, cursorY } = terminal.buffer.active;
    // Ctrl+D ends the prompt without a line.
    if (cursorX > 0) return listener.onLine('', false);
    // If the prompt's marker isn't above the cursor, read from the top of the screen, where Ctrl+L has moved the prompt.
    const from = start && start.line >= 0 && start.line < baseY + cursorY ? start.line : baseY;
    const lines = linesOf(terminal, from, baseY + cursorY);
    if (lines[0]?.startsWith(outputBefore)) lines[0] = lines[0].slice(outputBefore.length);
    const prompt = lines.map((line) => PROMPT.exec(line)?.[0]).find(Boolean) ?? '';
    // Read from the last prompt, because the shell prints it again after a list of completions.
    const text = lines
      .slice(lines.findLastIndex((line) => line.startsWith(prompt)))
      .join(' ')
      .slice(prompt.length)
      .trim();
    listener.onLine(text.endsWith('^C') ? '' : text, prompt.trim() === '>');
  };
  for (const [final, notify] of [['h', onPrompt] as const, ['l', onLine] as const])
    terminal.parser.registerCsiHandler({ prefix: '?', final }, (modes) => {
      // Ignore editors, which use bracketed paste too. They're either full-screen or set it together with another mode.
      if (modes.length === 1 && modes[0] === BRACKETED_PASTE && !program.isFullScreen) notify();
      return false;
    });
}
