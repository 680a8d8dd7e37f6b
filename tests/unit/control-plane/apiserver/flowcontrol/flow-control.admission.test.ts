/** Admitting and releasing requests on a server with one seat. */
import { expect, it } from 'vitest';
import { FlowControl } from '../../../../../src/control-plane/apiserver/flowcontrol/flow-control.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { startLab } from '../lab/server.ts';

async function setUp(hasPriorityAndFairness: boolean) {
  const { server, clock } = await startLab({ started: false, config: { maxInFlight: 1, maxMutatingInFlight: 0, hasPriorityAndFairness } });
  await clock.advance(100);
  const flow = new FlowControl(server.core);
  const admit = (path = 'pods') =>
    flow.admit(requestInfoOf('GET', `/api/v1/${path}`), { name: 'ann', groups: ['system:authenticated'] }, new AbortController().signal);
  return { clock, flow, admit, metrics: server.core.metrics };
}

it('refuses a request beyond --max-requests-inflight, without levels or metrics', async () => {
  const { flow, admit, metrics } = await setUp(false);
  expect([admit()?.refusal, admit('pods?watch=1')]).toEqual([undefined, undefined]);
  expect(admit()?.refusal).toMatchObject({ status: 429, headers: expect.arrayContaining([['retry-after', '1']]) });
  expect(flow.load()).toMatchObject({ levels: [], clients: [{ requests: 2, rejected: 1, dequeued: 1 }] });
  expect(metrics.text()).not.toContain('flowcontrol');
});

it('keeps refreshing the levels while requests wait, and reports how they ended', async () => {
  const { clock, flow, admit, metrics } = await setUp(true);
  const [first, waiting] = [admit()!, admit()!];
  let refreshes = 0;
  flow.router.refresh = () => void refreshes++;
  await clock.advance(14_999);
  expect([first.distinguisher, waiting.refusal, refreshes]).toEqual(['ann', undefined, 14]);
  await clock.advance(5_001);
  expect([waiting.refusal?.status, refreshes]).toEqual([429, 14]);
  expect(flow.release(first, 0)).toBeUndefined();
  expect(flow.load().clients).toMatchObject([{ rejected: 1, dequeued: 2, finished: 1, waitedMs: 15_000, executedMs: 20_000 }]);
  expect(metrics.text()).toMatch(/rejected_requests_total\{.*"time-out"\} 1\n/);
  expect(metrics.text()).toMatch(/request_execution_seconds_sum\{.* 20\n/);
});
