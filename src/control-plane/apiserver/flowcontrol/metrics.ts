/** The flow control metrics that count requests. The gauges are worked out at each scrape, in reports.ts. */
import type { Metrics } from '#host';
import type { Ticket, Verdict } from './level.ts';

export const METRIC_PREFIX = 'apiserver_flowcontrol_';
const SECONDS: readonly number[] = [0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30];

export interface FlowMetrics {
  decided(ticket: Ticket, level: string, verdict: Verdict, waitedMs: number): void;
  finished(ticket: Ticket, level: string, durationMs: number): void;
}

export function createFlowMetrics(metrics: Metrics): FlowMetrics {
  const flow = ['flow_schema', 'priority_level'];
  const dispatched = metrics.counter(`${METRIC_PREFIX}dispatched_requests_total`, 'Requests that got their seats.', flow);
  const rejected = metrics.counter(`${METRIC_PREFIX}rejected_requests_total`, 'Requests that got no seats.', [...flow, 'reason']);
  const waits = metrics.histogram(`${METRIC_PREFIX}request_wait_duration_seconds`, 'Seconds in a queue.', SECONDS, ['execute', ...flow]);
  const durations = metrics.histogram(`${METRIC_PREFIX}request_execution_seconds`, 'Seconds in a seat.', SECONDS, [...flow, 'type']);
  const widths = metrics.histogram(`${METRIC_PREFIX}work_estimated_seats`, 'Seats per request.', [1, 2, 4, 10], flow);
  return {
    decided({ schema, seats }, level, verdict, waitedMs) {
      const isDispatched = verdict === 'dispatched';
      if (isDispatched) dispatched.add(1, schema, level);
      else rejected.add(1, schema, level, verdict);
      if (level !== 'exempt') waits.observe(waitedMs / 1000, String(isDispatched), schema, level);
      widths.observe(seats, schema, level);
    },
    finished: ({ schema, info }, level, durationMs) =>
      durations.observe(durationMs / 1000, schema, level, info.verb === 'watch' ? 'watch' : 'regular'),
  };
}
