/** Measures and sets indentation, and computes it for YAML. */
import type { Editor } from './editor.ts';
import { shiftWidth, type Options } from './options.ts';
import { cellOf, indentOf, repeat, spaces, withoutIndent } from './text.ts';

export const indentWidth = (line: string, { tabstop }: Options): number => cellOf(line, indentOf(line).length, tabstop);

/** Returns the tabs and spaces that fill the screen cells from `from` up to `to`. */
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

const BLOCK_START = /[:[{]$|[:-] [|>][+-]?(\d)?[+-]?(?:[ \t]*$|[ \t]+#)/;
const ENTRY = /^(?!#).*:( |$)/s;

/**
 * A YAML line that matches `pattern` (a closing bracket, a list item or a key) is indented like an earlier line that matches `sibling`.
 * With `skipsDash`, a key is aligned with the key after a `- `.
 */
const ALIGNED_KINDS = [
  { pattern: /^[\]}]/, sibling: /./s, closesBlock: true },
  { pattern: /^-( |$)/, sibling: /^-( |$)/ },
  { pattern: ENTRY, sibling: ENTRY, skipsDash: true },
];

/** Computes a YAML line's indentation. It scans upward once, until it finds a line that determines the width. */
export function yamlIndent({ buffer, options }: Editor, row: number): number {
  const [own, ownWidth] = [withoutIndent(buffer.line(row)), indentWidth(buffer.line(row), options)];
  const kind = ALIGNED_KINDS.find(({ pattern }) => pattern.test(own));
  // Skip earlier lines that are indented more than `deepest`, because they belong to a block that has ended.
  let deepest = kind?.closesBlock ? ownWidth - 1 : ownWidth;
  let mayContinueLine = !kind?.closesBlock;
  let unsettledWidth: number | undefined;
  for (let at = row - 1; at >= 0; at--) {
    const [text, width] = [withoutIndent(buffer.line(at)), indentWidth(buffer.line(at), options)];
    if (text === '') continue;
    const dash = text.startsWith('- ') ? 2 : 0;
    if (text.startsWith('#')) {
      if (own.startsWith('#') && at === row - 1) return width;
      unsettledWidth ??= width;
    } else {
      const block = mayContinueLine && BLOCK_START.exec(text);
      if (block) return width + (Number(block[1]) || shiftWidth(options));
      if (!kind) return width + (dash || (ENTRY.test(text) ? shiftWidth(options) : 0));
      mayContinueLine = false;
      unsettledWidth = ownWidth;
      if (width > deepest) continue;
    }
    if (kind?.sibling.test(text)) return width + (kind.skipsDash ? dash : 0);
    deepest = width - 1;
  }
  return unsettledWidth ?? 0;
}
