/** The tree of a PromQL expression, and the types of its functions. */
import { ownValue, Unsupported } from '../model.ts';
import type { Matcher } from '../storage.ts';
import { AGGREGATIONS, OF_SAMPLE, OVER_WINDOW } from './arithmetic.ts';

/** The value types, keyed by the letters used in SIGNATURES. */
export const TYPES = { s: 'scalar', v: 'instant vector', m: 'range vector', t: 'string' } as const;
export type Type = keyof typeof TYPES;

/**
 * A `by`, `without`, `on` or `ignoring` clause. `keeps` is true for `by` and `on`, which use only the named labels. `without` and
 * `ignoring` use all other labels.
 */
export interface Grouping {
  readonly keeps: boolean;
  readonly names: readonly string[];
}

export interface Operation {
  readonly operator: string;
  readonly isBool?: boolean;
  readonly matching?: Grouping | undefined;
  /** `group_left` or `group_right`, and the labels taken from the other side. */
  readonly group?: string | undefined;
  readonly included?: readonly string[];
}

/** A node of the syntax tree. `at` is its start position in the query. */
export type Expression = { readonly type: Type; readonly at: number } & (
  | { readonly kind: 'literal'; readonly value: number | string }
  | { readonly kind: 'selector'; readonly matchers: readonly Matcher[]; readonly rangeMs: number; readonly offsetMs: number }
  | { readonly kind: 'subquery'; readonly inner: Expression; readonly stepMs: number; readonly rangeMs: number; readonly offsetMs: number }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly grouping?: Grouping }
  | ({ readonly kind: 'binary'; readonly left: Expression; readonly right: Expression } & Operation)
);

const SIGNATURES: Readonly<Record<string, string>> = {
  predict_linear: 'ms',
  quantile_over_time: 'sm',
  histogram_quantile: 'sv',
  quantile: 'sv',
  topk: 'sv',
  bottomk: 'sv',
  clamp: 'vss',
  clamp_min: 'vs',
  clamp_max: 'vs',
  absent: 'v',
  scalar: 'v',
  sort: 'v',
  sort_desc: 'v',
  timestamp: 'v',
  vector: 's',
  time: '',
  label_replace: 'vtttt',
};
const UNSUPPORTED_FUNCTIONS =
  /^(a?(sin|cos|tan)h?|deg|rad|pi|days?_\w+|hour|minute|month|year|histogram_(avg|count|sum|fraction|std...)|holt_winters|double_exponential_smoothing|mad_over_time|sort_by_label\w*|info|label_join|count_values|limitk|limit_ratio|count_scalar)$/;

/** Whether `name` is an aggregation operator, which takes `by` and `without`. */
export const isAggregation = (name: string): boolean =>
  !!ownValue(AGGREGATIONS, name) || /^(topk|bottomk|count_values|limitk|limit_ratio)$/.test(name);

/**
 * Returns a function's argument types as letters of TYPES, or undefined for an unknown name. Throws Unsupported for a function that only
 * the real Prometheus has.
 */
export function signatureOf(name: string, given: number): string | undefined {
  if (UNSUPPORTED_FUNCTIONS.test(name)) throw new Unsupported(`function "${name}"`);
  if (name === 'round' && given > 1) return 'vs';
  const isOverWindow = ownValue(OVER_WINDOW, name) ?? ownValue(AGGREGATIONS, name.replace(/(?<!group)_over_time$/, ''));
  return ownValue(SIGNATURES, name) ?? (ownValue(OF_SAMPLE, name) || isAggregation(name) ? 'v' : isOverWindow && 'm');
}
