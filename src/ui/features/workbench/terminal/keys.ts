/**
 * Decides which keys copy, paste or leave the terminal, following Linux terminal conventions.
 * Shift+Tab and F6 always move the focus out. So does Escape followed by Tab, except in a full-screen program.
 */

/** The KeyboardEvent fields that `meaningOf` reads. */
export interface Key {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly shiftKey: boolean;
  readonly altKey: boolean;
  readonly metaKey: boolean;
}

/**
 * `terminal` passes the key to the program, and `send` passes `data` instead. `copy` copies the selection. `browser` allows the default
 * action, such as pasting or moving the focus.
 */
type KeyMeaning = { readonly kind: 'terminal' | 'copy' | 'browser' } | { readonly kind: 'send'; readonly data: string };

/** Decides how to handle a key. `wasEscape` means that the previous key was Escape, outside a full-screen program. */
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
  // Ctrl+W closes the browser tab and can't be intercepted, so Ctrl+Alt+W deletes a word instead.
  if (ctrlKey && altKey && letter === 'w') return { kind: 'send', data: '\u0017' };
  return { kind: 'terminal' };
}

/** Converts a letter to its control character, for the on-screen Ctrl key. */
export function withControl(data: string): string {
  const code = data.toUpperCase().charCodeAt(0);
  return data.length === 1 && code >= 0x40 && code <= 0x5f ? String.fromCharCode(code & 0x1f) : data;
}

/** The on-screen keys for touch devices. `name` is the translation key, and `data` is sent to the terminal. */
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

/**
 * Tells the shell's line editor to set the learner's half-typed text aside for a host page's command. The sequence is repeated, because a
 * pending Escape or Ctrl+X prefix would consume the first.
 */
export const HOST_COMMAND = '\x1b[202~\x1b[202~';

/** Returns the keys that paste a command and press Enter. Control characters in the command are left out. */
export const commandKeys = (line: string): string => `\x1b[200~${line.replace(/[^\P{Cc}\n\t]/gu, '')}\x1b[201~\r`;

/**
 * Whether input is the terminal's automatic report of its type, cursor, modes, colors or focus, rather than something that the learner
 * typed.
 */
export const isTerminalReport = (data: string): boolean =>
  data.startsWith('\x1b') && /^(?:\[[?>]?[\d;]*(?:[cnRtIO]|\$y)|[P\]].+\\)$/.test(data.slice(1));
