/** Grouping, aggregation and vector matching by labels, for all steps of a query at once. */
import { entryOf, fail, ownValue, pick, showLabels, STALE, withoutMetricName, type Labels } from '../model.ts';
import { AGGREGATIONS, OPERATORS } from './arithmetic.ts';
import type { Grouping, Operation } from './syntax.ts';

/** A series with a value or STALE for each step. Its labels are sorted, and a function that receives a row may mutate it. */
export interface Row {
  readonly labels: Labels;
  readonly values: number[];
}

const groupLabels = (labels: Labels, { keeps, names }: Grouping): Labels =>
  pick(labels, (name) => (keeps ? names.includes(name) : name !== '__name__' && !names.includes(name)));
const groupKey = (labels: Labels, grouping: Grouping): string =>
  JSON.stringify(grouping.keeps ? grouping.names.map((name) => labels[name]) : groupLabels(labels, grouping));

export function grouped(rows: readonly Row[], grouping: Grouping): Map<string, { labels: Labels; members: Row[] }> {
  const groups = new Map<string, { labels: Labels; members: Row[] }>();
  for (const row of rows)
    entryOf(groups, groupKey(row.labels, grouping), () => ({ labels: groupLabels(row.labels, grouping), members: [] })).members.push(row);
  return groups;
}

/** The rows that have a value at a step. */
export const presentAt = (rows: readonly Row[], step: number): Row[] => rows.filter(({ values }) => values[step] !== STALE);

/** Merges rows with identical labels. Throws if two of them have a value at the same step. */
export function distinct(rows: readonly Row[], errorText = 'vector cannot contain metrics with the same labelset'): Row[] {
  const found = new Map<string, Row>();
  for (const row of rows) {
    const { values } = entryOf(found, JSON.stringify(row.labels), () => row);
    if (values !== row.values)
      row.values.forEach((value, step) => {
        if (value !== STALE) values[step] = values[step] === STALE ? value : fail(errorText);
      });
  }
  return [...found.values()];
}

/** Sorts by the values of a step, NaN last. */
export const sortedAt = (rows: Row[], step: number, isDescending: boolean): Row[] =>
  rows.sort(
    ({ values: a }, { values: b }) => (a[step]! - b[step]!) * (isDescending ? -1 : 1) || +Number.isNaN(a[step]) - +Number.isNaN(b[step]),
  );

/** Applies an aggregation such as `sum` or `topk`. `parameters` has one number per step. */
export function aggregate(name: string, grouping: Grouping, rows: readonly Row[], parameters: readonly number[]): Row[] {
  const reduce = AGGREGATIONS[name];
  return [...grouped(rows, grouping).values()].flatMap(({ labels, members }) => {
    if (reduce) {
      const column = (parameter: number, step: number): number => {
        const present: number[] = [];
        for (const { values } of members) if (values[step] !== STALE) present.push(values[step]!);
        return present.length > 0 ? reduce(present, parameter) : STALE;
      };
      return [{ labels, values: parameters.map(column) }];
    }
    parameters.forEach((count, step) => {
      for (const { values } of sortedAt(presentAt(members, step), step, name === 'topk').slice(Math.max(0, count))) values[step] = STALE;
    });
    return sortedAt(members, 0, name === 'topk');
  });
}

/** Whether the operation is a comparison without `bool`, which filters samples and keeps their metric name. */
export const isFilter = ({ operator, isBool }: Operation): boolean => !isBool && /[=<>]/.test(operator);

/** Applies an operator to two values. A comparison without `bool` returns `kept` if it's true, and STALE otherwise. */
export function operate({ operator, isBool }: Operation, a: number, b: number, kept = a): number {
  if (a === STALE || b === STALE) return STALE;
  const result = OPERATORS[operator]!(a, b);
  return typeof result === 'number' || isBool ? +result : result ? kept : STALE;
}

/** Keeps the samples that have a match in `others`, or those that don't if `isWanted` is false. */
function filterByMatch(rows: Row[], others: Row[], matching: Grouping, isWanted: boolean): Row[] {
  const steps = rows[0]?.values ?? [];
  const partners = new Map(aggregate('group', matching, others, steps).map(({ labels, values }) => [groupKey(labels, matching), values]));
  return rows.map(({ labels, values }) => {
    const partner = partners.get(groupKey(labels, matching));
    return { labels, values: values.map((value, step) => ((partner?.[step] === 1) === isWanted ? value : STALE)) };
  });
}

/** An operation between two vectors. */
export function match(operation: Operation, left: Row[], right: Row[], spend: (samples: number) => void): Row[] {
  const { operator, group, included = [] } = operation;
  const matching = operation.matching ?? { keeps: false, names: [] };
  if (operator === 'or') return distinct([...left, ...filterByMatch(right, left, matching, false)]);
  if (operator === 'and' || operator === 'unless') return filterByMatch(left, right, matching, operator === 'and');
  const isSwapped = group === 'group_right';
  const [many, ones] = [isSwapped ? right : left, grouped(isSwapped ? left : right, matching)];
  for (const { labels, members } of ones.values())
    many[0]?.values.forEach((_, step) => {
      const [first, second] = presentAt(members, step);
      if (first && second && presentAt(many, step).length > 0)
        fail(
          `found duplicate series for the match group ${showLabels(labels)} on the ${isSwapped ? 'left' : 'right'} hand-side of the operation: ` +
            `[${showLabels(second.labels)}, ${showLabels(first.labels)}];many-to-many matching not allowed: matching labels must be unique on one side`,
        );
    });
  const rows = many.flatMap((row) =>
    (ones.get(groupKey(row.labels, matching))?.members ?? []).map((one) => {
      spend(row.values.length);
      const labels = { ...(isFilter(operation) ? row.labels : withoutMetricName(row.labels)) };
      for (const name of included) labels[name] = ownValue(one.labels, name) ?? '';
      const [a, b] = isSwapped ? [one, row] : [row, one];
      return {
        labels: pick(labels, (name) => !!group || matching.names.includes(name) === matching.keeps),
        values: a.values.map((value, step) => operate(operation, value, b.values[step]!)),
      };
    }),
  );
  return distinct(
    rows,
    `multiple matches for labels: ${group ? 'grouping labels must ensure unique matches' : 'many-to-one matching must be explicit (group_left/group_right)'}`,
  );
}
