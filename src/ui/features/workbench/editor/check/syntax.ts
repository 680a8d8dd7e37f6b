/** Turns a document's first syntax error into advice on the line that has to change. Later errors usually follow from the first. */
import type { YamlNode, YamlOutline, YamlRange } from '#stdlib/yaml';
import { problemAt, type Problem } from './problem.ts';

type ParserError = YamlOutline['errors'][number];

/** The range of a line's content, after its indentation. */
function lineAround(text: string, offset: number): YamlRange & { readonly content: string } {
  const start = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const end = text.indexOf('\n', offset);
  const line = text.slice(start, end < 0 ? undefined : end).trimEnd();
  const content = line.trimStart();
  return { from: start + line.length - content.length, to: start + line.length, content };
}

const offsetOfLine = (text: string, line: number): number => text.split('\n', line - 1).reduce((sum, each) => sum + each.length + 1, 0);

/** Finds the value whose closing quote or bracket is missing. The parser reports the error only where that value ends. */
function unclosedNode(node: YamlNode | undefined, text: string, opening: string, before: number): YamlNode | undefined {
  if (!node || node.from > before) return undefined;
  const children = node.type === 'map' ? node.fields.map(({ value }) => value) : node.type === 'list' ? node.items : [];
  const closing = opening === '[' ? ']' : opening === '{' ? '}' : opening;
  const isUnclosed = text[node.from] === opening && (node.to - node.from < 2 || text[node.to - 1] !== closing);
  return children.map((child) => unclosedNode(child, text, opening, before)).find(Boolean) ?? (isUnclosed ? node : undefined);
}

/** Explains the parser's error about a key that spans lines: either its first line lacks a colon, or the next one is indented too far. */
function keyProblem(text: string, error: ParserError, errors: readonly ParserError[]): Problem {
  const line = lineAround(text, error.from);
  const content = line.content.replace(/^(?:- +)+/, '');
  if (!/:(?:\s|$)/.test(content)) return problemAt(line, /^[\w./-]+:\S/.test(content) ? 'missingSpace' : 'missingColon');
  const spanning = errors.find(({ code, from }) => code === 'MULTILINE_IMPLICIT_KEY' && from <= line.to);
  if (spanning) return problemAt(lineAround(text, line.to + text.slice(line.to).search(/\S/)), 'indentation');
  return error.code === 'BLOCK_AS_IMPLICIT_KEY' && !line.content.startsWith('- ', error.from - line.from)
    ? problemAt(line, 'colonInValue')
    : problemAt(line, 'indentation');
}

function parserProblem(text: string, { root, errors }: YamlOutline, error: ParserError, refusal: string): Problem {
  const line = lineAround(text, error.from);
  const closing = /closing (["'])|end with a ([\]}])/.exec(error.message)?.slice(1).join('');
  if (closing) {
    const node = unclosedNode(root, text, closing === ']' ? '[' : closing === '}' ? '{' : closing, error.from);
    return problemAt(node ? { from: node.from, to: lineAround(text, node.from).to } : line, 'unclosed', closing);
  }
  const isAboutKey = ['MULTILINE_IMPLICIT_KEY', 'BLOCK_AS_IMPLICIT_KEY'].includes(error.code) || /Implicit map keys/.test(error.message);
  if (isAboutKey && !(line.content.startsWith('- ') && error.from <= line.from)) return keyProblem(text, error, errors);
  const startsLine = error.from <= line.from;
  if (isAboutKey || error.code === 'BAD_INDENT' || (startsLine && /^(?:- |[\w./-]+:)/.test(line.content)))
    return problemAt(line, 'indentation');
  return problemAt(line, 'syntax', refusal);
}

export function syntaxProblem(text: string, outline: YamlOutline): Problem | undefined {
  if (outline.refusal === undefined) return undefined;
  const [, lineNumber, refusal = ''] = /^(?:yaml: )?(?:line (\d+): )?(.*)/s.exec(outline.refusal)!;
  const [error] = outline.errors.toSorted((a, b) => a.from - b.from);
  const refusedAt = offsetOfLine(text, Number(lineNumber ?? 1));
  const tabAt = refusal.includes('tab') && lineNumber ? refusedAt : error?.code === 'TAB_AS_INDENT' ? error.from : undefined;
  if (tabAt !== undefined) return problemAt(lineAround(text, tabAt), 'tab');
  if (error) return parserProblem(text, outline, error, refusal);
  const anchor = /anchor '(.*)'/.exec(refusal)?.[1];
  const culprit = anchor === undefined ? text.search(/(?![\t\n\r])\p{Cc}/u) : text.indexOf(`*${anchor}`);
  return problemAt(lineAround(text, culprit >= 0 ? culprit : Math.max(refusedAt, text.search(/\S/))), 'syntax', refusal);
}

/**
 * Checks JSON syntax, which is stricter than YAML. Only some browsers say where the error is, so the YAML parser's position is the
 * fallback.
 */
export function jsonProblem(text: string, outline: YamlOutline): Problem | undefined {
  try {
    if (text.trim() !== '') JSON.parse(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const line = /line (\d+)/.exec(error.message)?.[1];
    const guess = outline.errors[0]?.from ?? Math.max(0, text.search(/,\s*[\]}]/));
    const offset = Math.min(line ? offsetOfLine(text, Number(line)) : guess, text.trimEnd().length);
    return problemAt(
      lineAround(text, offset),
      'syntax',
      error.message.replace(/^JSON[^:]*: | (?:in JSON )?at (?:position|line).*|, (?:\.\.\.)?".*/gs, ''),
    );
  }
}

export function duplicateKeys(node: YamlNode): Problem[] {
  if (node.type === 'list') return node.items.flatMap(duplicateKeys);
  if (node.type !== 'map') return [];
  const seen = new Set<string>();
  return node.fields.flatMap((field) => {
    const isDuplicate = field.key !== '<<' && seen.has(field.key);
    seen.add(field.key);
    return [...(isDuplicate ? [problemAt(field, 'duplicateKey', field.key)] : []), ...duplicateKeys(field.value)];
  });
}
