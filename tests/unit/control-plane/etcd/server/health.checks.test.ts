import { describe, expect, it } from 'vitest';
import type { IncomingRequest } from '#host';
import { serveHealth } from '../../../../../src/control-plane/etcd/server/health.ts';
import { Bench, oneMember, threeMembers, type BenchMember } from '../member-bench.ts';

async function get(bench: Bench, { member, watch }: BenchMember, path: string, method = 'GET'): Promise<string> {
  const { status, body } = await bench.result(serveHealth(member, watch, { method, path } as IncomingRequest));
  return `${status} ${body as string}`;
}

const HEALTHY = '200 {"health":"true","reason":""}';
const unhealthy = (reason: string): string => `503 {"health":"false","reason":"${reason}"}`;

describe('the health checks', () => {
  it.each([
    ['/health', unhealthy('ALARM CORRUPT')],
    ['/health?exclude=CORRUPT', HEALTHY],
    ['/livez', '200 ok\n'],
    ['/livez?verbose', '200 [+]serializable_read ok\nok\n'],
    ['/readyz?exclude=data_corruption', '200 ok\n'],
    ['/readyz/data_corruption', '503 [-]data_corruption failed: alarm activated: CORRUPT\n\n'],
    ['/readyz/non_learner/more', '404 404 page not found\n'],
    ['/livez/non_learner', '404 404 page not found\n'],
  ])('answer %s during a CORRUPT alarm', async (path, answer) => {
    const { bench, one } = await oneMember();
    await one.call('Maintenance/Alarm', { action: 'ACTIVATE', alarm: 'CORRUPT' });
    expect(await get(bench, one, path)).toBe(answer);
  });

  it('accept only GET', async () => {
    const { bench, one } = await oneMember();
    expect(await get(bench, one, '/health', 'POST')).toBe('405 Method Not Allowed\n');
  });

  it('need no leader for a serializable check', async () => {
    const bench = new Bench();
    const one = (await bench.startCluster(2))[0]!;
    expect([await get(bench, one, '/health'), await get(bench, one, '/health?serializable=true')]).toEqual([
      unhealthy('RAFT NO LEADER'),
      HEALTHY,
    ]);
  });

  it('report a failed read as a range error', async () => {
    const { bench, two } = await threeMembers();
    bench.isolated.add('1');
    expect(await get(bench, two, '/health')).toBe(unhealthy('RANGE ERROR:etcdserver: leader changed'));
  });

  it("say that a learner isn't ready", async () => {
    const { bench } = await oneMember();
    const learner = await bench.addLearner('2');
    expect(await get(bench, learner, '/readyz/non_learner')).toMatch(/^503 \[-\]non_learner failed/);
    expect(await get(bench, learner, '/metrics')).toContain('\netcd_server_is_learner 1\n');
  });
});

describe('/version', () => {
  it.each([
    ['1.35', 1, { etcdserver: '3.6.6', etcdcluster: '3.6.0', storage: '3.6.0' }],
    ['1.35', 2, { etcdserver: '3.6.6', etcdcluster: 'not_decided', storage: 'unknown' }],
    ['1.33', 1, { etcdserver: '3.5.21', etcdcluster: '3.5.0' }],
  ])('in %s, right after %d members have started, is %j', async (version, size, versions) => {
    const bench = new Bench();
    expect(await get(bench, (await bench.startCluster(size, { version }))[0]!, '/version')).toBe(`200 ${JSON.stringify(versions)}`);
  });
});

describe('/metrics', () => {
  it("has the store's current size, revision and keys", async () => {
    const { bench, one } = await oneMember();
    for (const key of 'aab') await one.put(key);
    await get(bench, one, '/metrics');
    const { size, sizeInUse } = one.member.state.store;
    const names = [
      'mvcc_db_total_size_in_bytes',
      'mvcc_db_total_size_in_use_in_bytes',
      'debugging_mvcc_current_revision',
      'debugging_mvcc_keys_total',
    ];
    expect(names.map(one.metric)).toEqual([size, sizeInUse, 4, 2]);
  });

  it('counts the current streams, watchers and slow watchers', async () => {
    const { bench, clock, one } = await oneMember();
    await one.put('a');
    const stream = one.open('Watch/Watch');
    async function gauges(): Promise<number[]> {
      await clock.advance(0);
      await get(bench, one, '/metrics');
      return ['watch_stream', 'watcher', 'slow_watcher'].map((name) => one.metric(`debugging_mvcc_${name}_total`));
    }
    stream.gate.close();
    stream.push({ create: { key: 'a' } }, { create: { key: 'a', startRevision: 2 } });
    expect(await gauges()).toEqual([1, 2, 1]);
    stream.gate.open();
    stream.push({ cancel: { watchId: 0 } });
    expect(await gauges()).toEqual([1, 1, 0]);
    stream.push(undefined);
    expect(await gauges()).toEqual([0, 0, 0]);
  });
});
