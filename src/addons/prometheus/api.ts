/** Prometheus' HTTP API under /api/v1. */
import { errorMessage } from '#stdlib';
import { withErrorPrefix, type Config } from './config.ts';
import { durationMs, fail, ownValue, showNumber, Unsupported, type Labels } from './model.ts';
import { evaluate, stepsOf } from './promql/engine.ts';
import { parseQuery } from './promql/parser.ts';
import { TYPES, type Expression } from './promql/syntax.ts';
import { showAlerts, showRule } from './rules.ts';
import type { Samples, Storage } from './storage.ts';
import type { Targets } from './targets.ts';

/** A request's parameters and the server state that it can read. */
export interface QueryContext {
  readonly storage: Storage;
  readonly targets: Pick<Targets, 'loops' | 'dropped'>;
  readonly config: Pick<Config, 'text' | 'groups'>;
  readonly params: URLSearchParams;
  readonly nowMs: number;
}

const POINTS_MAX = 11_000;
const MATCHES_MAX = 20;

/** A valid query failed during evaluation. */
class ExecutionError extends Error {}

const parameter = <T>({ params }: QueryContext, name: string, read: (text: string) => T): T =>
  withErrorPrefix(`invalid parameter "${name}"`, () => read(params.get(name) ?? ''));

function parseTimeMs(text: string): number {
  const ms = /^\d{4}-.*T.*(Z|[-+]\d\d:\d\d)$/.test(text) ? Date.parse(text) : Math.round(Number(text || NaN) * 1_000);
  return Number.isSafeInteger(ms) ? ms : fail(`cannot parse "${text}" to a valid timestamp`);
}

function stepMsOf(text: string): number {
  const ms = /^(\d+[a-z]+)+$/.test(text) ? durationMs(text) : Math.round(Number(text || NaN) * 1_000);
  if (!Number.isFinite(ms)) fail(`cannot parse "${text}" to a valid duration`);
  return ms > 0 ? ms : fail('zero or negative query resolution step widths are not accepted. Try a positive integer');
}

function execute({ storage }: QueryContext, expression: Expression, steps: readonly number[]): Samples[] {
  try {
    return evaluate(storage, expression, steps);
  } catch (error) {
    throw new ExecutionError(errorMessage(error), { cause: error });
  }
}

const points = ({ times, values }: Samples): [number, string][] => times.map((ms, at) => [ms / 1_000, showNumber(values[at]!)]);

function matrix(found: readonly Samples[]): object {
  const byKey = new Map(found.map((series) => [JSON.stringify(series.labels), { metric: series.labels, values: points(series) }]));
  return { resultType: 'matrix', result: [...byKey.keys()].sort().map((key) => byKey.get(key)) };
}

function instantQuery(context: QueryContext): object {
  const timeMs = context.params.get('time') ? parameter(context, 'time', parseTimeMs) : context.nowMs;
  const expression = parameter(context, 'query', parseQuery);
  if (expression.kind === 'literal' && expression.type === 't') return { resultType: 'string', result: [timeMs / 1_000, expression.value] };
  const found = execute(context, expression, [timeMs]);
  if (expression.type === 'm') return matrix(found);
  const result = found.map((series) => ({ metric: series.labels, value: points(series)[0] }));
  return expression.type === 's' ? { resultType: 'scalar', result: result[0]?.value } : { resultType: 'vector', result };
}

function rangeQuery(context: QueryContext): object {
  const [startMs, endMs] = [parameter(context, 'start', parseTimeMs), parameter(context, 'end', parseTimeMs)];
  if (endMs < startMs) fail('invalid parameter "end": end timestamp must not be before start time');
  const stepMs = parameter(context, 'step', stepMsOf);
  if ((endMs - startMs) / stepMs > POINTS_MAX)
    fail('exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)');
  const expression = parameter(context, 'query', parseQuery);
  if (/[mt]/.test(expression.type))
    fail(
      `invalid parameter "query": invalid expression type "${TYPES[expression.type]}" for range query, must be Scalar or instant Vector`,
    );
  return matrix(execute(context, expression, stepsOf(startMs, endMs, stepMs)));
}

/** Returns the labels of the series that the `match[]` parameters select, or of all series if there are none. */
function matched({ storage, params }: QueryContext): Labels[] {
  const selectors = params.getAll('match[]').map((text) =>
    withErrorPrefix('invalid parameter "match[]"', () => {
      const expression = parseQuery(text);
      return expression.kind === 'selector' ? expression.matchers : fail('1:1: parse error: expected a series selector');
    }),
  );
  if (selectors.length > MATCHES_MAX) throw new Unsupported(`a request with more than ${MATCHES_MAX} selectors`);
  const found = (selectors.length > 0 ? selectors : [[]]).flatMap((matchers) => storage.matching(matchers));
  return [...new Map(found.map(({ key, labels }) => [key, labels])).values()];
}

const ENDPOINTS: Readonly<Record<string, (context: QueryContext) => unknown>> = {
  query: instantQuery,
  query_range: rangeQuery,
  series: (context) => (context.params.has('match[]') ? matched(context) : fail('no match[] parameter provided')),
  labels: (context) => [...new Set(matched(context).flatMap(Object.keys))].sort(),
  alerts: ({ config }) => ({ alerts: config.groups.flatMap(({ rules }) => rules.flatMap(showAlerts)) }),
  rules: ({ config, params }) => ({
    groups: config.groups.map(({ name, file, rules, intervalMs }) => ({
      name,
      file,
      interval: intervalMs / 1_000,
      rules: rules.filter(({ isAlert }) => params.get('type') !== (isAlert ? 'record' : 'alert')).map(showRule),
    })),
  }),
  targets: ({ targets, params }) => ({
    activeTargets: params.get('state') === 'dropped' ? [] : [...targets.loops.values()].map((loop) => loop.show()),
    droppedTargets: params.get('state') === 'active' ? [] : targets.dropped,
  }),
  'status/config': ({ config }) => ({
    yaml: config.text.replace(/\b(credentials|bearer_token|password|client_secret):.*/g, '$1: <secret>'),
  }),
  'status/tsdb': ({ storage, nowMs }) => ({
    headStats: { numSeries: storage.seriesCount, minTime: Math.min(storage.oldestMs, nowMs), maxTime: nowMs },
    seriesCountByMetricName: [...storage.byName]
      .map(([name, { size }]) => ({ name, value: size }))
      .sort((a, b) => b.value - a.value)
      .slice(0, 10),
  }),
};

/** Returns the HTTP status and JSON for `endpoint`, the path after `/api/v1/`. */
export function answerApi(endpoint: string, context: QueryContext): { status: number; body: string } {
  const label = /^label\/(\w+)\/values$/.exec(endpoint)?.[1];
  const answer = label
    ? () => [...new Set(matched(context).flatMap((labels) => ownValue(labels, label) ?? []))].sort()
    : ownValue(ENDPOINTS, endpoint);
  try {
    if (!answer) throw new Unsupported(`/api/v1/${endpoint}`);
    return { status: 200, body: JSON.stringify({ status: 'success', data: answer(context) }) };
  } catch (error) {
    const [status, errorType] = !answer ? [404, 'not_found'] : error instanceof ExecutionError ? [422, 'execution'] : [400, 'bad_data'];
    return { status, body: JSON.stringify({ status: 'error', errorType, error: errorMessage(error) }) };
  }
}
