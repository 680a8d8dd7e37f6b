/** Syntax highlighting for YAML and JSON, one line at a time. It uses the terminal's own palette, to be readable on its background. */
import type { Buffer } from './buffer.ts';
import { indentOf } from './text.ts';

const COLORS = { comment: '34', key: '36', punctuation: '33', constant: '35', string: '32', property: '31' };
/** The most columns that are highlighted in one line. Like Vim's 'synmaxcol', it limits the cost of a long line. */
const COLUMNS_MAX = 3_000;
const LOOK_BACK_ROWS = 200;

const TOKENS: readonly (readonly [RegExp, keyof typeof COLORS])[] = [
  [/(?<!\S)#.*/y, 'comment'],
  [/"(?:[^"\\]|\\.)*"?|'(?:[^']|'')*'?/y, 'string'],
  [/(?:^---|^\.\.\.|[-?:]|[|>][-+\d]*)(?!\S)|[[\]{},]|(?<="):/y, 'punctuation'],
  [/[&*!][^\s,\]}]+/y, 'property'],
];
const PLAIN = /(?:(?!:(?!\S)|\s#).)+/sy;
const PLAIN_IN_FLOW = /(?:(?!:(?!\S)|\s#)[^,[\]{}])+/y;
const CONSTANT = /^(?:true|false|null|~|[-+]?\d+(?:\.\d+)?(?:e[-+]?\d+)?|0x[\da-f]+)\s*$/i;

function isInBlockScalar(buffer: Buffer, row: number): boolean {
  let indent = indentOf(buffer.line(row)).length;
  for (let above = row - 1; indent > 0 && above >= Math.max(0, row - LOOK_BACK_ROWS); above--) {
    const line = buffer.line(above).slice(0, COLUMNS_MAX);
    const own = indentOf(line).length;
    if (own >= indent || own === line.length) continue;
    const header = /([-:]) +[|>][-+\d]* *(#|$)/.exec(line);
    if (header && line[own] !== '#' && (header[1] === '-' || indent > /^[- ]*/.exec(line)![0].length)) return true;
    indent = own;
  }
  return false;
}

/** Returns the SGR color of each column that has one. */
export function yamlColors(buffer: Buffer, row: number, isJson: boolean): (string | undefined)[] {
  if (isInBlockScalar(buffer, row)) return [];
  const line = buffer.line(row).slice(0, COLUMNS_MAX);
  const colors = new Array<string | undefined>(line.length);
  let depth = 0;
  for (let at = indentOf(line).length; at < line.length; at += indentOf(line.slice(at)).length) {
    const read = (pattern: RegExp): string | undefined => {
      pattern.lastIndex = at;
      return pattern.exec(line)?.[0];
    };
    const [pattern, token] = TOKENS.find(([one]) => read(one)) ?? [depth > 0 || isJson ? PLAIN_IN_FLOW : PLAIN];
    const text = read(pattern) ?? line[at]!;
    const isKey = (!token || token === 'string') && line[at + text.length] === ':';
    const kind = isKey ? 'key' : (token ?? (CONSTANT.test(text) ? 'constant' : undefined));
    if (token === 'punctuation') depth += '[{'.includes(text) ? 1 : ']}'.includes(text) ? -1 : 0;
    colors.fill(kind && COLORS[kind], at, (at += text.length));
  }
  return colors;
}
