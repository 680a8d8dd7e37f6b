/** Parses the pipelines inside a template's actions, such as `$x := .a | printf "%s" (len .b)`. */
import { NESTING_MAX } from '../nesting.ts';
import { constantValue } from './constants.ts';
import { operandText, type Call, type Operand, type Pipe } from './nodes.ts';
import type { TokenReader } from './token-reader.ts';
import type { GoFunctions } from './values.ts';

/** The names that a pipeline can use. */
export interface Scope {
  readonly functions: GoFunctions;
  /** Maps each variable to the scope that declared it. All scopes of a definition share this map, so a lookup takes one step. */
  readonly variables: Map<string, Scope>;
  /** Whether the scope is still open. Once it's closed, its variables are no longer visible. */
  isOpen: boolean;
}

const isVisible = ({ variables }: Scope, name: string): boolean => name === '$' || variables.get(name)?.isOpen === true;
const isLiteral = ({ type }: Operand): boolean => type === 'constant' || type === 'dot' || type === 'nil';

export function checkDepth(tokens: TokenReader, depth: number): void {
  if (depth > NESTING_MAX) tokens.refuse('max expression depth exceeded');
}

/** Reads `$x :=`, `$x =` or a range's `$i, $x :=`, if the pipeline starts that way. */
function readTargets(tokens: TokenReader, context: string): Pick<Pipe, 'declared' | 'isAssignment'> {
  const declared: string[] = [];
  const isVariableBefore = (mark: string): boolean => tokens.current.kind === 'variable' && tokens.following?.text === mark;
  while (isVariableBefore(',')) {
    declared.push(tokens.take().text);
    if (context !== 'range' || declared.length > 1) tokens.refuse(`too many declarations in ${context}`);
    tokens.take();
    if (!['variable', 'right'].includes(tokens.current.kind)) tokens.refuse('range can only initialize variables');
  }
  const isAssignment = isVariableBefore('=');
  if (isAssignment || isVariableBefore(':=')) {
    declared.push(tokens.take().text);
    tokens.take();
  }
  return { declared, isAssignment };
}

/** Returns the value that the current token stands for, if any. */
function currentValue(tokens: TokenReader, scope: Scope): Operand | undefined {
  const { kind, text, at } = tokens.current;
  if (kind === 'field') return { type: kind, at, names: [text.slice(1)] };
  if (kind === 'dot' || kind === 'nil') return { type: kind, at };
  if (kind === 'variable')
    return isVisible(scope, text) ? { type: kind, at, name: text, names: [] } : tokens.refuse(`undefined variable "${text}"`);
  if (kind === 'identifier')
    return Object.hasOwn(scope.functions, text) ? { type: 'function', at, name: text } : tokens.refuse(`function "${text}" not defined`);
  const value = constantValue(tokens.current, tokens.refuse);
  return value === undefined ? undefined : { type: 'constant', at, value, text };
}

/** Reads the field accesses that directly follow a value, as in `(x).a.b`. Runtime errors then point to the first field. */
function withFields(tokens: TokenReader, value: Operand): Operand {
  if (isLiteral(value)) tokens.refuse(`unexpected . after term ${JSON.stringify(operandText(value))}`);
  const { at } = tokens.current;
  const names: string[] = [];
  while (tokens.current.kind === 'field' && tokens.isAttached) names.push(tokens.take().text.slice(1));
  return 'names' in value ? { ...value, at, names: value.names.concat(names) } : { type: 'chain', at, of: value, names };
}

/** A pipeline that is still being read. */
interface Draft {
  readonly pipe: Pipe & { readonly calls: Call[] };
  readonly context: string;
  /** The values since the last `|`. */
  stage: Operand[];
}

function startDraft(tokens: TokenReader, scope: Scope, context: string): Draft {
  const { at } = tokens.current;
  const { declared, isAssignment } = readTargets(tokens, context);
  for (const name of declared) if (!isVisible(scope, name)) scope.variables.set(name, scope);
  return { pipe: { at, declared, isAssignment, calls: [] }, context, stage: [] };
}

function addValue({ pipe, stage }: Draft, value: Operand): void {
  if (stage.length === 0) pipe.calls.push({ at: value.at, operands: stage });
  stage.push(value);
}

/**
 * Reads a pipeline up to its action's `}}`, which stays the current token.
 * `context` names the action in errors, and `depth` is the number of enclosing blocks, such as `if` and `range`.
 */
export function readPipeline(tokens: TokenReader, scope: Scope, context: string, depth: number): Pipe {
  // Each open parenthesis adds a draft. The lexer has already checked that they're balanced.
  const drafts = [startDraft(tokens, scope, context)];
  for (;;) {
    const draft = drafts.at(-1)!;
    const { pipe, stage } = draft;
    const { kind, text, at } = tokens.current;
    if (kind === 'right' || text === ')') {
      if (pipe.calls.length === 0) tokens.refuse(`missing value for ${draft.context}`);
      const literalAt = pipe.calls.findIndex(({ operands }, index) => index > 0 && isLiteral(operands[0]!));
      if (literalAt > 0) tokens.refuse(`non executable command in pipeline stage ${literalAt + 1}`);
      if (kind === 'right') return pipe;
      drafts.pop();
      tokens.take();
    } else if (stage.length > 0 && text === '|') {
      draft.stage = [];
      tokens.take();
    } else if (stage.length > 0 && tokens.isAttached) {
      stage.push(kind === 'field' ? withFields(tokens, stage.pop()!) : tokens.refuseIn('operand'));
    } else if (text === '(') {
      checkDepth(tokens, depth + drafts.length);
      tokens.take();
      const inner = startDraft(tokens, scope, 'parenthesized pipeline');
      addValue(draft, { type: 'pipe', at, pipe: inner.pipe });
      drafts.push(inner);
    } else {
      addValue(draft, currentValue(tokens, scope) ?? tokens.refuseIn(stage.length > 0 ? 'operand' : draft.context));
      tokens.take();
    }
  }
}
