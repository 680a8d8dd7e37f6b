/** The expressions of `test`, `[ … ]` and `[[ … ]]`. */
import type { Files } from '#host';
import { PatternError, type Match } from '#stdlib';
import type { TestExpression } from 'unbash';
import { UsageError } from './applet.ts';
import { messageFor, type DialectMessage } from './dialect.ts';
import { expandToPattern, expandToText } from './expand.ts';
import type { RunningShell } from './running-shell.ts';
import { matchesPattern } from './pattern.ts';
import { resolvePath } from './paths.ts';
import { tryArithmetic } from './references.ts';
import { regexpsFor } from './regular-expression.ts';
import { tryStat } from './io.ts';

/** A malformed test: what is said after `[: `, exit code 2. */
export class TestSyntaxError extends Error {
  constructor(readonly messages: DialectMessage) {
    super(messageFor(messages, 'bash'));
  }
}

/** What tests look at beside their words. */
export interface TestScope {
  readonly files: Files;
  readonly cwd: string;
  isSet?(name: string): boolean;
  isTerminal?(fd: number): boolean;
  /** dash knows no `==`. */
  readonly isStrict?: boolean;
}

const UNARY = /^-[abcdefghknoprstuvwxzGLNOS]$/;
const BINARY = new Set(['=', '==', '!=', '<', '>', '-eq', '-ne', '-lt', '-le', '-gt', '-ge', '-nt', '-ot', '-ef']);

function unary(operator: string, operand: string, scope: TestScope): boolean {
  if (operator === '-z') return operand === '';
  if (operator === '-n') return operand !== '';
  if (operator === '-v') return scope.isSet?.(operand) ?? false;
  if (operator === '-t') return scope.isTerminal?.(Number(operand)) ?? false;
  if (operator === '-o') return false;
  const path = resolvePath(scope.cwd, operand);
  if (operator === '-L' || operator === '-h') return tryStat(scope.files, path, { follow: false })?.kind === 'symlink';
  const stat = tryStat(scope.files, path);
  if (!stat) return false;
  if (scope.files.streamAt?.(path)) return '-e-c-r-w'.includes(operator);
  switch (operator) {
    case '-e':
    case '-a':
    case '-r':
    case '-w':
    case '-O':
    case '-G':
    case '-N':
      return true;
    case '-f':
      return stat.kind === 'file';
    case '-d':
      return stat.kind === 'directory';
    case '-s':
      return stat.sizeBytes > 0;
    case '-x':
      return stat.kind === 'directory' || (stat.mode & 0o111) !== 0;
    default:
      return false;
  }
}

function integer(text: string): bigint {
  if (!/^\s*[-+]?\d{1,64}\s*$/.test(text))
    throw new TestSyntaxError({
      bash: `${text}: integer expression expected`,
      dash: `Illegal number: ${text}`,
      ash: `${text}: bad number`,
    });
  return BigInt(text);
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
  if (operator === '-ef') return resolvePath(scope.cwd, left) === resolvePath(scope.cwd, right);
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

/** Two words of which the first is no operator, most often because a variable is empty: `[ $x = 1 ]`. */
const unaryExpected = (first: string, second: string): DialectMessage => ({
  bash: `${first}: unary operator expected`,
  dash: BINARY.has(second) ? `${second}: argument expected` : `${first}: unexpected operator`,
  ash: BINARY.has(second) ? `${second}: argument expected` : `${second}: unknown operand`,
});

/** The value of the words between `[` and `]`. Throws TestSyntaxError. */
export function evaluateTest(messages: readonly string[], scope: TestScope): boolean {
  let at = 0;
  const isBinary = (word: string): boolean => BINARY.has(word) && !(scope.isStrict && word === '==');
  const primary = (): boolean => {
    const word = messages[at];
    if (word === undefined) throw new TestSyntaxError('argument expected');
    const rest = messages.length - at;
    if (rest >= 3 && isBinary(messages[at + 1]!)) {
      at += 3;
      return binary(messages[at - 2]!, word, messages[at - 1]!, scope);
    }
    if (word === '!' && rest > 1) {
      at++;
      return !primary();
    }
    if (word === '(' && rest > 2) {
      at++;
      const value = or();
      if (messages[at++] !== ')') throw new TestSyntaxError("`)' expected");
      return value;
    }
    if (UNARY.test(word) && rest >= 2) {
      at += 2;
      return unary(word, messages[at - 1]!, scope);
    }
    at++;
    return word !== '';
  };
  const and = (): boolean => {
    let value = primary();
    while (messages[at] === '-a') {
      at++;
      value = primary() && value;
    }
    return value;
  };
  const or = (): boolean => {
    let value = and();
    while (messages[at] === '-o') {
      at++;
      value = and() || value;
    }
    return value;
  };
  if (messages.length === 0) return false;
  const value = or();
  if (at < messages.length) {
    throw new TestSyntaxError(
      messages.length === 3 && !isBinary(messages[1]!)
        ? {
            bash: `${messages[1]}: binary operator expected`,
            dash: `${messages[0]}: unexpected operator`,
            ash: `${messages[1]}: unknown operand`,
          }
        : messages.length === 2
          ? unaryExpected(messages[0]!, messages[1]!)
          : { bash: 'too many arguments', dash: `${messages[at - 1]}: unexpected operator`, ash: `${messages[at]}: unknown operand` },
    );
  }
  return value;
}

/** What tests of a shell look at. */
export function testScopeOf(shell: RunningShell): TestScope {
  return {
    files: shell.files,
    cwd: shell.state.cwd,
    isSet: (name) => {
      const [, array = name, key] = /^(\w+)\[(.*)\]$/.exec(name) ?? [];
      const value = shell.state.variables.get(array)?.value;
      return key === undefined || !(value instanceof Map) ? value !== undefined : value.has(key) || value.has(Number(key));
    },
    isTerminal: (fd) => (shell.io.get(fd)?.reader ?? shell.io.get(fd)?.writer)?.terminal !== undefined,
    isStrict: shell.state.dialect === 'dash',
  };
}

async function regexMatch(left: string, source: string, shell: RunningShell): Promise<boolean> {
  let match: Match | undefined;
  try {
    match = (await regexpsFor(shell.host.process)).compile(source, { dialect: 'extended' }).find(left);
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

/** The status of [[ … ]]: 2 for a malformed regular expression, after which the script goes on. */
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
        return matchesPattern(left, await expandToPattern(node.right, shell)) === (node.operator !== '!=');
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

/** A regular expression's text: expansions count as source, quoted parts as themselves. */
function regexSource(word: Parameters<typeof expandToPattern>[0], shell: RunningShell): Promise<string> {
  return expandToPattern(word, shell, (quoted) => quoted.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
}
