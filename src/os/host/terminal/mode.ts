/** A terminal's settings, named as in termios and `stty`. */

export interface TerminalMode {
  /** Input is edited and delivered line by line. */
  readonly icanon: boolean;
  readonly echo: boolean;
  /** Control characters are echoed as `^C`. */
  readonly echoctl: boolean;
  /** The keys `intr`, `quit` and `susp` send signals. */
  readonly isig: boolean;
  /** A typed CR becomes LF. */
  readonly icrnl: boolean;
  /** A written LF becomes CR LF if both of these are set. */
  readonly opost: boolean;
  readonly onlcr: boolean;
  /** Each special key is one character, or empty if it's turned off. */
  readonly intr: string;
  readonly quit: string;
  readonly erase: string;
  readonly kill: string;
  readonly eof: string;
  readonly susp: string;
  readonly rprnt: string;
  readonly werase: string;
  readonly lnext: string;
}

export const DEFAULT_TERMINAL_MODE: TerminalMode = {
  icanon: true,
  echo: true,
  echoctl: true,
  isig: true,
  icrnl: true,
  opost: true,
  onlcr: true,
  intr: '\x03',
  quit: '\x1c',
  erase: '\x7f',
  kill: '\x15',
  eof: '\x04',
  susp: '\x1a',
  rprnt: '\x12',
  werase: '\x17',
  lnext: '\x16',
};

/** The raw mode settings, with which a program gets every key as it's pressed. */
export const RAW_INPUT: Partial<TerminalMode> = { icanon: false, echo: false, isig: false, icrnl: false };

/** Returns `^C` for Ctrl+C, and any printable character as it is. */
export const caretNotation = (character: string): string =>
  character < ' ' || character === '\x7f' ? `^${String.fromCharCode(character.charCodeAt(0) ^ 0x40)}` : character;
