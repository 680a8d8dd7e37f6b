/** Turns a line into screen cells: it expands tabs, spells out control characters and applies 'list'. */
import type { Options } from './options.ts';
import { blanksBefore, characterAt, controlNotation, widthAt } from './text.ts';

/**
 * Called for each screen cell. `text` is empty in the second cell of a wide character. `isSpecial` means that the cell shows a substitute,
 * such as `^M`.
 */
type CellVisitor = (cell: number, text: string, column: number, isSpecial: boolean) => void;

type LayoutOptions = Pick<Options, 'list' | 'listchars' | 'tabstop' | 'wrap'>;

/** Visits each cell of a line that wraps at `width`, and returns their number. */
export function layOut(line: string, { list, listchars, tabstop, wrap }: LayoutOptions, width: number, visit?: CellVisitor): number {
  if (!visit && !list && !/[^ -~]/.test(line)) return line.length;
  const signs = new Map(
    list
      ? Array.from(listchars.matchAll(/(tab):(..)|(\w+):(.)/gu), ([, tab, pair, name, sign]) => [tab ?? name, [...(pair ?? sign)!]])
      : [],
  );
  const trailStart = blanksBefore(line, line.length);
  let cell = 0;
  let column = 0;
  const add = (text: string, isSpecial: boolean): void => {
    visit?.(cell, text, column, isSpecial);
    cell++;
  };
  while (column < line.length) {
    const character = characterAt(line, column);
    const cells = widthAt(character, cell, tabstop);
    const name =
      character === ' ' ? (column >= trailStart && signs.has('trail') ? 'trail' : 'space') : character === '\u00a0' ? 'nbsp' : '';
    const notation = signs.get(name) ?? controlNotation(character);
    if (character === '\t' && (!list || signs.has('tab')))
      for (let at = 0; at < cells; at++) add(signs.get('tab')?.[Math.min(at, 1)] ?? ' ', list);
    else if (notation) for (const sign of notation) add(sign, true);
    else {
      if (cells === 2 && wrap && cell % width === width - 1) add('>', true);
      add(character, false);
      if (cells === 2) add('', false);
    }
    column += character.length;
  }
  if (signs.has('eol')) add(signs.get('eol')![0]!, true);
  return cell;
}

/** Wraps a message or a command line into screen rows. */
export function wrapText(text: string, width: number): string[] {
  const rows = [''];
  layOut(text, { list: false, listchars: '', tabstop: 8, wrap: true }, width, (cell, shown) => {
    const row = Math.floor(cell / width);
    rows[row] = (rows[row] ?? '') + shown;
  });
  return rows;
}
