/** Builds the prompt from PS1. Only bash's common backslash escapes are supported. */
import { FileError, type Process } from '#host';
import { timeOfDay } from '#stdlib';
import type { Dialect } from './dialect.ts';
import { nameOfId } from './programs/files/attributes.ts';
import { variableText, type ShellState } from './state.ts';

/** student@workstation:~$ in green and blue. */
const DEFAULT_PS1 = '\\[\\e[01;32m\\]\\u@\\h\\[\\e[00m\\]:\\[\\e[01;34m\\]\\w\\[\\e[00m\\]\\$ ';
/** The prompts when PS1 is unset: `/ # ` in BusyBox, `# ` in dash, and `root@web:/# ` in a container's bash. */
const PLAIN_PS1: Readonly<Record<Dialect, string>> = { ash: '\\w \\$ ', dash: '\\$ ', bash: '\\u@\\h:\\w\\$ ' };

function directory(state: ShellState): string {
  const home = variableText(state, 'HOME');
  if (home && home !== '/' && (state.cwd === home || state.cwd.startsWith(`${home}/`))) return `~${state.cwd.slice(home.length)}`;
  return state.cwd;
}

/** Returns the process's user name, or undefined if /etc/passwd lacks the user or can't be read. */
function accountName({ files, credentials: { uid } }: Process): string | undefined {
  try {
    return uid === 0 ? 'root' : nameOfId(files, '/etc/passwd', uid);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/** Returns whether PS1 has variables or commands in it. */
export const promptNeedsExpansion = (state: ShellState): boolean => /(?<!\\)(\$[\w({?$]|`)/.test(variableText(state, 'PS1') ?? '');

/**
 * Returns PS1 with its backslash escapes replaced. Set `isQuoted` if the result will be expanded. It escapes the inserted values, so that a
 * directory named `$(…)` doesn't run as a command.
 */
export function promptText(state: ShellState, process: Process, isQuoted = false): string {
  const source = variableText(state, 'PS1') ?? (process.peers || state.dialect !== 'bash' ? PLAIN_PS1[state.dialect] : DEFAULT_PS1);
  const user = variableText(state, 'USER') ?? accountName(process) ?? 'I have no name!';
  const path = directory(state);
  const time = timeOfDay(process.clock.wallMs());
  const meanings: Readonly<Record<string, string>> = {
    u: user,
    h: process.hostname.split('.')[0]!,
    H: process.hostname,
    w: path,
    W: path === '~' ? path : path.slice(path.lastIndexOf('/') + 1) || '/',
    $: user === 'root' ? '#' : '$',
    n: '\n',
    e: '\x1b',
    a: '\x07',
    t: time,
    A: time.slice(0, 5),
    s: 'bash',
    v: '5.2',
    j: String(state.jobs.length),
    '!': String(state.history.length + 1),
    '[': '',
    ']': '',
    '\\': '\\',
  };
  return source.replace(/\\(0\d{2}|.)/g, (match, letter: string) =>
    /^0\d{2}$/.test(letter)
      ? String.fromCharCode(parseInt(letter, 8))
      : (meanings[letter]?.replace(/[\\$`]/g, isQuoted ? '\\$&' : '$&') ?? match),
  );
}
