/** Makes xterm use the same character widths as the shell and its programs. Its own table would give an emoji only one cell. */
import type { IUnicodeHandling } from '@xterm/xterm';
import { characterWidth } from '#stdlib';

const isControl = (code: number): boolean => code < 0x20 || (code >= 0x7f && code < 0xa0);
const wcwidth = (code: number): 0 | 1 | 2 => (isControl(code) ? 0 : (characterWidth(String.fromCodePoint(code)) as 0 | 1 | 2));

/** Encodes a character's properties for xterm. The lowest bit joins it to the preceding character, and the next two hold its width. */
function charProperties(code: number, preceding: number): number {
  const width = wcwidth(code);
  return width === 0 && preceding > 1 ? preceding | 1 : width << 1;
}

export function useShellWidths(unicode: IUnicodeHandling): void {
  unicode.register({ version: 'shell', wcwidth, charProperties });
  unicode.activeVersion = 'shell';
}
