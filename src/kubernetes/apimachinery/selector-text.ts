// Parses label selectors such as `app=web,tier in (a,b)`, with Kubernetes' error messages.
// The language has no nesting, so its whole syntax is one table of states.
import { formatFieldErrors, invalid, path, type FieldError, type FieldPath } from './field-errors.ts';
import type { Requirement, SelectorOperator } from './selector-requirement.ts';
import { isQualifiedName, isValidLabelValue } from './validation.ts';

/** Matches a selector's tokens. The last match is empty, and marks the end of the text. */
const TOKENS = /(?<comparison>[=!]?=|[<>])|[!(),]|(?<word>[^ \t\r\n=!(),<>]+)|$/g;
const BAD_REQUIREMENT = 'unable to parse requirement: ';

/** The parser's states, each named after the token that was read last. */
type State =
  'nothing' | 'separator' | 'not' | 'key' | 'comparison' | 'setOperator' | 'open' | 'item' | 'oddComma' | 'evenComma' | 'requirement';

interface Rule {
  /** Maps a kind of token to the next state. */
  readonly next: Readonly<Record<string, State>>;
  /** The error message for any token that `next` doesn't list. */
  readonly expected: string;
}

const BOUNDARY = { ',': 'separator', end: 'nothing' } as const;
const RULES: Readonly<Record<State, Rule>> = {
  nothing: { next: { word: 'key', '!': 'not', end: 'nothing' }, expected: ", expected: !, identifier, or 'end of string'" },
  separator: { next: { word: 'key', '!': 'not' }, expected: ", expected: identifier after ','" },
  not: { next: { word: 'requirement' }, expected: ', expected: identifier' },
  key: { next: { comparison: 'comparison', set: 'setOperator', ...BOUNDARY }, expected: ', expected: in, notin, =, ==, !=, gt, lt' },
  comparison: { next: { word: 'requirement', ...BOUNDARY }, expected: ', expected: identifier' },
  setOperator: { next: { '(': 'open' }, expected: " expected: '('" },
  open: { next: { word: 'item', ',': 'oddComma', ')': 'requirement' }, expected: ", expected: ',', ')' or identifier" },
  item: { next: { ',': 'oddComma', ')': 'requirement' }, expected: ", expected: ',' or ')'" },
  oddComma: { next: { word: 'item', ',': 'evenComma', ')': 'requirement' }, expected: ", expected: ',', or identifier" },
  // Kubernetes accepts `(x,)` and `(x,,,)`, but not `(x,,)`.
  evenComma: { next: { word: 'item', ',': 'oddComma' }, expected: ", expected: ',', or identifier" },
  requirement: { next: BOUNDARY, expected: ", expected: ',' or 'end of string'" },
};

const isBetweenRequirements = (state: State): boolean => state === 'nothing' || state === 'separator' || state === 'requirement';
const isInt64 = (text: string): boolean => /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);

function kindOf({ 0: token, groups }: RegExpExecArray, state: State): string {
  if (state === 'key' && (token === 'in' || token === 'notin')) return 'set';
  if (groups!['word']) return 'word';
  return groups!['comparison'] ? 'comparison' : token || 'end';
}

const errorsOf = (field: FieldPath, text: string, problems: readonly string[]): FieldError[] =>
  problems.length > 0 ? [invalid(field, text, problems.join('; '))] : [];

function throwIfAny(errors: readonly FieldError[]): void {
  if (errors.length > 0) throw new Error(BAD_REQUIREMENT + formatFieldErrors(errors));
}

/** Builds a requirement from tokens whose syntax is correct, and validates its values. */
function requirementOf([key = '', symbol = 'exists', ...rest]: readonly string[]): Requirement {
  if (key === '!') return { key: symbol, operator: '!', values: [] };
  const operator = (symbol === '>' ? 'gt' : symbol === '<' ? 'lt' : symbol) as SelectorOperator;
  const values = operator === 'exists' ? [] : [...new Set(rest.join('').replace(/[()]/g, '').split(','))].sort();
  const errors = values.flatMap((value, index) => errorsOf(path('values').index(index).key(key), value, isValidLabelValue(value)));
  if ((operator === 'gt' || operator === 'lt') && !isInt64(values[0]!))
    errors.unshift(invalid('values[0]', values[0], "for 'Gt', 'Lt' operators, the value must be an integer"));
  throwIfAny(errors);
  return { key, operator, values };
}

/** Returns the requirements in the order written, or throws an Error for the leftmost problem. */
export function parseSelectorText(text: string): Requirement[] {
  const requirements: Requirement[] = [];
  const pending: string[] = [];
  let state: State = 'nothing';
  for (const match of text.matchAll(TOKENS)) {
    const [token] = match;
    const next: State | undefined = RULES[state].next[kindOf(match, state)];
    if (!next) throw new Error(`${isBetweenRequirements(state) ? '' : BAD_REQUIREMENT}found '${token}'${RULES[state].expected}`);
    if (next === 'key' || state === 'not') throwIfAny(errorsOf(path(), token, isQualifiedName(token)));
    if (token && next !== 'separator') pending.push(token);
    if (pending.length > 0 && isBetweenRequirements(next)) requirements.push(requirementOf(pending.splice(0)));
    state = next;
  }
  return requirements;
}
