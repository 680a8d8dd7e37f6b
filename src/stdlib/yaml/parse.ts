/** Parses YAML text into the syntax tree of the `yaml` package, and stops early if the text is too large or nested too deeply. */
import { Composer, CST, Lexer, LineCounter, Parser, visit, type Document } from 'yaml';
import { NESTING_MAX } from '../nesting.ts';
import { YamlError } from './error.ts';
import { reindent } from './reindent.ts';
import { describeSyntaxError } from './syntax-errors.ts';

/** The most tokens in a document, since each costs a few hundred bytes of memory. The largest public CRDs have about a tenth of this. */
const TOKENS_MAX = 1_000_000;
/** The deepest allowed parser stack. Besides the nested collections, it holds the document and the current scalar. */
const STACK_MAX = NESTING_MAX + 2;
/** How many of the parser's errors to examine. Go reports only one, and the first few are enough to work out which. */
const ERRORS_READ = 20;
/** YAML allows no control characters except tabs and line breaks. */
const CONTROL = /(?![\t\n\r\u0085])\p{Cc}/u;

/** A parsed document. `lines` converts a node's offset to its line and column. */
export interface ParsedYaml {
  readonly document: Document.Parsed;
  readonly lines: LineCounter;
  /** The text that the nodes' ranges refer to. */
  readonly source: string;
}

function* syntaxTokens(text: string, lines: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  let count = 0;
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    if (++count > TOKENS_MAX) throw new YamlError(`yaml: document exceeds the lab's limit of ${TOKENS_MAX} tokens`);
    if (parser.stack.length <= STACK_MAX) continue;
    const { line } = lines.linePos(parser.offset);
    throw new YamlError(`yaml: ${line > 1 ? `line ${line}: ` : ''}exceeded max depth of ${NESTING_MAX}`);
  }
  yield* parser.end();
}

/** Go reads `\'` in double quotes as an apostrophe, although YAML has no such escape. */
function acceptEscapedApostrophes(document: Document.Parsed, text: string): void {
  const others = document.errors.filter(({ code, message }) => code !== 'BAD_DQ_ESCAPE' || !message.endsWith(" \\'"));
  if (others.length === document.errors.length) return;
  document.errors = others;
  if (others.length > 0) return;
  visit(document, {
    Scalar(_, node) {
      if (node.type !== 'QUOTE_DOUBLE' || !node.range) return;
      const source = text.slice(node.range[0], node.range[1]).replace(/\\./g, (escape) => (escape === "\\'" ? "'" : escape));
      node.value = node.source = CST.resolveAsScalar({ type: 'double-quoted-scalar', offset: 0, indent: 0, source }).value;
    },
  });
}

/** Parses the first document and leaves its syntax errors in it. Throws a YamlError for a text that it can't parse at all. */
export function composeFirstDocument(text: string): ParsedYaml | undefined {
  if (CONTROL.test(text)) throw new YamlError('yaml: control characters are not allowed');
  if (/^%YAML (?!1\.1\b)/m.test(text)) throw new YamlError('yaml: found incompatible YAML document');
  const lines = new LineCounter();
  // The failsafe schema leaves every scalar as text, so that values.ts can resolve it by Go's rules.
  const [document] = new Composer({ version: '1.1', schema: 'failsafe', uniqueKeys: false }).compose(syntaxTokens(text, lines));
  if (!document) return undefined;
  // Ignore this error, because Go doesn't require a space between a closing quote or bracket and a comment.
  document.errors = document.errors.filter(({ message }) => !message.startsWith('Comments must be separated'));
  acceptEscapedApostrophes(document, text);
  return { document, lines, source: text };
}

/** Returns the error that Go's parser would report for the text. */
export function syntaxErrorOf({ document, lines }: ParsedYaml, text: string): YamlError | undefined {
  const errors = document.errors
    .slice(0, ERRORS_READ)
    .map(({ code, message, pos }) => ({ code, message, start: lines.linePos(pos[0]), end: lines.linePos(pos[1]) }));
  const problem = describeSyntaxError(errors, text);
  return problem === undefined ? undefined : new YamlError(problem);
}

/** Parses a text again after reindenting it. Returns undefined unless that fixes all its syntax errors. Columns change, but lines don't. */
export function composeReindented(text: string): ParsedYaml | undefined {
  const indented = reindent(text);
  const parsed = indented === text ? undefined : composeFirstDocument(indented);
  return parsed && !syntaxErrorOf(parsed, indented) ? parsed : undefined;
}

/** Parses the first document of a text whose lines end in `\n`. Returns undefined if there is none, and throws a YamlError. */
export function parseFirstDocument(text: string): ParsedYaml | undefined {
  const parsed = composeFirstDocument(text);
  const error = parsed && syntaxErrorOf(parsed, text);
  if (!error) return parsed;
  const repaired = composeReindented(text);
  if (!repaired) throw error;
  return repaired;
}
