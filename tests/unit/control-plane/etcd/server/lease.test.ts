import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { revokeExpired } from '../../../../../src/control-plane/etcd/server/lease.ts';
import { enableAuth, oneMember, threeMembers, type BenchMember } from '../member-bench.ts';

const grant = ({ call }: BenchMember, ttl: number, id?: string) => call<etcd.LeaseGrantResponse>('Lease/LeaseGrant', { ttl, id });

describe('a grant', () => {
  it.each([undefined, '', '0'])('with the ID %j gets a random positive one', async (id) => {
    const { one } = await oneMember();
    for (let count = 0; count < 4; count++) expect((await grant(one, 60, id)).id).toMatch(/^[1-7]?[\da-f]{12,15}$/);
    expect(one.metric('debugging_lease_granted_total')).toBe(4);
  });

  it.each([
    [1, 2],
    [9_000_000_000, 9_000_000_000],
  ])('of %d seconds gets %d', async (ttl, granted) => {
    const { one } = await oneMember();
    expect(await grant(one, ttl, 'a1')).toMatchObject({ id: 'a1', ttl: granted });
  });

  it("is refused for a longer TTL or an ID in use, which doesn't renew that lease", async () => {
    const { clock, one } = await oneMember();
    await expect(grant(one, 9_000_000_001)).rejects.toThrow('too large lease TTL');
    await grant(one, 60, 'a1');
    await clock.advance(100);
    await expect(grant(one, 60, 'a1')).rejects.toThrow('lease already exists');
    expect(await one.call('Lease/LeaseTimeToLive', { id: 'a1' })).toMatchObject({ ttl: 59 });
  });
});

describe('a lease', () => {
  it.each(['one', 'two'] as const)('is described, renewed and revoked through member %s', async (name) => {
    const cluster = await threeMembers();
    const member = cluster[name];
    const timeToLive = (keys: boolean) => member.call('Lease/LeaseTimeToLive', { id: 'a1', keys });
    await grant(member, 60, 'a1');
    for (const key of 'ba') await member.put(key, '', 'a1');
    await cluster.clock.advance(100);
    expect(await timeToLive(true)).toMatchObject({ header: member.member.header(), ttl: 59, grantedTtl: 60, keys: ['a', 'b'] });
    const stream = member.open('Lease/LeaseKeepAlive');
    stream.push({ id: 'a1' }, { id: 'b2' }, undefined);
    await cluster.clock.advance(0);
    expect([stream.served.outcome, ...stream.sent]).toMatchObject([undefined, { id: 'a1', ttl: 60 }, { id: 'b2', ttl: 0 }]);
    expect([await timeToLive(false), await member.call('Lease/LeaseLeases')]).toMatchObject([
      { ttl: 60, keys: [] },
      { leases: [{ id: 'a1' }] },
    ]);
    await member.call('Lease/LeaseRevoke', { id: 'a1' });
    expect([await timeToLive(true), member.metric('debugging_lease_revoked_total')]).toMatchObject([{ ttl: -1, grantedTtl: 0 }, 1]);
    expect(cluster.one.member.leadership.expiry.expired(Infinity)).toEqual([]);
  });

  it('is renewed at the new leader once the old one is unreachable', async () => {
    const { bench, clock, two } = await threeMembers();
    await grant(two, 60, 'a1');
    bench.isolated.add('1');
    const stream = two.open('Lease/LeaseKeepAlive');
    stream.push({ id: 'a1' });
    await clock.advance(120);
    expect(two.logged('failed to ask the leader')).toEqual(Array(3).fill({ method: 'Lease/LeaseRenew', error: 'connection refused' }));
    await clock.advance(2_500);
    expect(stream.sent).toMatchObject([{ ttl: 60 }]);
  });

  it("isn't renewed by a leader that has lost its quorum", async () => {
    const { bench, clock, one } = await threeMembers({ flags: ['--heartbeat-interval=200'] });
    await grant(one, 60, 'a1');
    bench.isolated.add('1');
    const stream = one.open('Lease/LeaseKeepAlive');
    stream.push({ id: 'a1' });
    await clock.advance(7_000);
    expect([stream.sent, stream.served.outcome]).toEqual([[], 'etcdserver: request timed out']);
    expect(one.logged("Failed to check current member's leadership")).toHaveLength(1);
  });

  it("hides its keys from a user who can't read them, and keeps its deadline if that user tries to revoke it", async () => {
    const { one } = await oneMember();
    await grant(one, 60, 'a1');
    await one.put('z', '', 'a1');
    const { alice } = await enableAuth(one);
    await expect(one.call('Lease/LeaseTimeToLive', { id: 'a1', keys: true }, alice)).rejects.toThrow('permission denied');
    await expect(one.call('Lease/LeaseRevoke', { id: 'a1' }, alice)).rejects.toThrow('permission denied');
    expect(await one.call('Lease/LeaseTimeToLive', { id: 'a1' }, alice)).toMatchObject({ ttl: 60 });
  });
});

describe('an expired lease', () => {
  async function setUp() {
    const { bench, clock, one } = await oneMember();
    await grant(one, 2, 'a1');
    await one.put('a', '', 'a1');
    await clock.advance(2_000);
    const underWay = new Set<string>();
    return { bench, one, check: () => revokeExpired(one.member, underWay) };
  }

  it('is revoked once, even with auth enabled', async () => {
    const { bench, one, check } = await setUp();
    await enableAuth(one);
    const { lastIndex } = one.member.raft;
    await bench.result(Promise.all([check(), check()]));
    expect([one.member.state.store.keyCount, one.member.raft.lastIndex, one.metric('debugging_lease_revoked_total')]).toEqual([
      0,
      lastIndex + 1,
      1,
    ]);
  });

  it('causes no warning if a client revokes it first', async () => {
    const { bench, one, check } = await setUp();
    const checking = check();
    one.begin('Lease/LeaseRevoke', { id: 'a1' });
    await bench.result(checking);
    expect(one.logged('failed to revoke lease')).toEqual([]);
  });

  it('is tried again after a failure', async () => {
    const { bench, one, check } = await setUp();
    await one.call('Maintenance/Alarm', { action: 'ACTIVATE', alarm: 'CORRUPT' });
    await bench.result(check().then(check));
    expect(one.logged('failed to revoke lease')).toEqual(Array(2).fill({ 'lease-id': 'a1', error: 'etcdserver: corrupt cluster' }));
  });
});
