/**
 * Copy, paste and the ways out of a terminal, as people know them from Linux terminals in a browser. Pure: says what a key means;
 * the terminal does it. Shift+Tab and F6 always leave. So does Escape and then Tab, except in a full-screen program.
 */

/** The part of a KeyboardEvent that is looked at. */
export interface Key {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly shiftKey: boolean;
  readonly altKey: boolean;
  readonly metaKey: boolean;
}

/**
 * terminal: the program gets it; copy: the selection goes to the clipboard; browser: the browser does what it always does with it
 * (paste, moving the focus); send: these letters go to the program instead.
 */
type KeyMeaning = { readonly kind: 'terminal' | 'copy' | 'browser' } | { readonly kind: 'send'; readonly data: string };

/** What a key pressed in the terminal means. `wasEscape` says that the key before it was Escape, outside a full-screen program. */
export function meaningOf(
  { key, ctrlKey, shiftKey, altKey, metaKey }: Key,
  hasSelection: boolean,
  wasEscape: boolean,
  wantsControlV = false,
): KeyMeaning {
  const letter = key.toLowerCase();
  if (key === 'F6') return { kind: 'browser' };
  if (key === 'Tab') return { kind: shiftKey || wasEscape ? 'browser' : 'terminal' };
  if (key === 'Insert' && ctrlKey) return { kind: 'copy' };
  if (key === 'Insert' && shiftKey) return { kind: 'browser' };
  if (ctrlKey && shiftKey && letter === 'c') return { kind: 'copy' };
  if (ctrlKey && shiftKey && letter === 'v') return { kind: 'browser' };
  if (metaKey && !ctrlKey && letter === 'c') return { kind: hasSelection ? 'copy' : 'browser' };
  if (metaKey && !ctrlKey && letter === 'v') return { kind: 'browser' };
  if (ctrlKey && !altKey && letter === 'c' && hasSelection) return { kind: 'copy' };
  if (ctrlKey && !altKey && letter === 'v') return { kind: wantsControlV ? 'terminal' : 'browser' };
  // Ctrl-W closes the browser's tab and cannot be caught: a word is deleted by Ctrl-Alt-W or Esc Backspace.
  if (ctrlKey && altKey && letter === 'w') return { kind: 'send', data: '\u0017' };
  return { kind: 'terminal' };
}

/** What Ctrl makes of a letter typed after the helper row's Ctrl. */
export function withControl(data: string): string {
  const code = data.toUpperCase().charCodeAt(0);
  return data.length === 1 && code >= 0x40 && code <= 0x5f ? String.fromCharCode(code & 0x1f) : data;
}

/** Keys of the helper row for screens without a keyboard: its label, its name in the catalogue, what it sends. */
export const HELPER_KEYS = [
  { label: 'Tab', name: 'tab', data: '\t' },
  { label: 'Esc', name: 'escape', data: '\u001b' },
  { label: '←', name: 'left', data: '\u001b[D' },
  { label: '↑', name: 'up', data: '\u001b[A' },
  { label: '↓', name: 'down', data: '\u001b[B' },
  { label: '→', name: 'right', data: '\u001b[C' },
  { label: ':', name: 'colon', data: ':' },
  { label: '|', name: 'pipe', data: '|' },
  { label: '/', name: 'slash', data: '/' },
  { label: '-', name: 'hyphen', data: '-' },
  { label: '↵', name: 'enter', data: '\r' },
] as const;

/** The line editor sets the learner's text aside at this key. It's sent twice, because a pending Escape or Ctrl+X consumes one. */
export const HOST_COMMAND = '\x1b[202~\x1b[202~';

/** Returns the keys that paste a command and press Enter. Control characters in the command are left out. */
export const commandKeys = (line: string): string => `\x1b[200~${line.replace(/[^\P{Cc}\n\t]/gu, '')}\x1b[201~\r`;

/** A program can make the terminal report its type, cursor, modes, colors or focus. Such input doesn't come from the learner. */
export const isTerminalReport = (data: string): boolean =>
  data.startsWith('\x1b') && /^(?:\[[?>]?[\d;]*(?:[cnRtIO]|\$y)|[P\]].+\\)$/.test(data.slice(1));
