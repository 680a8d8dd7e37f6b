/** The expressions of `test`, `[ … ]` and `[[ … ]]`. */
import { isPermitted, ROOT_CREDENTIALS, type Credentials, type Files } from '#host';
import { PatternError, type Match } from '#stdlib';
import type { TestExpression } from 'unbash';
import { UsageError } from './applet.ts';
import { messageFor, type Dialect, type DialectMessage } from './dialect.ts';
import { expandToPattern, expandToText } from './expand.ts';
import type { RunningShell } from './running-shell.ts';
import { matchesPattern } from './pattern.ts';
import { canonicalPath, resolvePath } from './paths.ts';
import { readReference, tryArithmetic } from './references.ts';
import { regexpsFor } from './regular-expression.ts';
import { tryStat } from './io.ts';
import { isOptionOn } from './shell-options.ts';
import { variableOf, variableText } from './state.ts';

/** A malformed test expression, which gives exit code 2. */
export class TestSyntaxError extends Error {
  constructor(readonly messages: DialectMessage) {
    super(messageFor(messages, 'bash'));
  }
}

export interface TestScope {
  readonly files: Files;
  readonly cwd: string;
  readonly credentials?: Credentials;
  readonly dialect?: Dialect;
  /** The shell, for the `test` builtin. The standalone program has none, and so can't test variables, options or descriptors. */
  readonly shell?: RunningShell;
}

const BINARY = new Set(['=', '==', '!=', '<', '>', '-eq', '-ne', '-lt', '-le', '-gt', '-ge', '-nt', '-ot', '-ef']);
const PERMISSIONS: Readonly<Record<string, number>> = { '-r': 4, '-w': 2, '-x': 1 };
const MODE_BITS: Readonly<Record<string, number>> = { '-u': 0o4000, '-g': 0o2000, '-k': 0o1000 };

function isSet(word: string, shell: RunningShell): boolean {
  const { state } = shell;
  if (/^\d+$/.test(word)) return Number(word) <= state.positional.length;
  const [, name = word, subscript = '0'] = /^(\w+)\[(.+)\]$/.exec(word) ?? [];
  const { value, isAssociative } = variableOf(state, name) ?? {};
  if (/^[@*]$/.test(subscript) && !isAssociative) return value instanceof Map ? value.size > 0 : value !== undefined;
  const key = isAssociative ? subscript : Number(variableText(state, subscript) ?? subscript);
  return (shell.special(word) ?? readReference(state, { name, key })) !== undefined;
}

function testFile(operator: string, path: string, { files, credentials = ROOT_CREDENTIALS }: TestScope): boolean {
  if (operator === '-L' || operator === '-h') return tryStat(files, path, { follow: false })?.kind === 'symlink';
  const stat = tryStat(files, path);
  if (!stat) return false;
  if (operator === '-O' || operator === '-G') return operator === '-O' ? stat.uid === credentials.uid : stat.gid === credentials.gid;
  if (files.streamAt?.(path)) return '-a-e-c-r-w'.includes(operator);
  if (operator === '-f' || operator === '-d') return stat.kind === (operator === '-f' ? 'file' : 'directory');
  if (operator === '-s') return stat.sizeBytes > 0 || stat.kind === 'directory';
  if (operator === '-x' && stat.kind === 'file' && (stat.mode & 0o111) === 0) return false;
  if (PERMISSIONS[operator]) return isPermitted(credentials, stat, PERMISSIONS[operator]);
  return '-a-e-N'.includes(operator) || (stat.mode & (MODE_BITS[operator] ?? 0)) !== 0;
}

function unary(operator: string, operand: string, scope: TestScope): boolean {
  const { shell } = scope;
  if (operator === '-z' || operator === '-n') return (operand === '') === (operator === '-z');
  if (!'-v-o-R-t'.includes(operator)) return testFile(operator, resolvePath(scope.cwd, operand), scope);
  if (!shell) return false;
  if (operator === '-v') return isSet(operand, shell);
  if (operator === '-o') return isOptionOn(shell.state, operand);
  if (operator === '-R') return shell.state.variables.get(operand)?.isReference === true;
  const descriptor = shell.io.get(Number(scope.dialect === 'bash' ? operand || NaN : integer(operand)));
  return (descriptor?.reader ?? descriptor?.writer)?.terminal !== undefined;
}

