/** Evaluates PromQL. Each node of the expression is computed for all time steps at once, so that labels are processed only once. */
import { fail, ownValue, pick, readNumber, STALE, withoutMetricName } from '../model.ts';
import { labelPattern, expand } from '../label-pattern.ts';
import type { Samples, Storage } from '../storage.ts';
import { AGGREGATIONS, bucketQuantile, OF_SAMPLE, OVER_WINDOW, valuesIn, type Window } from './arithmetic.ts';
import type { Expression } from './syntax.ts';
import { aggregate, distinct, grouped, isFilter, match, operate, presentAt, sortedAt, type Row } from './vectors.ts';

const LOOKBACK_MS = 300_000;
/** The most samples that a query may process. It's a tenth of Prometheus's limit, because a query blocks its machine's only thread. */
const SAMPLES_MAX = 5_000_000;
const ANSWER_SAMPLES_MAX = 500_000;
/**
 * The labels of one series count as SERIES_COST samples toward SAMPLES_MAX. A sample that's read again in an overlapping window counts as
 * REREAD_COST.
 */
const SERIES_COST = 20;
const REREAD_COST = 0.1;

interface Query {
  readonly storage: Storage;
  readonly steps: readonly number[];
  /** Charges samples to the query's budget, and throws if it's exceeded. */
  readonly spend: (samples: number) => void;
}
type Node<Kind> = Extract<Expression, { kind: Kind }>;
type Range = Node<'selector' | 'subquery'>;

/** Returns the evaluation timestamps of a range query. */
export const stepsOf = (startMs: number, endMs: number, stepMs: number): number[] =>
  Array.from({ length: Math.floor((endMs - startMs) / stepMs) + 1 }, (_, step) => startMs + step * stepMs);

const withoutStale = ({ labels, times, values }: Samples): Samples =>
  values.includes(STALE)
    ? { labels, times: times.filter((_, at) => values[at] !== STALE), values: values.filter((value) => value !== STALE) }
    : { labels, times, values };

/** Removes the `__name__` label. If the rows had different metric names, that can create duplicates, so those rows are merged. */
function dropNames(rows: readonly Row[]): Row[] {
  const dropped = rows.map(({ labels, values }) => ({ labels: withoutMetricName(labels), values }));
  return rows.every(({ labels }) => labels['__name__'] === rows[0]!.labels['__name__']) ? dropped : distinct(dropped);
}

function samplesFor(query: Query, node: Range): Samples[] {
  const afterMs = query.steps[0]! - node.offsetMs - (node.rangeMs || LOOKBACK_MS);
  const untilMs = query.steps.at(-1)! - node.offsetMs;
  if (node.kind === 'selector') {
    if (!node.matchers.find(({ name }) => name === '__name__')?.equals) query.spend(query.storage.seriesCount * node.matchers.length);
    return query.storage.select(node.matchers, afterMs, untilMs, query.spend);
  }
  query.spend((untilMs - afterMs) / node.stepMs);
  const times = stepsOf((Math.floor(afterMs / node.stepMs) + 1) * node.stepMs, untilMs, node.stepMs);
  return times.length > 0 ? rowsOf({ ...query, steps: times }, node.inner).map((row) => ({ ...row, times })) : [];
}

/** Slides a window over each series. For an instant vector, the window is the lookback period and includes staleness markers. */
function slide(query: Query, node: Range, read: (window: Window, parameter: number) => number, parameters = query.steps): Row[] {
  const { steps } = query;
  const [rangeMs, offsetMs] = [node.rangeMs || LOOKBACK_MS, node.offsetMs];
  // Charge less for rate and increase, because they don't copy each window as most other functions do.
  const rereadCost = read === OVER_WINDOW['rate'] || read === OVER_WINDOW['increase'] ? REREAD_COST : 1;
  return samplesFor(query, node).map((samples) => {
    const { labels, times, values } = node.rangeMs ? withoutStale(samples) : samples;
    const overlap = Math.min(steps.length, node.rangeMs / ((steps[1] ?? Infinity) - steps[0]!));
    query.spend(steps.length + times.length * overlap * rereadCost);
    const window: Window = { times, values, rangeMs, offsetMs, first: 0, last: -1, endMs: 0 };
    const results = steps.slice();
    for (let step = 0; step < steps.length; step++) {
      const endMs = (window.endMs = steps[step]! - offsetMs);
      while (window.last + 1 < times.length && times[window.last + 1]! <= endMs) window.last++;
      while (window.first < times.length && times[window.first]! <= endMs - rangeMs) window.first++;
      results[step] = window.first > window.last ? STALE : read(window, parameters[step]!);
    }
    return { labels, values: results };
  });
}

function absent({ steps }: Query, node: Expression, rows: readonly Row[]): Row[] {
  const labels: Record<string, string> = {};
  if (node.kind === 'selector') for (const { name, equals = '' } of node.matchers) labels[name] = name in labels ? '' : equals;
  return [{ labels: withoutMetricName(pick(labels)), values: steps.map((_, step) => (presentAt(rows, step).length > 0 ? STALE : 1)) }];
}

