/** These functions measure and set indentation, and compute it for YAML. */
import type { Editor } from './editor.ts';
import { shiftWidth, type Options } from './options.ts';
import { cellOf, indentOf, repeat, spaces, withoutIndent } from './text.ts';

export const indentWidth = (line: string, { tabstop }: Options): number => cellOf(line, indentOf(line).length, tabstop);

/** Returns the tabs and spaces that fill the cells between two others. */
export function whitespace(from: number, to: number, { expandtab, tabstop }: Options): string {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
  return tabs > 0 ? repeat('\t', tabs) + spaces(to % tabstop) : spaces(to - from);
}

export const withIndent = (line: string, width: number, options: Options): string => whitespace(0, width, options) + withoutIndent(line);

/** Returns a line's indentation after a shift, which goes left for negative levels. */
export function shiftedWidth(line: string, levels: number, options: Options, isRounded = options.shiftround): number {
  const [width, step] = [indentWidth(line, options), shiftWidth(options)];
  return Math.max(0, (isRounded ? (levels > 0 ? Math.floor : Math.ceil)(width / step) * step : width) + levels * step);
}

/** A line, split into the width of its indentation and the rest. */
interface Line {
  readonly width: number;
  readonly text: string;
}
type LineTest = (line: Line) => boolean;

const isComment: LineTest = ({ text }) => text.startsWith('#');
const isItem: LineTest = ({ text }) => text === '-' || text.startsWith('- ');
const isEntry: LineTest = (line) => !isComment(line) && `${line.text} `.includes(': ');
const dashWidth = ({ text }: Line): number => (text.startsWith('- ') ? 2 : 0);

/** Matches the end of a line that opens a collection or a block scalar, and captures the scalar's indentation indicator. */
const BLOCK_START = /[:[{]$|[:-] [|>][+-]?(\d)?[+-]?(?:[ \t]*$|[ \t]+#)/;

function lineAt({ buffer, options }: Editor, row: number): Line {
  const line = buffer.line(row);
  return { width: indentWidth(line, options), text: withoutIndent(line) };
}

/** Returns the nearest line above a row that isn't blank and passes the test. */
function findAbove(editor: Editor, row: number, test: LineTest): Line | undefined {
  for (let at = row - 1; at >= 0; at--) {
    const line = lineAt(editor, at);
    if (line.text && test(line)) return line;
  }
  return undefined;
}

/** Searches only the row's previous sibling and its ancestors. A comment moves the search to its own level. */
function findInOutline(editor: Editor, row: number, test: LineTest): Line | undefined {
  let widthMax = lineAt(editor, row).width;
  return findAbove(editor, row, (line) => {
    if (line.width > widthMax && !isComment(line)) return false;
    widthMax = line.width - 1;
    return test(line);
  });
}

/** Returns undefined if there's no line to align with. */
function alignedWidth(editor: Editor, row: number, line: Line): number | undefined {
  const nearest = findAbove(editor, row, () => true);
  if (!nearest) return 0;
  if (/^[\]}]/.test(line.text)) return findAbove(editor, row, (above) => above.width < line.width || isComment(above))?.width;
  const continuesComment = isComment(line) && isComment(lineAt(editor, row - 1));
  const content = continuesComment ? undefined : findAbove(editor, row, (above) => !isComment(above));
  if (!content) return nearest.width;

  const step = shiftWidth(editor.options);
  const block = BLOCK_START.exec(content.text);
  if (block) return content.width + (Number(block[1]) || step);
  const kind = [isItem, isEntry].find((test) => test(line));
  if (!kind) return content.width + (dashWidth(content) || (isEntry(content) ? step : 0));
  const sibling = findInOutline(editor, row, kind);
  return sibling && sibling.width + (kind === isEntry ? dashWidth(sibling) : 0);
}

/** Returns the indentation that a row of YAML should have, in cells. */
export function yamlIndent(editor: Editor, row: number): number {
  const line = lineAt(editor, row);
  return alignedWidth(editor, row, line) ?? line.width;
}
