/** Reports flow control's current state: the gauges in /metrics, and the dumps under /debug/api_priority_and_fairness. */
import { familyText, type Clock, type HttpAnswer, type MetricSample } from '#host';
import { alignTabs } from '#stdlib';
import { isReadOnly } from '../limits.ts';
import type { RequestInfo } from '../request-info.ts';
import { ADVANCE_MS } from './fair-queues.ts';
import type { Level, Ticket } from './level.ts';
import { METRIC_PREFIX } from './metrics.ts';

/** `dump_queues` lists idle queues only below this index, because a priority level may have ten million queues. */
const IDLE_QUEUES_MAX = 1_024;

type Row = readonly (string | number | boolean)[];

const waitingAt = ({ queues }: Level): Ticket[] => [...queues.active.values()].flatMap(({ waiting }) => waiting);
const executingAt = ({ executing }: Level): Ticket[] => [...executing];
const seatsOf = (tickets: readonly Ticket[]): number => tickets.reduce((total, { seats }) => total + seats, 0);
const countOf = (tickets: readonly Ticket[]): number => tickets.length;
const seatSeconds = (seatMs: number): string => `${(seatMs / 1000).toFixed(8)}ss`;
const heading = (names: string): Row => names.split(/\s+/);

export function flowGauges(levels: readonly Level[], hasPriorityAndFairness: boolean): string {
  const byKind = (name: string, help: string, at: typeof waitingAt): string => {
    const tickets = levels.flatMap(at);
    const reads = tickets.filter(({ info }) => isReadOnly(info)).length;
    return familyText(name, help, [
      [tickets.length - reads, { request_kind: 'mutating' }],
      [reads, { request_kind: 'readOnly' }],
    ]);
  };
  const byLevel = (name: string, help: string, read: (level: Level) => number): string =>
    familyText(
      METRIC_PREFIX + name,
      help,
      levels.map((level) => [read(level), { priority_level: level.name }]),
    );
  const bySchema = (name: string, help: string, at: typeof waitingAt, measure: typeof seatsOf): string => {
    const samples = levels.flatMap((level) => {
      const tickets = at(level);
      return [...new Set([...level.schemas, ...tickets.map(({ schema }) => schema)])].map((schema): MetricSample => [
        measure(tickets.filter((ticket) => ticket.schema === schema)),
        { flow_schema: schema, priority_level: level.name },
      ]);
    });
    return familyText(METRIC_PREFIX + name, help, samples);
  };
  const inFlight = byKind('apiserver_current_inflight_requests', 'Requests that are being served, without open watches.', executingAt);
  if (!hasPriorityAndFairness) return inFlight;
  return [
    inFlight,
    byKind('apiserver_current_inqueue_requests', 'Requests that are waiting at any priority level.', waitingAt),
    bySchema('current_executing_requests', 'Requests that hold seats.', executingAt, countOf),
    bySchema('current_executing_seats', 'Seats that are taken.', executingAt, seatsOf),
    bySchema('current_inqueue_requests', 'Requests that are waiting for seats.', waitingAt, countOf),
    bySchema('current_inqueue_seats', 'Seats that the waiting requests need.', waitingAt, seatsOf),
    byLevel('current_limit_seats', 'Seats after lending and borrowing.', ({ limit }) => limit),
    byLevel('demand_seats_average', 'The mean demand in the last period.', ({ demand }) => demand.average),
    byLevel('demand_seats_high_watermark', 'The highest demand in the last period.', ({ demand }) => demand.peak),
    byLevel('demand_seats_smoothed', 'The demand that borrowing goes by.', ({ demand }) => demand.smoothed),
    byLevel('demand_seats_stdev', 'How much the demand varied in the last period.', ({ demand }) => demand.deviation),
    byLevel('lower_limit_seats', 'Seats that are never lent.', ({ bounds }) => bounds.lower),
    byLevel('nominal_limit_seats', "Seats by the level's shares.", ({ bounds }) => bounds.nominal),
    byLevel('upper_limit_seats', 'The most seats that borrowing can give.', ({ bounds }) => bounds.upper),
  ].join('');
}

