import { expect, it } from 'vitest';
import { createMetrics } from '#host';
import { createFlowMetrics } from '../../../../../src/control-plane/apiserver/flowcontrol/metrics.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';

it('counts dispatched and rejected requests, and their waits unless they are exempt', () => {
  const metrics = createMetrics();
  const flow = createFlowMetrics(metrics);
  const ticket = {
    info: requestInfoOf('GET', '/api/v1/pods?watch=1'),
    user: { name: 'ann', groups: [] },
    schema: 's',
    distinguisher: '',
    seats: 2,
    arrivedMs: 0,
  };
  flow.decided(ticket, 'exempt', 'dispatched', 0);
  flow.decided(ticket, 'low', 'time-out', 500);
  flow.finished(ticket, 'exempt', 250);
  expect(
    metrics
      .text()
      .match(/(?<=^apiserver_flowcontrol_)\w+(_total|_sum)\{.*/gm)
      ?.sort(),
  ).toEqual([
    'dispatched_requests_total{flow_schema="s",priority_level="exempt"} 1',
    'rejected_requests_total{flow_schema="s",priority_level="low",reason="time-out"} 1',
    'request_execution_seconds_sum{flow_schema="s",priority_level="exempt",type="watch"} 0.25',
    'request_wait_duration_seconds_sum{execute="false",flow_schema="s",priority_level="low"} 0.5',
    'work_estimated_seats_sum{flow_schema="s",priority_level="exempt"} 2',
    'work_estimated_seats_sum{flow_schema="s",priority_level="low"} 2',
  ]);
});
