/** expr: arithmetic, comparison and string matching of its words. */
import type { Program } from '#host';
import { PatternError } from '#stdlib';
import { UsageError, type Tool } from '../applet.ts';
import { fromByteString, toByteString } from '../record-reader.ts';
import { compileOrRefuse, regexpsFor } from '../regular-expression.ts';

class ExprError extends Error {}

type Value = string;

const isWhole = (text: string): boolean => /^-?\d+$/.test(text);
const truth = (value: Value): boolean => value !== '' && !/^-?0+$/.test(value);

function whole(value: Value): bigint {
  if (!isWhole(value)) throw new ExprError('non-integer argument');
  return BigInt(value);
}

/** Implements `text : pattern`. */
type Matcher = (text: Value, pattern: Value) => Value;

async function loadMatcher(process: Tool, warnings: string[]): Promise<Matcher> {
  // Load the regular expression engine only if it's needed, so that arithmetic in a loop stays fast.
  const regexps = process.argv.some((word) => word === ':' || word === 'match') ? await regexpsFor(process) : undefined;
  return (text, source) => {
    if (process.isBusybox && source.startsWith('^'))
      warnings.push(
        `expr: warning: '${fromByteString(source)}': using '^' as the first character\nof a basic regular expression is not portable; it is ignored\n`,
      );
    const pattern = compileOrRefuse(process, regexps!, source, { dialect: 'basic', anchor: 'start' }, { exitCode: 2 });
    const found = pattern.find(text);
    return pattern.names.length > 1 ? (found?.groups[1] ?? '') : String([...(found?.groups[0] ?? '')].length);
  };
}

function compute(operator: string, a: Value, b: Value, match: Matcher): Value {
  switch (operator) {
    case '&':
      return truth(a) && truth(b) ? a : '0';
    case ':':
      return match(a, b);
    case '+':
      return String(whole(a) + whole(b));
    case '-':
      return String(whole(a) - whole(b));
    case '*':
      return String(whole(a) * whole(b));
    case '/':
    case '%':
      if (isWhole(a) && whole(b) === 0n) throw new ExprError('division by zero');
      return String(operator === '/' ? whole(a) / whole(b) : whole(a) % whole(b));
    default: {
      const order = isWhole(a) && isWhole(b) ? Number(whole(a) - whole(b)) : a < b ? -1 : a > b ? 1 : 0;
      const holds: Readonly<Record<string, boolean>> = {
        '=': order === 0,
        '==': order === 0,
        '!=': order !== 0,
        '<': order < 0,
        '<=': order <= 0,
        '>': order > 0,
        '>=': order >= 0,
      };
      return holds[operator] ? '1' : '0';
    }
  }
}

/** The operators, from the lowest precedence to the highest. */
const LEVELS: readonly (readonly string[])[] = [['|'], ['&'], ['=', '==', '!=', '<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%'], [':']];

function evaluate(words: readonly string[], match: Matcher, isBusybox: boolean): Value {
  let at = 0;
  /**
   * Above 0 while parsing an operand without evaluating it. GNU expr skips the right side of `|` and `&` if the left side decides the
   * result.
   */
  let skipping = 0;
  const next = (): string => {
    const word = words[at++];
    if (word === undefined) throw new ExprError(`syntax error: missing argument after '${words.at(-1) ?? ''}'`);
    return word;
  };
  const primary = (): Value => {
    const word = next();
    if (word === '(') {
      const value = level(0);
      const end = words[at++];
      if (end !== ')')
        throw new ExprError(`syntax error: expecting ')' ${end === undefined ? 'after' : 'instead of'} '${end ?? words.at(-1)!}'`);
      return value;
    }
    if (word === ')') throw new ExprError("syntax error: unexpected ')'");
    if (word === (isBusybox ? 'quote' : '+')) return next();
    if (word === 'length') return String([...primary()].length);
    if (word === 'match') return match(primary(), primary());
    if (word === 'index') {
      const [text, chars] = [primary(), primary()];
      return String([...text].findIndex((char) => chars.includes(char)) + 1);
    }
    if (word === 'substr') {
      const [text, from, count] = [primary(), primary(), primary()];
      return [from, count].every((number) => isWhole(number) && Number(number) > 0)
        ? [...text].splice(Number(from) - 1, Number(count)).join('')
        : '';
    }
    return word;
  };
  const level = (depth: number): Value => {
    const operators = LEVELS[depth];
    if (!operators) return primary();
    let value = level(depth + 1);
    while (at < words.length && operators.includes(words[at]!)) {
      const operator = words[at++]!;
      const skip = Number(!isBusybox && operator === (truth(value) ? '|' : '&'));
      skipping += skip;
      const right = level(depth + 1);
      skipping -= skip;
      if (operator === '|') value = truth(value) ? value : truth(right) || isBusybox ? right : '0';
      else if (!skipping) value = compute(operator, value, right, match);
    }
    return value;
  };
  const value = level(0);
  if (at < words.length) throw new ExprError(`syntax error: unexpected argument '${words[at]!}'`);
  return value;
}

export const expr: Program = async (process: Tool) => {
  const { isBusybox = false } = process;
  // BusyBox counts bytes instead of characters.
  const words = isBusybox ? process.argv.map(toByteString) : process.argv.slice(Number(process.argv[0] === '--'));
  const warnings: string[] = [];
  try {
    if (words.length === 0)
      throw new ExprError(isBusybox ? 'too few arguments' : "missing operand\nTry 'expr --help' for more information.");
    const value = evaluate(words, await loadMatcher(process, warnings), isBusybox);
    for (const warning of warnings) await process.stderr.write(warning);
    await process.stdout.write(`${isBusybox ? fromByteString(value) : value}\n`);
    return truth(value) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ExprError || error instanceof UsageError || error instanceof PatternError)) throw error;
    const message = isBusybox ? error.message.replace(/^(syntax error).*/s, '$1').replace('non-integer', 'non-numeric') : error.message;
    await process.stderr.write(`${warnings.join('')}expr: ${message}\n`);
    return 2;
  }
};
