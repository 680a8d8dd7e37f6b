/**
 * The workstation's terminals. When the lab is resumed, each terminal's shell continues, and the page's terminal tabs get back their titles
 * and recent output.
 */
import type { workstation } from '#contracts';
import { createPseudoTerminal, type ByteWriter, type Checkpoint, type Process, type PseudoTerminal } from '#host';
import {
  COMMAND_MARKS,
  copyShellState,
  RESTARTABLE,
  runInteractive,
  withoutPromptMarks,
  withoutRepeatedNotes,
  type Completer,
  type KeptShell,
  type ShellSession,
} from '#shell';
import { bytesOf, hasRawBytes } from '#stdlib';
import { OutputBuffer } from './output-buffer.ts';
import { Scrollback } from './scrollback.ts';

/** The prefix of every terminal's checkpoint key. It's followed by the tab's number or, for a terminal that isn't a tab, by its ID. */
const TERMINAL = 'terminal-';

/** A shell whose process lives until `end` is called. */
export interface HeldShell {
  readonly shell: ShellSession;
  readonly kept: KeptShell;
  readonly end: (code: number) => void;
}

interface OpenTerminal {
  readonly shell: ShellSession;
  readonly pty: PseudoTerminal;
  readonly tab: workstation.TerminalTab | undefined;
  readonly scrollback: Scrollback | undefined;
}

export function textWriter(onText: (text: string) => Promise<void>): ByteWriter {
  const decoder = new TextDecoder();
  return {
    write: (chunk) => onText(typeof chunk === 'string' && !hasRawBytes(chunk) ? chunk : decoder.decode(bytesOf(chunk), { stream: true })),
    close: () => undefined,
  };
}

/** Keeps a terminal's output in its checkpoint, and returns the output from before the resume. */
function keepOutput(checkpoint: Checkpoint, scrollback: Scrollback): string {
  const pieces = [...checkpoint.keepEach('output', () => scrollback.pieces())].sort(([a], [b]) => Number(a) - Number(b));
  const output = withoutRepeatedNotes(pieces.map(([, text]) => text).join(''));
  scrollback.write(output);
  return output;
}

export function createTerminals(
  init: Process,
  startShell: (checkpointKey: string) => Promise<HeldShell>,
  completer: Completer,
): Pick<
  workstation.WorkstationManagement,
  'terminalTabs' | 'openTerminal' | 'terminalInput' | 'terminalResize' | 'terminalDirectory' | 'closeTerminal'
> {
  const open = new Map<string, OpenTerminal>();
  const startedEarly = new Map(init.kernel!.resumable(TERMINAL, RESTARTABLE).map((key) => [key, startShell(key)]));
  let tabs: readonly workstation.TerminalTab[] = init.checkpoint.keep('terminal-tabs', () => tabs) ?? [];
  const otherTabs = (tab: OpenTerminal['tab']): typeof tabs => tabs.filter(({ number }) => number !== tab?.number);
  const forget = (id: string): void => {
    tabs = otherTabs(open.get(id)?.tab);
    open.delete(id);
  };
  const close = (id: string): void => {
    open.get(id)?.pty.hangUp();
    forget(id);
  };
  return {
    terminalTabs: async () => tabs,
    async openTerminal(id, { size, hasMarks, tab, showsEarlierOutput, copyOf }, onOutput, onExit, onRequest) {
      const key = TERMINAL + (tab?.number ?? id);
      const starting = startedEarly.get(key) ?? startShell(key);
      startedEarly.delete(key);
      const { shell, kept: own, end } = await starting;
      const original = copyOf === undefined || own.isResumed ? undefined : [...open.values()].find((other) => other.tab?.number === copyOf);
      if (original) await copyShellState(original.shell, shell);
      const kept = original ? { ...own, isResumed: true } : own;
      const output = new OutputBuffer((_fd, text) => onOutput(text));
      const screen = textWriter((text) => {
        scrollback?.write(text);
        return output.write(1, hasMarks ? text : withoutPromptMarks(text));
      });
      const requestPage: typeof onRequest = onRequest && ((request) => output.flush().then(() => onRequest(request)));
      const pty = createPseudoTerminal(screen, { size, wantsMarks: hasMarks, requestPage });
      const scrollback: Scrollback | undefined = tab && new Scrollback(pty.stdio.terminal);
      if (tab) {
        for (const [otherId, other] of open) if (other.tab?.number === tab.number) close(otherId);
        if (!tabs.some(({ number }) => number === tab.number)) tabs = [...tabs, tab];
      }
      open.set(id, { shell, pty, tab, scrollback });
      const earlier = scrollback && keepOutput(shell.process.checkpoint, scrollback);
      if (earlier && showsEarlierOutput) await onOutput(earlier);
      // The shell uses the terminal directly and not through its process, so that you can type while the cluster is paused.
      void runInteractive(shell, pty.stdio.terminal, { completer, kept, marks: hasMarks ? COMMAND_MARKS : undefined }).then((code) => {
        forget(id);
        end(code);
        return output.flush().then(() => onExit(code));
      });
    },
    async terminalInput(id, data, isTyped) {
      const { pty, tab } = open.get(id) ?? {};
      if (tab) tabs = [...otherTabs(tab), tab];
      await pty?.keyboard.write(data, isTyped);
    },
    async terminalResize(id, size) {
      open.get(id)?.scrollback?.flush();
      open.get(id)?.pty.resize(size);
    },
    terminalDirectory: async (id) => open.get(id)?.shell.state.cwd,
    closeTerminal: async (id) => close(id),
  };
}
