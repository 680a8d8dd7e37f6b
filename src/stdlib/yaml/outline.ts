/** Parses one YAML document for an editor. Every node has its position, and a text with syntax errors still yields a partial tree. */
import { isAlias, isMap, isNode, isScalar, type ErrorCode } from 'yaml';
import { YamlError } from './error.ts';
import { composeFirstDocument, composeReindented, syntaxErrorOf, type ParsedYaml } from './parse.ts';
import { documentValue, scalarValue } from './values.ts';

/** Offsets into the text. */
export interface YamlRange {
  readonly from: number;
  readonly to: number;
}

/** A field of a map. The range is that of its key. */
export interface YamlField extends YamlRange {
  readonly key: string;
  readonly value: YamlNode;
}

export type YamlNode = YamlRange &
  (
    | { readonly type: 'map'; readonly fields: readonly YamlField[] }
    | { readonly type: 'list'; readonly items: readonly YamlNode[] }
    | { readonly type: 'scalar'; readonly value: unknown; readonly source: string }
    | { readonly type: 'alias' }
  );

export interface YamlOutline {
  readonly root?: YamlNode;
  /** The error that kubectl would print for the text. */
  readonly refusal?: string;
  /** The parser's errors, in text order. The list can be empty even if there is a `refusal`. */
  readonly errors: readonly (YamlRange & { readonly code: ErrorCode; readonly message: string })[];
}

/** Returns the work's result, or its YamlError. */
function attempt<Result>(work: () => Result): Result | YamlError {
  try {
    return work();
  } catch (error) {
    if (error instanceof YamlError) return error;
    throw error;
  }
}

function outlineNode(node: unknown, fallback: number): YamlNode {
  if (!isNode(node)) return { type: 'scalar', value: null, source: '', from: fallback, to: fallback };
  const [from, to] = node.range ?? [fallback, fallback];
  if (isAlias(node)) return { type: 'alias', from, to };
  if (isScalar(node)) {
    const value = attempt(() => scalarValue(node));
    return { type: 'scalar', value: value instanceof YamlError ? null : value, source: String(node.value ?? ''), from, to };
  }
  if (!isMap(node)) return { type: 'list', items: node.items.map((item) => outlineNode(item, from)), from, to };
  const fields = node.items.flatMap((pair): YamlField[] => {
    const key = outlineNode(pair.key, from);
    return key.type === 'scalar' ? [{ key: key.source, from: key.from, to: key.to, value: outlineNode(pair.value, key.to) }] : [];
  });
  return { type: 'map', fields, from, to };
}

function refusalOf(parsed: ParsedYaml, text: string): string | undefined {
  const result = syntaxErrorOf(parsed, text) ?? attempt(() => documentValue(parsed));
  return result instanceof YamlError ? result.message : undefined;
}

/** Outlines the first document of a text. Never throws a YamlError. */
export function outlineYaml(text: string): YamlOutline {
  const parsed = attempt(() => composeFirstDocument(text));
  if (parsed instanceof YamlError) return { refusal: parsed.message, errors: [] };
  if (!parsed) return { errors: [] };
  // If only indentation that Go allows caused the errors, report none. Return no tree either, because the parser got it wrong.
  const repaired = parsed.document.errors.length > 0 && attempt(() => composeReindented(text));
  if (repaired && !(repaired instanceof YamlError)) return { errors: [] };
  return {
    root: outlineNode(parsed.document.contents, 0),
    refusal: refusalOf(parsed, text),
    errors: parsed.document.errors.map(({ code, message, pos: [from, to] }) => ({ code, message, from, to })),
  };
}
