/** Prometheus' HTTP API, reached through the API server's proxy to its Service. */
import type { Lab } from '#lab';
import { refusalOf } from '../../../../state/lab/refusal.ts';
import { CHARTS } from './charts.ts';
import { valuesOf, type TimeAxis, type Curve } from './curves.ts';

const API = '/api/v1/namespaces/monitoring/services/prometheus:9090/proxy/api/v1';
/** The maximum number of series per query. */
const CURVES_MAX = 24;

type Labels = Curve['labels'];
type Get = (path: string) => ReturnType<Lab['fetch']>;

interface Alert {
  readonly labels: Labels;
  readonly annotations?: Labels;
  readonly state: 'pending' | 'firing';
  readonly activeAt: string;
}

interface Target {
  readonly labels: Labels;
  readonly health: 'up' | 'down' | 'unknown';
  readonly lastError: string;
}

export interface Result {
  readonly curves: readonly Curve[];
  readonly leftOut: number;
  /** Prometheus' error message for a rejected query. */
  readonly error?: string;
}

/** All of the page's data from one refresh. */
export interface Reading {
  readonly clock: TimeAxis;
  /** Keyed by query. */
  readonly results: ReadonlyMap<string, Result>;
  readonly alerts: readonly Alert[];
  readonly targets: readonly Target[];
}

async function dataOf<T>(response: Response): Promise<T> {
  if (!response.ok) throw await refusalOf(response);
  return ((await response.json()) as { data: T }).data;
}

async function queryRange(get: Get, query: string, clock: TimeAxis): Promise<Result> {
  const range = `start=${clock.fromMs / 1_000}&end=${clock.toMs / 1_000}&step=${clock.stepMs / 1_000}`;
  const response = await get(`${API}/query_range?query=${encodeURIComponent(query)}&${range}`);
  if (!response.ok && response.headers.get('content-type')?.includes('json')) {
    // The `error` field tells a query that Prometheus rejected from a failure of the API server's proxy, whose Status has no such field.
    const { error } = (await response.clone().json()) as { error?: string };
    if (error) return { curves: [], leftOut: 0, error };
  }
  const { result } = await dataOf<{ result: { metric: Labels; values: [number, string][] }[] }>(response);
  const curves = result.slice(0, CURVES_MAX).map(({ metric, values }) => ({ labels: metric, values: valuesOf(clock, values) }));
  return { curves, leftOut: result.length - curves.length };
}

/** Runs every chart's query, and the user's query `own` unless it's empty. Rejects if Prometheus is unreachable. */
export async function read(get: Get, clock: TimeAxis, own: string): Promise<Reading> {
  // Send one request first, so that a struggling server doesn't get all of them.
  const { activeTargets } = await dataOf<{ activeTargets: Target[] }>(await get(`${API}/targets?state=active`));
  const queries = new Set([...CHARTS.map(({ query }) => query), own].filter(Boolean));
  const [{ alerts }, results] = await Promise.all([
    get(`${API}/alerts`).then(dataOf<{ alerts: Alert[] }>),
    Promise.all([...queries].map(async (query) => [query, await queryRange(get, query, clock)] as const)),
  ]);
  return { clock, results: new Map(results), alerts, targets: activeTargets };
}
