/** SQL tokens and expressions for MySQL and PostgreSQL. Subqueries, casts and date arithmetic aren't supported. */
import { compileGlob, PatternError } from '#stdlib';
import { unescaped, type Tokens } from './tokens.ts';
import { DatabaseError } from './wire.ts';

export type Value = string | number | boolean | null;
export type Row = Value[];
/** A compiled SQL expression. Aggregate functions read all `rows`, and other expressions read the current `row`. */
export type Expression = (row: Row, rows: readonly Row[]) => Value;

/** The parser's state for one statement. */
export interface Scope {
  readonly tokens: Tokens;
  readonly isPostgres: boolean;
  /** The values of system variables and of functions without arguments, such as `version()`. */
  readonly facts: ReadonlyMap<string, Value>;
  columns: readonly { readonly name: string }[];
  isAggregate: boolean;
}

/** Matches comments, strings, numbers, words and operators. Only MySQL has backslash escapes. */
export const sqlTokenPattern = (isPostgres: boolean): RegExp =>
  isPostgres
    ? /--.*|\/\*[^]*?\*\/|\$\$[^]*?\$\$|'(?:[^']|'')*'|"[^"]*"|\d+\.\d+|[\p{L}\w]+|[<>!]=|<>|\|\||\S/gu
    : /--(?!\S).*|#.*|\/\*[^]*?\*\/|'(?:[^'\\]|''|\\[^])*'|"(?:[^"\\]|\\[^])*"|`[^`]*`|\d+\.\d+|(?:@@)?[\p{L}\w]+|[<>!]=|<>|\\G|\S/gu;

/** Returns the length of the first statement, or 0 if it's incomplete. */
export function lengthOfStatement(text: string, isPostgres: boolean): number {
  if (/^(\\|use [^;\n]*\n)/i.test(text)) return text.indexOf('\n');
  for (const { 0: word, index } of text.matchAll(sqlTokenPattern(isPostgres))) {
    if (word === ';' || word === '\\G') return index + word.length;
    if (word === "'" || (word.length === 1 && ['$$', '/*'].includes(text.slice(index, index + 2)))) break;
  }
  return 0;
}

/** Throws the current dialect's error. `code` is MySQL's error number and SQLSTATE. */
export function refuse({ isPostgres }: Scope, code: string, mysql: string, postgres: string): never {
  throw new DatabaseError(code, isPostgres ? postgres : mysql);
}