function integer(text: string): bigint {
  const value = /^\s*[-+]?\d{1,64}\s*$/.test(text) ? BigInt(text) : undefined;
  if (value !== undefined && value === BigInt.asIntN(64, value)) return value;
  throw new TestSyntaxError({
    bash: `${text}: integer expression expected`,
    dash: `Illegal number: ${text}`,
    ash: `${text && `${text}: `}${value ? 'out of range' : 'bad number'}`,
  });
}

function compareNumbers(operator: string, left: bigint, right: bigint): boolean {
  switch (operator) {
    case '-eq':
      return left === right;
    case '-ne':
      return left !== right;
    case '-lt':
      return left < right;
    case '-le':
      return left <= right;
    case '-gt':
      return left > right;
    default:
      return left >= right;
  }
}

function compareFiles(operator: string, left: string, right: string, scope: TestScope): boolean {
  const [a, b] = [left, right].map((path) => tryStat(scope.files, resolvePath(scope.cwd, path))?.modifiedMs);
  if ((a === undefined || b === undefined) && (operator === '-ef' || (scope.dialect ?? 'bash') !== 'bash')) return false;
  if (operator === '-ef') return new Set([left, right].map((path) => canonicalPath(scope.files, resolvePath(scope.cwd, path)))).size === 1;
  if (operator === '-nt') return a !== undefined && (b === undefined || a > b);
  return b !== undefined && (a === undefined || a < b);
}

function binary(operator: string, left: string, right: string, scope: TestScope): boolean {
  if (operator === '=' || operator === '==') return left === right;
  if (operator === '!=') return left !== right;
  if (operator === '<') return left < right;
  if (operator === '>') return left > right;
  if (/^-(nt|ot|ef)$/.test(operator)) return compareFiles(operator, left, right, scope);
  return compareNumbers(operator, integer(left), integer(right));
}

function malformed(message: DialectMessage): never {
  throw new TestSyntaxError(message);
}

const isUnary = (word: string, { dialect = 'bash' }: TestScope): boolean =>
  /^-[b-hknpr-uwxzGLOS]$/.test(word) || (dialect === 'bash' && /^-[aovNR]$/.test(word));
const isBinary = (word: string | undefined, { dialect }: TestScope): boolean =>
  BINARY.has(word ?? '') && !(dialect === 'dash' && word === '==');

/** Evaluates words by the precedence of `!`, `-a` and `-o`. */
function evaluateByGrammar(words: readonly string[], scope: TestScope, closing: string | undefined): boolean {
  const { dialect = 'bash' } = scope;
  let at = 0;
  const accept = (word: string): boolean => words[at] === word && ++at > 0;
  const primary = (): boolean => {
    const [word, next, third] = words.slice(at++, at + 2);
    if (word === undefined) return dialect !== 'dash' && malformed('argument expected');
    if (next === undefined && dialect !== 'bash') return word !== '';
    if (word === '!') return !primary();
    if (word === '(') {
      if (dialect === 'dash' && accept(')')) return false;
      const value = or();
      const found = words[at] ?? closing;
      return accept(')')
        ? value
        : malformed({ bash: `\`)' expected${found === undefined ? '' : `, found ${found}`}`, dash: 'closing paren expected' });
    }
    if (third !== undefined && isBinary(next, scope)) {
      at += 2;
      return binary(next!, word, third, scope);
    }
    if (next !== undefined && isUnary(word, scope)) return unary(word, words[at++]!, scope);
    return dialect !== 'bash' && isBinary(next, scope) ? malformed(`${next}: argument expected`) : word !== '';
  };
  const and = (): boolean => {
    let value = primary();
    while (accept('-a')) value = primary() && value;
    return value;
  };
  const or = (): boolean => {
    let value = and();
    while (accept('-o')) value = and() || value;
    return value;
  };
  const value = or();
  const extra = words[at];
  if (extra === undefined) return value;
  return malformed({
    bash: extra.startsWith('-') ? `syntax error: \`${extra}' unexpected` : 'too many arguments',
    dash: `${words[at - 1] && `${words[at - 1]}: `}unexpected operator`,
    ash: `${extra}: unknown operand`,
  });
}