function levelRows(levels: readonly Level[]): Row[] {
  return [
    heading(`PriorityLevelName ActiveQueues IsIdle IsQuiescing WaitingRequests ExecutingRequests
      DispatchedRequests RejectedRequests TimedoutRequests CancelledRequests`),
    ...levels.map(({ name, queues, isIdle, isQuiescing, executing, counts }) => {
      const activeQueues = [...queues.active.values()].filter(({ waiting }) => waiting.length > 0).length;
      const { dispatched, rejected, cancelled } = counts;
      // The time-out column is always 0, because a real server counts time-outs as cancellations.
      return [name, activeQueues, isIdle, isQuiescing, queues.waitingCount, executing.size, dispatched, rejected, 0, cancelled];
    }),
  ];
}

function queueRows(levels: readonly Level[]): Row[] {
  const rowsOf = (level: Level): Row[] => {
    const { name, queuing, queues } = level;
    const indexes = new Set([...Array(Math.min(IDLE_QUEUES_MAX, queuing?.queues ?? 0)).keys(), ...queues.active.keys()]);
    return [...indexes].map((index) => {
      const { waiting = [], executing = 0, usedSeatMs = 0 } = queues.active.get(index) ?? {};
      const inUse = executing && seatsOf(executingAt(level).filter(({ queue }) => queue?.index === index));
      const wanted = seatsOf(waiting);
      return [name, index, waiting.length, executing, inUse, seatSeconds(usedSeatMs), wanted, wanted, seatSeconds(wanted * ADVANCE_MS)];
    });
  };
  return [
    heading('PriorityLevelName Index PendingRequests ExecutingRequests SeatsInUse NextDispatchR InitialSeatsSum MaxSeatsSum TotalWorkSum'),
    ...levels.flatMap(rowsOf),
  ];
}

function requestRows(levels: readonly Level[], clock: Clock, hasDetails: boolean): Row[] {
  const timeOf = (ms: number | undefined): string =>
    ms === undefined ? '0001-01-01T00:00:00Z' : new Date(clock.wallMs() - clock.monotonicMs() + ms).toISOString();
  const rowOf = (level: Level, ticket: Ticket): Row => {
    const { schema, queue, distinguisher, arrivedMs, startedMs, seats, user } = ticket;
    const { verb, path, namespace, name, group, version, resource, subresource } = ticket.info;
    const place = [queue?.index ?? -1, queue?.waiting.indexOf(ticket) ?? -1];
    const details = [user.name, verb, path, namespace, name, group ? `${group}/${version}` : version, resource, subresource];
    return [
      level.name,
      schema,
      ...place,
      distinguisher,
      timeOf(arrivedMs),
      seats,
      0,
      '0s',
      timeOf(startedMs),
      ...(hasDetails ? details : []),
    ];
  };
  const detailNames = hasDetails ? ' UserName Verb APIPath Namespace Name APIVersion Resource SubResource' : '';
  return [
    // "FlowDistingsher" is misspelled on purpose, to match the real server.
    heading(`PriorityLevelName FlowSchemaName QueueIndex RequestIndexInQueue FlowDistingsher ArriveTime
      InitialSeats FinalSeats AdditionalLatency StartTime${detailNames}`),
    ...levels.flatMap((level) => [...waitingAt(level), ...executingAt(level)].map((ticket) => rowOf(level, ticket))),
  ];
}

function dumpRows(levels: readonly Level[], clock: Clock, { path, query }: RequestInfo): Row[] | undefined {
  const name = path.replace('/debug/api_priority_and_fairness/dump_', '');
  if (name === 'priority_levels') return levelRows(levels);
  if (name === 'queues') return queueRows(levels);
  return name === 'requests' ? requestRows(levels, clock, Boolean(query.get('includeRequestDetails'))) : undefined;
}

/** Serves a dump under /debug/api_priority_and_fairness, or returns undefined for any other path. */
export function serveFlowDump(levels: readonly Level[], clock: Clock, info: RequestInfo): HttpAnswer | undefined {
  const rows = dumpRows(levels, clock, info);
  if (!rows) return undefined;
  const body = alignTabs(rows.map((row) => `${row.join(',\t')}\n`).join(''), { minWidth: 8, padding: 1 });
  return { status: 200, headers: [['content-type', 'text/plain; charset=utf-8']], body };
}
