/** The tree of problems that a JSON Schema finds, printed as Helm's library (santhosh-tekuri/jsonschema) prints it. */
import { quoteGo } from '#stdlib';
import { formatValue } from '../tables.ts';

/** A value that breaks a rule. `at` is the value's JSON pointer. */
export interface Problem {
  readonly at: string;
  readonly message: string;
  readonly causes?: readonly Problem[];
  /** Whether the problem only groups its causes. */
  readonly isGroup?: boolean;
}

/** Puts a text in single quotes. */
export const quote = (text: string): string => `'${quoteGo(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;

export const quoteAll = (names: readonly string[]): string => names.map(quote).join(', ');

/** Formats a scalar for a message. */
export const display = (value: unknown): string => (typeof value === 'string' ? quote(value) : formatValue(value));

/** Appends a key or an index to a JSON pointer. */
export const pointerTo = (pointer: string, key: string | number): string =>
  `${pointer}/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`;

/** Groups the problems that one schema found in one value. */
export const grouped = (at: string, problems: readonly Problem[]): readonly Problem[] =>
  problems.length > 1 ? [{ at, message: 'validation failed', causes: problems, isGroup: true }] : problems;

/** If `problems` is a single group, returns the problems in it. Otherwise returns `problems` unchanged. */
export const ungrouped = (problems: readonly Problem[]): readonly Problem[] =>
  problems.length === 1 && problems[0]!.isGroup ? problems[0]!.causes! : problems;

/** Formats problems as a nested list, without a final newline. */
export const formatProblems = (problems: readonly Problem[], indent = ''): string =>
  problems
    .map(({ at, message, causes = [] }) => {
      const line = `${indent}- at ${quote(at)}: ${message}`;
      return causes.length > 0 ? `${line}\n${formatProblems(causes, `${indent}  `)}` : line;
    })
    .join('\n');
