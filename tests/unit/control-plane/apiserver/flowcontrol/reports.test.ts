import { expect, it } from 'vitest';
import { Level } from '../../../../../src/control-plane/apiserver/flowcontrol/level.ts';
import { flowGauges, serveFlowDump } from '../../../../../src/control-plane/apiserver/flowcontrol/reports.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { createManualClock } from '../lab/manual-clock.ts';

/** One level in which a write is executing with two seats, and a list is waiting for three. */
async function setUp() {
  const clock = createManualClock();
  const [level, exempt] = [new Level('team', clock, 2), new Level('exempt', clock)];
  level.queuing = { queues: 1, handSize: 1, queueLengthLimit: 5 };
  level.schemas = ['idle'];
  await clock.advance(1_000);
  const ticketOf = (method: string, path: string, seats: number) => ({
    info: requestInfoOf(method, path),
    user: { name: 'ann', groups: [] },
    schema: 's',
    distinguisher: 'd',
    seats,
    arrivedMs: 1_000,
  });
  const waiting = ticketOf('GET', '/api/v1/pods', 3);
  level.enter(ticketOf('PUT', '/apis/apps/v1/namespaces/x/deployments/a/scale', 2));
  level.enter(waiting);
  void level.wait(waiting, 1_000, new AbortController().signal);
  const dump = (name: string) =>
    (
      serveFlowDump([exempt, level], clock, requestInfoOf('GET', `/debug/api_priority_and_fairness/dump_${name}`))?.body as
        string | undefined
    )
      ?.replace(/ +/g, '')
      .trim()
      .split('\n');
  return { level, dump };
}

it('has gauges by request kind and by schema', async () => {
  const { level } = await setUp();
  const samples = (text: string): string[] => text.split('\n').filter((line) => /^apiserver.*current_(in|exec).* [^0]+$/.test(line));
  expect(samples(flowGauges([level], true))).toEqual([
    'apiserver_current_inflight_requests{request_kind="mutating"} 1',
    'apiserver_current_inqueue_requests{request_kind="readOnly"} 1',
    ...Object.entries({ executing_requests: 1, executing_seats: 2, inqueue_requests: 1, inqueue_seats: 3 }).map(
      ([name, value]) => `apiserver_flowcontrol_current_${name}{flow_schema="s",priority_level="team"} ${value}`,
    ),
  ]);
  expect(samples(flowGauges([level], false))).toHaveLength(1);
});

it('dumps levels, queues and requests', async () => {
  const { dump } = await setUp();
  expect(dump('priority_levels')?.slice(1)).toEqual(['exempt,0,true,false,0,0,0,0,0,0', 'team,1,false,false,1,1,1,0,0,0']);
  expect(dump('queues')?.slice(1)).toEqual(['team,0,1,1,2,0.00000000ss,3,3,0.00900000ss']);
  const arrived = '2026-01-02T03:04:06.000Z';
  expect(dump('requests')).toEqual([
    expect.stringMatching(/StartTime$/),
    `team,s,0,0,d,${arrived},3,0,0s,0001-01-01T00:00:00Z`,
    `team,s,0,-1,d,${arrived},2,0,0s,${arrived}`,
  ]);
  expect(dump('requests?includeRequestDetails=1')?.[2]).toMatch(/,ann,update,\/apis.*,x,a,apps\/v1,deployments,scale$/);
  expect(dump('other')).toBeUndefined();
});