/** Consumes the next identifier or quoted string, and returns it without quotes. */
export function readName({ tokens, isPostgres }: Scope): string {
  if (!/^([\p{L}\w]|["'`][^])/u.test(tokens.peek())) tokens.fail();
  const word = tokens.next();
  if (!/^["'`]/.test(word)) return isPostgres ? word.toLowerCase() : word;
  const text = word.slice(1, -1).replaceAll("''", "'");
  // MySQL keeps the backslash of \% and \_, for LIKE.
  return isPostgres ? text : unescaped(text.replace(/\\[^]/g, (pair) => ('%_'.includes(pair[1]!) ? `\\${pair}` : pair)));
}

/** Consumes a column name, and returns that column's index. */
export function readColumn(scope: Scope): number {
  let name = readName(scope);
  if (scope.tokens.take('.')) name = readName(scope);
  const at = scope.columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
  return at < 0 ? refuse(scope, '1054 (42S22)', `Unknown column '${name}' in 'field list'`, `column "${name}" does not exist`) : at;
}

/** Whether a value counts as true. MySQL converts a string to a number, while PostgreSQL requires a boolean. `clause` is for its error. */
export function isTrue({ isPostgres }: Pick<Scope, 'isPostgres'>, value: Value, clause: string): boolean {
  if (value === null || typeof value === 'boolean') return value === true;
  if (!isPostgres) return Boolean(parseFloat(String(value)));
  if (typeof value === 'string' && /^(t|true|y|yes|on|1|f|false|n|no|off|0)$/i.test(value)) return /^(t|y|on|1)/i.test(value);
  throw new DatabaseError('type', `argument of ${clause} must be type boolean, not type ${typeof value === 'number' ? 'integer' : 'text'}`);
}

/** Converts a value to a number. PostgreSQL rejects a nonnumeric string, and MySQL uses its leading digits. */
function numberOf({ isPostgres }: Scope, value: Value, other: Value): number {
  if (typeof value !== 'string') return Number(value);
  if (!isPostgres) return parseFloat(value) || 0;
  if (typeof other === 'boolean') return Number(isTrue({ isPostgres }, value, '='));
  if (value.trim() === '' || Number.isNaN(Number(value)))
    throw new DatabaseError('type', `invalid input syntax for type integer: "${value}"`);
  return Number(value);
}

/** Compares two values for sorting. MySQL ignores case and puts NULL first, while PostgreSQL does neither. */
export function compare(scope: Scope, a: Value, b: Value): number {
  const { isPostgres } = scope;
  if (a === null || b === null) return (Number(a === null) - Number(b === null)) * (isPostgres ? 1 : -1);
  if (typeof a !== 'string' || typeof b !== 'string') return numberOf(scope, a, b) - numberOf(scope, b, a);
  const [x, y] = isPostgres ? [a, b] : [a.toLowerCase(), b.toLowerCase()];
  return x < y ? -1 : x > y ? 1 : 0;
}

/** LIKE: `%` is any text, `_` is one character, and a backslash quotes the next one. */
export function isLike(scope: Scope, text: string, pattern: string): boolean {
  const glob = pattern.replace(/\\[^]|[%_*?[]/g, (sign) => (sign === '%' ? '*' : sign === '_' ? '?' : `\\${sign.at(-1)!}`));
  try {
    return compileGlob(glob).matches(text);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return refuse(scope, '3699 (HY000)', `LIKE ${error.message}`, `LIKE ${error.message}`);
  }
}

const rounded = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(15)));

function operate(scope: Scope, sign: string, a: Value, b: Value): Value {
  if (sign === 'or' && [a, b].some((value) => isTrue(scope, value, 'OR'))) return true;
  if (sign === 'and' && [a, b].some((value) => value !== null && !isTrue(scope, value, 'AND'))) return false;
  if (a === null || b === null) return null;
  if (sign === 'or' || sign === 'and') return sign === 'and';
  if (sign === '||') return `${a}${b}`;
  if (sign.endsWith('like')) {
    const fold = (value: Value): string => (scope.isPostgres && sign !== 'ilike' ? String(value) : String(value).toLowerCase());
    return isLike(scope, fold(a), fold(b)) !== (sign === 'not like');
  }
  if ('+-*'.includes(sign)) return rounded(sign === '+' ? +a + +b : sign === '-' ? +a - +b : +a * +b);
  const order = compare(scope, a, b);
  return sign === '!=' || sign === '<>' ? order !== 0 : !Number.isNaN(order) && sign.includes(order < 0 ? '<' : order > 0 ? '>' : '=');
}

function readAggregate(scope: Scope, name: string): Expression {
  const of: Expression = scope.tokens.take('*') ? () => 1 : readExpression(scope);
  scope.tokens.need(')');
  scope.isAggregate = true;
  return (_, rows) => {
    const values = rows.map((row) => of(row, rows)).filter((value) => value !== null);
    if (name === 'count') return values.length;
    if (!values.length) return null;
    if (name === 'min' || name === 'max') return values.sort((a, b) => compare(scope, a, b)).at(name === 'min' ? 0 : -1)!;
    return rounded(values.reduce<number>((sum, value) => sum + Number(value), 0) / (name === 'avg' ? values.length : 1));
  };
}

function readOperand(scope: Scope): Expression {
  const { tokens, facts } = scope;
  const word = tokens.peek().toLowerCase();
  const constant =
    (value: Value): Expression =>
    () =>
      value;
  if (tokens.take('(')) {
    const inner = readExpression(scope);
    tokens.need(')');
    return inner;
  }
  if (tokens.take('not', '-')) {
    const inner = readExpression(scope, word === '-' ? OPERATORS.length : COMPARISONS);
    return (row, rows) => operate(scope, word === '-' ? '-' : '=', 0, inner(row, rows));
  }
  if (/^[\d.]*\d$/.test(word)) return constant(Number(tokens.next()));
  if (word[0] === "'" || (word[0] === '"' && !scope.isPostgres)) return constant(readName(scope));
  if (tokens.take('null', 'true', 'false')) return constant(word === 'null' ? null : word === 'true');
  if (tokens.take('count (', 'sum (', 'min (', 'max (', 'avg (')) return readAggregate(scope, word);
  if (facts.has(word) && (tokens.take(`${word} ( )`) || (/^(@@|current_)/.test(word) && tokens.take(word))))
    return constant(facts.get(word)!);
  if (tokens.peek(1) === '(' || ['select', 'distinct', 'case', 'from'].includes(word)) tokens.fail();
  const at = readColumn(scope);
  return (row) => row[at] ?? null;
}

/** Operators, from the lowest precedence to the highest. */
const OPERATORS = [
  ['or'],
  ['and'],
  ['=', '!=', '<>', '<', '>', '<=', '>=', 'like', 'ilike', 'not like', 'is null', 'is not null', 'in ('],
  ['+', '-', '||'],
  ['*'],
] as const;
const COMPARISONS = 2;

/** Reads an expression over the scope's columns. */
export function readExpression(scope: Scope, level = 0): Expression {
  const { tokens } = scope;
  const signs = OPERATORS[level];
  if (!signs) return tokens.nested(() => readOperand(scope));
  let whole = readExpression(scope, level + 1);
  for (;;) {
    const [left, sign] = [whole, tokens.take(...signs)];
    if (!sign) return whole;
    if (sign.startsWith('is ')) whole = (row, rows) => (left(row, rows) === null) === (sign === 'is null');
    else if (sign === 'in (') {
      const items = tokens.list(() => readExpression(scope), ')');
      whole = (row, rows) =>
        items.reduce<Value>((any, item) => operate(scope, 'or', any, operate(scope, '=', left(row, rows), item(row, rows))), false);
    } else {
      const right = readExpression(scope, level + 1);
      whole = (row, rows) => operate(scope, sign, left(row, rows), right(row, rows));
    }
  }
}
