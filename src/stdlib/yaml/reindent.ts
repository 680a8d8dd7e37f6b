/**
 * Reindents YAML that Go accepts but the `yaml` package rejects. Go ignores the indentation of continuation lines in `[…]`, `{…}` and
 * quoted strings, and of a `|` on its own line. Public manifests and charts rely on that, but the `yaml` package follows the specification.
 */
import { CST, Lexer } from 'yaml';

/** The most characters to read over all repairs together. Each repair reads the text again from its start. */
const CHARACTERS_MAX = 4_000_000;

/** A quoted text, a comment, a bracket, or a plain word, which may contain quotes. */
const FLOW_PART = /[\s,:]*("(?:[^"\\]|\\[^])*"|'(?:[^']|'')*'|#.*|[[\]{}]|[^\s"',:[\]{}](?:[^\s,:[\]{}]|:(?=\S)|[ \t]+(?=[^\s#]))*)/;

/** Returns the end of the collection or quoted text at `start`, or undefined if it's never closed. */
function endOfFlow(text: string, start: number): number | undefined {
  let depth = 0;
  const parts = new RegExp(FLOW_PART, 'y');
  parts.lastIndex = start;
  do {
    const part = parts.exec(text)?.[1];
    if (part === undefined) return undefined;
    depth += Number(part === '[' || part === '{') - Number(part === ']' || part === '}');
  } while (depth > 0);
  return parts.lastIndex;
}

const columnOf = (text: string, at: number): number => at - text.slice(0, at).lastIndexOf('\n') - 1;

function indentFlow(text: string, start: number): string | undefined {
  const end = endOfFlow(text, start);
  const lines = text.slice(start, end).split('\n');
  const padding = columnOf(text, start) + 1;
  if (end === undefined || lines.length * padding > CHARACTERS_MAX) return undefined;
  if (lines.some((line) => /^(?:---|\.\.\.)(?:\s|$)/.test(line))) return undefined;
  return text.slice(0, start) + lines.join(`\n${' '.repeat(padding)}`) + text.slice(end);
}

/** Fixes the first indentation problem. Returns undefined if there is none, or if the text has a different mistake there. */
function repairFirst(text: string): string | undefined {
  let [at, depth, flowStart, keyColumn] = [0, 0, 0, -1];
  let [lineStart, contentStart, isScalar] = [0, 0, false];
  for (const lexeme of new Lexer().lex(text)) {
    const type: ReturnType<typeof CST.tokenType> = isScalar ? null : CST.tokenType(lexeme);
    isScalar = type === 'scalar';
    if (isScalar || type === 'doc-mode') continue;
    if (type === 'flow-error-end') return indentFlow(text, flowStart);
    if (depth === 0) flowStart = at;
    if (type === 'flow-seq-start' || type === 'flow-map-start') depth++;
    else if (type === 'flow-seq-end' || type === 'flow-map-end') depth = Math.max(0, depth - 1);
    else if (type === 'double-quoted-scalar' || type === 'single-quoted-scalar') {
      if (endOfFlow(text, at) !== at + lexeme.length) return indentFlow(text, flowStart);
    } else if (type === 'map-value-ind' && depth === 0) keyColumn = contentStart - lineStart;
    else if (type === 'block-scalar-header' && at === contentStart && at - lineStart === keyColumn)
      return `${text.slice(0, at)} ${text.slice(at)}`;
    const isIndentation = at === contentStart && (type === 'space' || type === 'seq-item-ind');
    at += lexeme.length;
    if (lexeme.endsWith('\n')) lineStart = at;
    if (isIndentation || lineStart === at) contentStart = at;
  }
  return undefined;
}

/** Adds the indentation that the YAML specification requires but Go doesn't. Line numbers don't change. */
export function reindent(text: string): string {
  let result = text;
  for (let read = text.length; read <= CHARACTERS_MAX; read += result.length) {
    const repaired = repairFirst(result);
    if (repaired === undefined || repaired === result) break;
    result = repaired;
  }
  return result;
}
