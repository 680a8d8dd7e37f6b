/** What happens to waiting requests when their level changes. tests/simulation/control-plane/apiserver/flowcontrol/real-flow-control.test.ts has the comparison with a real server. */
import { beforeEach, expect, it } from 'vitest';
import { LEVELS, schemaRequest } from '../../../../real/flow-control-cases.ts';
import { settle, startLab, type Lab } from '../lab/server.ts';

let lab: Lab;
const as = { name: 'ann', groups: ['team'] };
const level = () => lab.server.load().levels.find(({ name }) => name === 'tight');
const burst = (count: number, query = ''): Promise<number[]> =>
  Promise.all(Array.from({ length: count }, async () => (await lab.ask({ path: `/version${query}`, as })).status));
const dump = async (name: string): Promise<string> =>
  (await lab.ask({ path: `/debug/api_priority_and_fairness/dump_${name}` })).text.replace(/ +/g, ' ');

beforeEach(async () => {
  lab = await startLab();
  const limited = {
    nominalConcurrencyShares: 0,
    borrowingLimitPercent: 0,
    limitResponse: { type: 'Queue', queuing: { queues: 1, handSize: 1, queueLengthLimit: 2 } },
  };
  await lab.ask({ method: 'POST', path: LEVELS, body: { metadata: { name: 'tight' }, spec: { type: 'Limited', limited } } });
  await lab.ask(schemaRequest('team', 'tight', 'team', 700, { nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }] }));
  await settle();
  return () => lab.server.stop();
});

it('shows waiting requests, and finishes them after their level is deleted', async () => {
  const statuses = burst(4);
  await lab.ask({ method: 'DELETE', path: `${LEVELS}/tight` });
  await settle();
  expect(await dump('priority_levels')).toContain('tight, 1, false, true, 2, 1, 1, 1, 0, 0');
  expect(await dump('queues')).toContain('tight, 0, 2, 1, 1,');
  expect(await dump('requests?includeRequestDetails=1')).toMatch(/tight, team, 0, 1, .*0001-01-01T00:00:00Z, ann, get, \/version/);
  expect((await lab.ask({ path: '/metrics' })).text).toContain('current_inqueue_requests{flow_schema="team",priority_level="tight"} 2');
  await lab.clock.advance(100);
  expect(await statuses).toEqual([200, 200, 200, 429]);
  expect(await burst(4)).toEqual([200, 200, 200, 200]);
  expect(level()).toBeUndefined();
  expect(lab.server.load().clients).toContainEqual(
    expect.objectContaining({ user: 'ann', level: 'tight', resource: '/version', requests: 4, rejected: 1, finished: 3, waitedMs: 15 }),
  );
});

it('starts waiting requests when their level gets more seats', async () => {
  const statuses = burst(3);
  expect(level()?.waiting).toBe(2);
  const headers = { 'content-type': 'application/merge-patch+json' };
  await lab.ask({ method: 'PATCH', path: `${LEVELS}/tight`, headers, body: { spec: { limited: { nominalConcurrencyShares: 5 } } } });
  await settle();
  await lab.ask({ path: '/livez' });
  expect(level()).toMatchObject({ waiting: 0, limitSeats: 12 });
  await lab.clock.advance(100);
  expect(await statuses).toEqual([200, 200, 200]);
});

it("waits for a quarter of the client's timeout", async () => {
  const statuses = burst(3, '?timeout=28ms');
  await lab.clock.advance(100);
  expect(await statuses).toEqual([200, 200, 429]);
});

it('gets its seats back after errors, and from a watch that is still open', async () => {
  const path = '/api/v1/namespaces/default/configmaps';
  const failures = await Promise.all([{ path, as }, { path: `${path}/absent` }, { path: `${path}?timeout=x` }].map((ask) => lab.ask(ask)));
  expect(failures.map(({ status }) => status)).toEqual([403, 404, 400]);
  expect((await lab.watch({ path: `${path}?watch=1` })).isOver).toBe(false);
  expect(lab.server.load().levels.filter(({ seatsInUse }) => seatsInUse > 0)).toEqual([]);
});

it('keeps a bounded list of clients', async () => {
  for (let index = 0; index < 100; index++) await lab.ask({ path: '/livez', as: { name: `user-${index}`, groups: [] } });
  expect(lab.server.load().clients).toHaveLength(64);
});