function histogramQuantile(rows: readonly Row[], shares: readonly number[]): Row[] {
  const bounds = new Map(rows.map((row) => [row, readNumber(row.labels['le'] ?? 'NaN')]));
  const buckets = rows.filter((row) => !Number.isNaN(bounds.get(row))).sort((a, b) => bounds.get(a)! - bounds.get(b)!);
  return [...grouped(buckets, { keeps: false, names: ['le'] }).values()].map(({ labels, members }) => ({
    labels,
    values: shares.map((share, step) => {
      const present = presentAt(members, step);
      return present.length === 0
        ? STALE
        : bucketQuantile(
            share,
            present.map((row) => bounds.get(row)!),
            present.map(({ values }) => values[step]!),
          );
    }),
  }));
}

function labelReplace({ spend }: Query, rows: readonly Row[], args: readonly Expression[]): Row[] {
  const [, target = '', replacement = '', source = '', regex = ''] = args.map((arg) => (arg.kind === 'literal' ? String(arg.value) : ''));
  if (!target) fail('invalid destination label name in label_replace(): ');
  const pattern = labelPattern(regex);
  return distinct(
    rows.map(({ labels, values }) => {
      const text = ownValue(labels, source) ?? '';
      spend(text.length * (regex.length + replacement.length));
      const groups = pattern(text);
      return { labels: groups ? pick({ ...labels, [target]: expand(replacement, groups) }) : labels, values };
    }),
  );
}

function call(query: Query, { name, args, grouping }: Node<'call'>): Row[] {
  const { steps } = query;
  const scalars = args.filter(({ type }) => type === 's').map((arg) => rowsOf(query, arg)[0]!.values);
  const subject = args.find(({ type }) => type !== 's');
  // vector() and time() have no series argument.
  if (!subject) return [{ labels: {}, values: scalars[0] ?? steps.map((ms) => ms / 1_000) }];
  if (subject.type === 'm') {
    const reduce = AGGREGATIONS[name.replace('_over_time', '')]!;
    const slid = slide(
      query,
      subject as Range,
      OVER_WINDOW[name] ?? ((window, parameter) => reduce(valuesIn(window), parameter)),
      scalars[0],
    );
    return name === 'absent_over_time' ? absent(query, subject, slid) : name === 'last_over_time' ? slid : dropNames(slid);
  }
  if (name === 'timestamp' && subject.kind === 'selector')
    return dropNames(slide(query, subject, ({ times, values, last }) => (values[last] === STALE ? STALE : times[last]! / 1_000)));
  const rows = rowsOf(query, subject);
  if (grouping) return aggregate(name, grouping, rows, scalars[0] ?? steps);
  if (name === 'absent') return absent(query, subject, rows);
  if (name === 'histogram_quantile') return histogramQuantile(rows, scalars[0]!);
  if (name === 'label_replace') return labelReplace(query, rows, args);
  if (name.startsWith('sort')) return sortedAt(rows, 0, name === 'sort_desc');
  if (name === 'scalar') {
    const only = ([first, second]: Row[], step: number): number => (first && !second ? first.values[step]! : NaN);
    return [{ labels: {}, values: steps.map((_, step) => only(presentAt(rows, step), step)) }];
  }
  const each = (value: number, step: number): number =>
    value === STALE
      ? STALE
      : name === 'timestamp'
        ? steps[step]! / 1_000
        : OF_SAMPLE[name]!(value, ...scalars.map((scalar) => scalar[step]!));
  return dropNames(rows.map(({ labels, values }) => ({ labels, values: values.map(each) })));
}

function binary(query: Query, node: Node<'binary'>): Row[] {
  const [left, right] = [rowsOf(query, node.left), rowsOf(query, node.right)];
  if (node.left.type === 'v' && node.right.type === 'v') return match(node, left, right, query.spend);
  const isScalarFirst = node.left.type === 's';
  const scalar = (isScalarFirst ? left : right)[0]!.values;
  const rows = (isScalarFirst ? right : left).map(({ labels, values }) => ({
    labels,
    values: values.map((value, step) => (isScalarFirst ? operate(node, scalar[step]!, value, value) : operate(node, value, scalar[step]!))),
  }));
  return isFilter(node) ? rows : dropNames(rows);
}

/** Evaluates an expression to one row per series. A scalar becomes a single row without labels. */
function rowsOf(query: Query, node: Expression): Row[] {
  if ('rangeMs' in node) return slide(query, node, OVER_WINDOW['last_over_time']!);
  const rows =
    node.kind === 'literal'
      ? [{ labels: {}, values: query.steps.map(() => Number(node.value)) }]
      : node.kind === 'call'
        ? call(query, node)
        : binary(query, node);
  query.spend(rows.length * (query.steps.length + SERIES_COST));
  return rows;
}

/** Evaluates an expression at the given timestamps. Throws Prometheus's real error messages. */
export function evaluate(storage: Storage, node: Expression, steps: readonly number[]): Samples[] {
  let left = SAMPLES_MAX;
  const spend = (samples: number): void => {
    left -= samples + SERIES_COST;
    if (!(left >= 0)) fail('query processing would load too many samples into memory in query execution');
  };
  const query = { storage, steps, spend };
  const found = node.type === 'm' ? samplesFor(query, node as Range) : rowsOf(query, node).map((row) => ({ ...row, times: steps }));
  const series = found.map(withoutStale).filter(({ times }) => times.length > 0);
  if (series.reduce((count, { times }) => count + times.length, 0) > ANSWER_SAMPLES_MAX) spend(Infinity);
  return series;
}