/**
 * Evaluates a `test` expression. `closing` is the `]`, if any. As POSIX specifies, the number of words decides how an expression of up to
 * four words is parsed. Throws TestSyntaxError.
 */
export function evaluateTest(words: readonly string[], scope: TestScope, closing?: string): boolean {
  const [first = '', second = '', third = ''] = words;
  const { length } = words;
  const isBash = (scope.dialect ?? 'bash') === 'bash';
  if (length <= 1) return first !== '';
  if (length === 3 && isBinary(second, scope)) return binary(second, first, third, scope);
  if (length === 3 && isBash && /^-[ao]$/.test(second)) return (second === '-a' ? first && third : first || third) !== '';
  if (length <= 4 && first === '!') return !evaluateTest(words.slice(1), scope);
  if ((length === 3 || length === 4) && first === '(' && words.at(-1) === ')') return evaluateTest(words.slice(1, -1), scope);
  if (isBash && length === 2 && !isUnary(first, scope)) malformed(`${first}: unary operator expected`);
  if (isBash && length === 3) malformed(`${second}: binary operator expected`);
  return evaluateByGrammar(words, scope, closing);
}

export function testScopeOf(shell: RunningShell): TestScope {
  const { cwd, dialect, isLenient } = shell.state;
  return { files: shell.files, cwd, credentials: shell.host.process.credentials, dialect: isLenient ? 'bash' : dialect, shell };
}

async function regexMatch(left: string, source: string, shell: RunningShell): Promise<boolean> {
  let match: Match | undefined;
  try {
    match = (await regexpsFor(shell.host.process))
      .compile(source, { dialect: 'extended', ignoreCase: shell.state.shopt.has('nocasematch') })
      .find(left);
  } catch (error) {
    if (error instanceof UsageError) throw new TestSyntaxError(error.message);
    throw error instanceof PatternError ? new TestSyntaxError(`invalid regular expression \`${source}': ${error.message}`) : error;
  }
  shell.state.variables.set('BASH_REMATCH', {
    value: new Map((match?.groups ?? []).map((text, index) => [index, text ?? ''])),
    exported: false,
    readonly: false,
  });
  return match !== undefined;
}

/** Returns the status of `[[ … ]]`. A malformed regular expression gives 2, and doesn't end the script. */
export async function testCommandStatus(node: TestExpression, shell: RunningShell): Promise<number> {
  try {
    return (await evaluateTestCommand(node, shell)) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestSyntaxError)) throw error;
    await shell.complain(`[[: ${error.message}`);
    return 2;
  }
}

async function evaluateTestCommand(node: TestExpression, shell: RunningShell): Promise<boolean> {
  switch (node.type) {
    case 'TestGroup':
      return evaluateTestCommand(node.expression, shell);
    case 'TestNot':
      return (await evaluateTestCommand(node.operand, shell)) === (node.negations.length % 2 === 0);
    case 'TestLogical': {
      for (const operand of node.operands) {
        if ((await evaluateTestCommand(operand, shell)) === (node.operator === '||')) return node.operator === '||';
      }
      return node.operator === '&&';
    }
    case 'TestUnary':
      return unary(node.operator, await expandToText(node.operand, shell), testScopeOf(shell));
    case 'TestBinary': {
      const left = await expandToText(node.left, shell);
      if (node.operator === '=~') return regexMatch(left, node.right.parts ? await regexSource(node.right, shell) : node.right.text, shell);
      if (node.operator === '==' || node.operator === '=' || node.operator === '!=') {
        return (
          matchesPattern(left, await expandToPattern(node.right, shell), shell.state.shopt.has('nocasematch')) === (node.operator !== '!=')
        );
      }
      const right = await expandToText(node.right, shell);
      if (/^-(eq|ne|lt|le|gt|ge)$/.test(node.operator)) {
        const first = await tryArithmetic(left, shell, '[[');
        if (first === undefined) return false;
        const second = await tryArithmetic(right, shell, '[[');
        return second !== undefined && compareNumbers(node.operator, first, second);
      }
      return binary(node.operator, left, right, testScopeOf(shell));
    }
  }
}

/** Expands the right side of `=~`. Quoted parts are escaped, so they match literally. */
function regexSource(word: Parameters<typeof expandToPattern>[0], shell: RunningShell): Promise<string> {
  return expandToPattern(word, shell, (quoted) => quoted.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
}
