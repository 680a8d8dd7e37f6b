/** Converts between key names, a register's text, and the `<Esc>` notation. */
import { isCharacter, keyName, type Input } from '../terminal/keys.ts';
import { unsupported } from './errors.ts';

const CHARACTERS: Readonly<Record<string, string>> = { enter: '\r', escape: '\x1b', backspace: '\b' };
const NOTATIONS = new Map(
  Object.entries({
    cr: 'enter',
    return: 'enter',
    esc: 'escape',
    bs: 'backspace',
    del: 'delete',
    tab: '\t',
    's-tab': 'shift-tab',
    space: ' ',
    lt: '<',
    bar: '|',
    pageup: 'page-up',
    pagedown: 'page-down',
  }),
);

export const isCancel = (key: Input): boolean => key === 'escape' || key === 'ctrl-c';

/** Returns the character that a key sends. A key such as an arrow has none. */
export function characterOf(key: string): string | undefined {
  if (isCharacter(key)) return key;
  return /^ctrl-.$/.test(key) ? String.fromCharCode(key.charCodeAt(5) & 31) : CHARACTERS[key];
}

/** Encodes keys as a macro's text. A special key's name is enclosed in U+0080, and a paste in U+0081. */
export const textOfKeys = (keys: readonly Input[]): string =>
  keys.map((key) => (typeof key === 'object' ? `\x81${key.paste}\x81` : (characterOf(key) ?? `\x80${key}\x80`))).join('');

export const keysOfText = (text: string): Input[] =>
  Array.from(text.matchAll(/\x80(f\d+|[a-z-]{2,10})\x80|\x81([^\x81]*)\x81|./gsu), ([character, name, paste]) => {
    if (paste !== undefined) return { paste };
    return name ?? (character === '\n' ? 'ctrl-j' : keyName(character));
  });

export const keysOfNotation = (text: string, leader = '\\'): Input[] =>
  [...text.matchAll(/<([\w-]{2,})>|./gsu)].flatMap(([whole, word]) => {
    const name = word?.toLowerCase();
    if (!name || name === 'leader') return keysOfText(name ? leader : whole);
    if (name === 'nop') return [];
    if (/^c-.$/.test(name)) return keysOfText(String.fromCharCode(name.charCodeAt(2) & 31));
    return /^(enter|up|down|left|right|home|end|insert|f\d+)$/.test(name) ? name : (NOTATIONS.get(name) ?? unsupported(whole));
  });

/** Returns a key's name for a message. */
export const labelOf = (key: string): string => (isCharacter(key) ? key : `<${key.replace('ctrl-', 'c-').toUpperCase()}>`);

/** Builds a lookup table from rows in which several keys share a value. */
export const keyTable = <T>(rows: readonly (readonly [keys: readonly string[], value: T])[]): ReadonlyMap<string, T> =>
  new Map(rows.flatMap(([keys, value]) => keys.map((key) => [key, value] as const)));
