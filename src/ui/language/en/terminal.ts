/** What stands around the terminal. What its programs print stays English. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  title: 'Terminal',
  height: 'Terminal height',
  shells: 'Shells',
  close: (shell: string) => `Close ${shell}`,
  add: 'New shell',
  screenReader: 'Screen reader',
  taller: 'Taller',
  open: 'Open the terminal',
  show: 'Show',
  editor: 'Show editor',
  hide: 'Hide',
  paused: 'Time is paused. The shell responds when you resume.',
  resume: 'Resume',
  wayOut: 'To leave the terminal, press F6, Shift+Tab, or Escape and then Tab.',
  loading: 'Loading the terminal…',
  noClipboard: 'The browser blocked access to the clipboard.',
  ended: (exitCode: number) => `The shell exited with code ${exitCode}.`,
  openAgain: 'Open a new shell',
  station: {
    none: (reason: string) => `The workstation isn’t available: ${reason}`,
    notYet: 'Waiting for the workstation to start…',
    booting: 'The workstation is starting…',
    off: (state: string) => `The workstation is ${state}. Power it on to get a shell.`,
    stuck: "The workstation isn't responding. A restart opens a new shell and keeps your saved files.",
    gone: 'The workstation has stopped, so this shell is closed.',
  },
  transcript: {
    title: 'Transcript',
    of: (shell: string) => `Transcript of ${shell}`,
    command: 'Command',
    run: 'Run',
    interrupt: 'Interrupt',
  },
  keys: {
    title: 'Terminal keys',
    control: 'Ctrl',
    tab: 'Tab',
    escape: 'Esc',
    left: 'Left',
    up: 'Up',
    down: 'Down',
    right: 'Right',
    pipe: 'Pipe',
    slash: 'Slash',
    hyphen: 'Hyphen',
    enter: 'Enter',
  },
};

export const terminalTexts = defineTexts('terminal', english);
