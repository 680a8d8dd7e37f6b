/** Breaks a line of another program's output into the rows of a screen. */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */
import { caretNotation, TAB_COLUMNS } from '#host';
import { characterWidth } from '#stdlib';
import type { Span } from './screen.ts';

const COLOR = /\x1b\[[\d;]*[mK]/g;
const TOKEN = /\x1b\[([\d;]*)([mK])|[^]/gu;
const STYLES_MAX = 8;

export const withoutColors = (text: string): string => text.replace(COLOR, '');

/** Yields rows with a span for each character. Control characters are spelled out, except for colors if `hasColors` is set. */
export function* wrapLine(line: string, columns: number, hasColors: boolean): Generator<Span[], undefined> {
  let row: Span[] = [];
  let column = 0;
  let styles: string[] = [];
  for (const [token, parameters = '', command] of line.matchAll(hasColors ? TOKEN : /[^]/gu)) {
    if (command === 'm') styles = Number(parameters) === 0 ? [] : [...styles, parameters].slice(-STYLES_MAX);
    if (command) continue;
    const shown = token === '\t' ? ' '.repeat(TAB_COLUMNS - (column % TAB_COLUMNS)) : token === '\x1b' ? 'ESC' : caretNotation(token);
    for (const text of shown) {
      if (column > 0 && column + characterWidth(text) > columns) {
        yield row;
        [row, column] = [[], 0];
      }
      row.push({ text, isInverse: shown !== token && token !== '\t', style: styles.join(';') || undefined });
      column += characterWidth(text);
    }
  }
  yield row;
}
