/** Echoes keys that are typed before the shell has started. This preview handles only erasing, and the shell gets every key later. */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */

const CLEAR = '\x1b[H\x1b[2J\x1b[3J';
const SEQUENCE = /\x1b(?:\[[\d;]*|O)?[^]?/g;
const KEYS_MAX = 4_000;

/** Returns the output that clears the screen and shows these keys. */
export function previewOf(keys: string): string {
  const lines: string[][] = [[]];
  for (const key of keys.slice(-KEYS_MAX).replace(SEQUENCE, '')) {
    const line = lines.at(-1)!;
    if (key === '\r' || key === '\n') lines.push([]);
    else if (key === '\x7f' || key === '\b') line.pop();
    else if (key === '\x15' || key === '\x03') line.length = 0;
    else if (/\P{Cc}/u.test(key)) line.push(key);
  }
  return CLEAR + lines.map((line) => line.join('')).join('\r\n');
}
