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

const isComment = (line: string): boolean => /^\s*#/.test(line);
const isItem = (line: string): boolean => /^\s*-( |$)/.test(line);
const hasKey = (line: string): boolean => !isComment(line) && /:( |$)/.test(line);
const dashWidth = (line: string): number => (/^\s*- /.test(line) ? 2 : 0);

/** Returns the indentation that Vim 9.0 gives a line of YAML. */
export function yamlIndent({ buffer, options }: Editor, row: number): number {
  const line = buffer.line(row);
  /** Without a line to follow, the line keeps its own indentation. */
  const widthOf = (text: string | undefined): number => indentWidth(text ?? line, options);
  const above = (test: (text: string) => boolean): string | undefined => {
    for (let at = row - 1; at >= 0; at--) if (withoutIndent(buffer.line(at)) && test(buffer.line(at))) return buffer.line(at);
    return undefined;
  };
  /** Finds a sibling or an ancestor of the line. */
  const outward = (test: (text: string) => boolean, limit = widthOf(line) + 1): string | undefined =>
    above((text) => {
      if (widthOf(text) >= limit && !isComment(text)) return false;
      limit = widthOf(text);
      return test(text);
    });
  const nearest = above(() => true);
  if (nearest === undefined) return 0;
  if (/^\s*[\]}]/.test(line)) return widthOf(outward(() => true, widthOf(line)));
  const previous = above((text) => !isComment(text));
  if (previous === undefined || (isComment(line) && isComment(buffer.line(row - 1)))) return widthOf(nearest);
  const opener = /[:[{]$|[-:] [>|][-+]?(\d?)[-+]?(?:\s*$|\s+#)/.exec(previous);
  if (opener) return widthOf(previous) + (Number(opener[1]) || shiftWidth(options));
  if (isItem(line)) return widthOf(outward(isItem));
  if (!hasKey(line)) return widthOf(previous) + (dashWidth(previous) || (hasKey(previous) ? shiftWidth(options) : 0));
  const sibling = outward(hasKey);
  return widthOf(sibling) + dashWidth(sibling ?? '');
}
