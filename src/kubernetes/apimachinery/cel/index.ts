// CEL, the Common Expression Language, as Kubernetes evaluates it. Expressions are checked for their syntax and names, and partly for
// types. Start with `compileCel` below, and then read syntax.ts and evaluate.ts.
import { PatternError, type Regexps } from '#stdlib';
import { maybeParseSchemaDuration } from '../schema-duration.ts';
import { maybeParseTime } from '../time.ts';
import { evaluate, macros, typeNames, type Variables } from './evaluate.ts';
import { globalFunctions, methods } from './functions.ts';
import { takesPattern } from './patterns.ts';
import { CelSyntaxError, parseExpression, type Expression } from './syntax.ts';
import { inferType, type CelType, type CelTypes } from './types.ts';
import { CelError, Duration, Optional, textOf, Timestamp } from './values.ts';

/** A parsed expression whose names are all declared. */
export interface CelProgram {
  readonly text: string;
  tree(): Expression;
  /** Evaluates the expression, or only the subtree `part`, with these variables. Throws CelError. */
  evaluate(variables: Variables, part?: Expression): unknown;
  /** Throws CelError if a regular expression literal in the expression is malformed. */
  checkPatterns(): void;
  /** Returns the name of the result's type, if it's known. Throws CelError for a field that a variable of `types` doesn't have. */
  checkTypes(types: CelTypes): string | undefined;
}

/** Formats an error as the CEL compiler does, with the source line and a caret. */
function compilerText(text: string, at: number, message: string): string {
  const before = text.slice(0, at).split('\n');
  const column = before.at(-1)!.length;
  const line = text.split('\n')[before.length - 1] ?? '';
  return `compilation failed: ERROR: <input>:${before.length}:${column + 1}: ${message}\n | ${line}\n | ${'.'.repeat(column)}^`;
}

type Fail = (at: number, message: string) => never;

/** A regular expression that's passed to a function as a string literal. */
interface LiteralPattern {
  readonly name: string;
  readonly source: string;
  readonly at: number;
}

function checkPattern({ name, source, at }: LiteralPattern, regexps: Regexps, fail: Fail): void {
  try {
    regexps.compile(source, { dialect: 'go' });
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    if (name === 'matches') fail(at, 'invalid matches argument');
    throw new CelError(`program instantiation failed: ${error.message}`);
  }
}

/** Declares what only a policy's mutations may use: the types `Object`, `Object.FIELD` and `JSONPatch`, and `jsonpatch.escapeKey`. */
export const CEL_PATCH_TYPES = '{patch types}';

const isDeclaredType = (name: string, known: readonly string[]): boolean =>
  known.includes(CEL_PATCH_TYPES) && (name === 'JSONPatch' || name.split('.')[0] === 'Object');

/** Checks that every name is declared, and collects the literal patterns. */
function checkNames(node: Expression, known: readonly string[], fail: Fail, patterns: LiteralPattern[]): void {
  const visit = (each: Expression, names = known): void => checkNames(each, names, fail, patterns);
  const undeclared = (name: string, at: number): never => fail(at, `undeclared reference to '${name}' (in container '')`);
  if (node.type === 'name' && !known.includes(node.name)) undeclared(node.name, node.at);
  if (node.type === 'map' && node.typeName && !isDeclaredType(node.typeName, known)) undeclared(node.typeName, node.at);
  if (node.type === 'list') node.items.forEach((each) => visit(each));
  if (node.type === 'map') node.entries.forEach(([key, value]) => [key, value].forEach((each) => visit(each)));
  if (node.type === 'operator') node.operands.forEach((each) => visit(each));
  if (node.type === 'field' || node.type === 'index') visit(node.of);
  if (node.type === 'index') visit(node.key);
  if (node.type !== 'call') return;
  const { name, of, parameters, at } = node;
  if (name === 'jsonpatch.escapeKey' && !known.includes(CEL_PATCH_TYPES)) undeclared('jsonpatch', at - 'jsonpatch'.length);
  const isOptional = of?.type === 'name' && of.name === 'optional';
  if (of && !isOptional) visit(of);
  const isDeclared = known.includes(`${name}()`);
  const binds =
    of !== undefined && (macros.includes(name) || name === 'optMap' || name === 'optFlatMap' || (isDeclared && name === 'bind'));
  const hasPattern = takesPattern(name, of !== undefined);
  const pattern = hasPattern ? parameters[of ? 0 : 1] : undefined;
  if (pattern?.type === 'literal' && typeof pattern.value === 'string') patterns.push({ name, source: pattern.value, at: pattern.at });
  if (!binds && !isDeclared && !isOptional && !hasPattern && !Object.hasOwn(of ? methods : globalFunctions, name) && name !== 'has')
    undeclared(name, at);
  const first = parameters[0];
  const bound = binds && first?.type === 'name' ? [first.name] : [];
  const second = parameters[1];
  if (bound.length && parameters.length === 3 && second?.type === 'name' && name !== 'map') bound.push(second.name);
  for (const each of parameters.slice(bound.length)) visit(each, [...known, ...bound]);
}

/**
 * Compiles an expression that may use the variables in `known`. An entry such as `name()` declares a function that compiles but can't be
 * evaluated. Throws CelError with the compiler's message.
 */
export function compileCel(text: string, known: readonly string[], regexps: Regexps): CelProgram {
  const fail = (at: number, message: string): never => {
    throw new CelError(compilerText(text, at, message));
  };
  let expression: Expression;
  try {
    expression = parseExpression(text, (name) => Object.hasOwn(globalFunctions, name));
  } catch (error) {
    if (error instanceof CelSyntaxError) return fail(error.at, error.message);
    throw error;
  }
  const patterns: LiteralPattern[] = [];
  checkNames(expression, [...typeNames, ...known], fail, patterns);
  return {
    text,
    tree: () => expression,
    evaluate: (variables, part = expression) => evaluate(part, variables, regexps),
    checkPatterns: () => patterns.forEach((pattern) => checkPattern(pattern, regexps, fail)),
    checkTypes: (types) => inferType(expression, types, fail).name,
  };
}

/** Wraps a value as a CEL optional, as needed for `oldSelf.hasValue()`. */
export const celOptional = (value: unknown): unknown => new Optional(value);

/** Converts a string with the OpenAPI format `date`, `date-time` or `duration` to its CEL type. Returns any other string unchanged. */
export function celFormatted(text: string, format: string | undefined): unknown {
  if (format !== 'duration' && format !== 'date' && format !== 'date-time') return text;
  const ms = format === 'duration' ? maybeParseSchemaDuration(text) : maybeParseTime(format === 'date' ? `${text}T00:00:00Z` : text);
  if (ms === undefined) return text;
  return format === 'duration' ? new Duration(ms) : new Timestamp(ms);
}

/** Converts a value as CEL's `string()` function does. Throws CelError for lists and maps. */
export const celText = (value: unknown): string => textOf(value);

export { toJson as celToJson, typeNameOf as celTypeNameOf, typeOf as celTypeOf } from './values.ts';
export { CelError, type Expression as CelExpression, type CelType, type CelTypes, type Variables };
