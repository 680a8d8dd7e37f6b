/** Translates the syntax errors of the `yaml` package into the messages and line numbers of Go's parser. */
import type { ErrorCode } from 'yaml';

/** Lines and columns count from 1. */
interface Position {
  readonly line: number;
  readonly col: number;
}

/** A syntax error as the `yaml` package reports it. */
export interface SyntaxProblem {
  readonly code: ErrorCode;
  readonly message: string;
  readonly start: Position;
  readonly end: Position;
}

/**
 * An error as Go reports it. Its scanner names the actual line, but its parser names the line before. An error on line 1 has no line
 * number.
 */
interface GoYamlMessage {
  readonly text: string;
  readonly byScanner: boolean;
  /** The line that Go's scanner would have reached, if it differs from the one that the `yaml` package reports. */
  readonly line?: number;
}

const scanner = (text: string, line?: number): GoYamlMessage => ({ text, byScanner: true, ...(line !== undefined && { line }) });
const parser = (text: string): GoYamlMessage => ({ text, byScanner: false });

const LINE_LENGTH_MAX = 1_000;

const indentOf = (line: string): number => /^ */.exec(line)![0].length;
/** The column where a line's content begins, after its indentation and any list dashes. */
const contentColumn = (line: string): number => /^ *(?:- +)*/.exec(line)![0].length;
const isBlank = (line: string): boolean => /^\s*(?:#.*)?$/.test(line);

/** Finds the nearest line above `at` (1-based) that starts at `column` (0-based) in the same block. */
function siblingAbove(lines: readonly string[], at: number, column: number): string | undefined {
  for (const line of lines.slice(0, at - 1).reverse()) {
    if (isBlank(line)) continue;
    if (contentColumn(line) === column || indentOf(line) === column) return line;
    if (indentOf(line) < column) return undefined;
  }
  return undefined;
}

function endsInPlainScalar(line: string): boolean {
  const last = line.trimEnd().at(-1) ?? ':';
  return !`:"']}`.includes(last) && !/(?:^|\s)#/.test(line) && /(?:^|[\s-])[^\s#"'[\]{}|>&*!%@`]/.test(line);
}

/** Returns the number of the first line that has a tab in its indentation right after a plain scalar, which Go rejects. */
function badTab(lines: readonly string[]): number | undefined {
  let above = '';
  // In a block scalar, a tab after the indentation is text, as in a Makefile.
  let blockIndent = Infinity;
  for (const [at, line] of lines.entries()) {
    const spaces = line.search(/[^ ]/);
    if (spaces < 0 || spaces >= blockIndent) continue;
    const beginsBlock = blockIndent === Infinity && spaces > indentOf(above) && /(?:^| )[|>][-+\d]{0,2}(?: +#.*| *)$/.test(above);
    blockIndent = beginsBlock ? spaces : Infinity;
    if (/^ *\t/.test(line) && indentOf(line) <= contentColumn(above) && endsInPlainScalar(above)) return at + 1;
    // Keep only the start and end of a very long line. Nothing else matters, and it would be scanned again for each following line of tabs.
    if (line.trim() !== '')
      above = line.length > LINE_LENGTH_MAX ? line.slice(0, LINE_LENGTH_MAX / 2) + line.slice(-LINE_LENGTH_MAX / 2) : line;
  }
  return undefined;
}

function messageForKey(lines: readonly string[], at: number, column: number, endLine: number): GoYamlMessage {
  const isWholeLine = contentColumn(lines[at - 1] ?? '') === column && !/^\s*(?:- +)*["']/.test(lines[at - 1] ?? '');
  if (!isWholeLine) return parser('did not find expected key');
  // After a sibling key, Go expects a colon. Without a sibling, it reads the line as a scalar and rejects the later colon.
  return siblingAbove(lines, at, column) === undefined
    ? scanner('mapping values are not allowed in this context', endLine)
    : scanner("could not find expected ':'", Math.max(endLine, at + 1));
}

/** Translates one error into Go's message. `multilineKeyEnd` is the last line of a multi-line key, where Go's scanner stops. */
function messageFor(
  { code, message, start, end }: SyntaxProblem,
  lines: readonly string[],
  multilineKeyEnd: number | undefined,
): GoYamlMessage {
  const [at, column] = [start.line, start.col - 1];
  const line = lines[at - 1] ?? '';
  if (/closing "|closing '/.test(message)) return scanner('found unexpected end of stream');
  if (/and end with a ([\]}])|between flow \w+ items/.test(message) && code !== 'BLOCK_IN_FLOW')
    return parser(`did not find expected ',' or '${/ a }|flow map/.test(message) ? '}' : ']'}'`);
  if (/Unexpected flow-\w+-end|flow indicator character/.test(message)) return parser('did not find expected node content');
  if (/block-seq-ind on same line/.test(message)) return scanner('block sequence entries are not allowed in this context');
  if (/sequence items|Unexpected scalar at node end/.test(message) && /^\s*- /.test(lines.join('\n')))
    return parser("did not find expected '-' indicator");
  switch (code) {
    case 'TAB_AS_INDENT':
    case 'BAD_SCALAR_START':
      return scanner('found character that cannot start any token');
    case 'BAD_DQ_ESCAPE':
      return scanner('found unknown escape character');
    case 'BAD_ALIAS':
      return scanner('did not find expected alphabetic or numeric character');
    case 'BLOCK_IN_FLOW':
      return parser('did not find expected node content');
    case 'BAD_INDENT':
      return /^ *- /.test(siblingAbove(lines, at, indentOf(line)) ?? '') && !/^ *- /.test(line)
        ? parser("did not find expected '-' indicator")
        : parser('did not find expected key');
    case 'BLOCK_AS_IMPLICIT_KEY':
      if (/block sequence may not/.test(message)) return parser('did not find expected key');
      return scanner(`mapping ${line[column] === '?' ? 'keys' : 'values'} are not allowed in this context`, multilineKeyEnd);
    case 'MULTILINE_IMPLICIT_KEY':
      return start.line === end.line ? parser('did not find expected key') : messageForKey(lines, at, column, end.line);
    case 'MISSING_CHAR':
      return siblingAbove(lines, at, column) === undefined ? parser('did not find expected key') : messageForKey(lines, at, column, at);
    default:
      return parser('did not find expected key');
  }
}

/** Returns the first error that Go's parser would report, or undefined if the text is valid. */
export function describeSyntaxError(errors: readonly SyntaxProblem[], text: string): string | undefined {
  const lines = text.split('\n');
  // Prefer an error about a character such as ` or @, because Go's scanner stops there before its parser sees the surrounding structure.
  const first = errors.find(({ code, start }) => code === 'BAD_SCALAR_START' && start.line <= errors[0]!.start.line) ?? errors[0];
  const tab = badTab(lines);
  const at = first?.start.line ?? 1;
  if (tab !== undefined && (!first || tab <= at)) return `yaml: line ${tab}: found a tab character that violates indentation`;
  if (!first) return undefined;
  const multilineKeyEnd = errors.find(({ code }) => code === 'MULTILINE_IMPLICIT_KEY')?.end.line;
  const { text: words, byScanner, line = at } = messageFor(first, lines, multilineKeyEnd);
  const shown = line === 1 ? 0 : byScanner ? line : line - 1;
  return `yaml: ${shown > 0 ? `line ${shown}: ` : ''}${words}`;
}
