/** The procedures of etcd's operations guide, on blank machines: runtime reconfiguration, learners and disaster recovery. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { step } from '../../step.ts';
import { addressOf, EtcdHosts, initialFlags, peerUrlOf } from './blank-hosts.ts';

const THREE = ['a', 'b', 'c'];
let hosts: EtcdHosts;
const color = (host: string): Promise<string> => hosts.on(host, 'etcdctl get color --print-value-only');
const names = (host: string): Promise<string> => hosts.on(host, 'etcdctl member list | cut -d, -f3 | sort | xargs');
const logAfterStart = (host: string, flags = ''): Promise<string> =>
  hosts.start(host, flags).then(() => hosts.on(host, 'sleep 3; cat log'));

beforeAll(async () => {
  hosts = await EtcdHosts.boot();
});
afterAll(() => hosts.student.lab.close());

it('reconfigures a running cluster', async () => {
  await hosts.found(THREE);
  await hosts.on('a', 'etcdctl put color red');

  await step("updates a member's peer and client URLs, and the member serves in between", async () => {
    expect(await hosts.change('update', 'b', `--peer-urls ${peerUrlOf('b', 12380)}`)).toContain('updated in cluster');
    await hosts.stop('b');
    await hosts.start('b');
    expect(await color('b')).toBe('red\n');
    await hosts.stop('b');
    await hosts.start('b', '--advertise-client-urls http://b:2379', peerUrlOf('b', 12380));
    await hosts.wait(7);
    expect(await hosts.on('a', 'etcdctl member list')).toContain(`b, ${peerUrlOf('b', 12380)}, http://b:2379`);
  });

  await step('adds a learner, promotes it and removes it', async () => {
    await hosts.join('d', '--learner');
    expect(await color('d')).toContain('rpc not supported for learner');
    expect(await hosts.change('promote', 'd')).toContain('promoted in cluster');
    expect(await color('d')).toBe('red\n');
    expect(await hosts.change('remove', 'd')).toContain('removed from cluster');
    await hosts.wait(2);
    expect(await logAfterStart('d')).toContain('the member has been permanently removed from the cluster');
  });

  await step('replaces a failed member, which has to be removed first', async () => {
    await hosts.erase('c');
    expect(await hosts.on('a', `etcdctl member add d --peer-urls ${peerUrlOf('d')}`)).toContain('unhealthy cluster');
    await hosts.wait(3);
    await hosts.change('remove', 'c');
    await hosts.join('c');
    expect([await color('c'), await names('c')]).toEqual(['red\n', 'a b c\n']);
  });
});

it('refuses a new member whose flags are wrong', async () => {
  await hosts.found(['a']);
  const joining = (members: string[]): string => `${initialFlags('b', members)} --initial-cluster-state existing`;
  expect(await logAfterStart('b', joining(['a', 'b']))).toContain('member count is unequal');
  await hosts.join('c');
  await hosts.on('a', `etcdctl member add b --peer-urls ${peerUrlOf('b')}`);
  expect(await logAfterStart('b', joining(['a', 'b', 'd']))).toMatch(/no match found for existing member \(\w+, \[http:..10.0.0.103/);
});

it.each(['-TERM', '-KILL'])('serves again after it shrank to one member and was restarted with kill %s', async (signal) => {
  await hosts.found(['a', 'b']);
  await hosts.lead('a');
  await hosts.on('a', 'etcdctl put color old');
  await hosts.change('remove', 'b');
  await hosts.on('a', `sleep 1; pkill ${signal} -x etcd; sleep 1`);
  await hosts.start('a');
  expect(await color('a')).toBe('old\n');
});

it('recovers from the loss of a majority', async () => {
  await hosts.found(THREE);
  await hosts.on('a', 'etcdctl put color red; etcdctl snapshot save backup.db; etcdctl put color blue');

  await step("forces a new cluster from a voter's data, but not from a learner's", async () => {
    await hosts.join('d', '--learner');
    await hosts.erase('b', 'c');
    for (const host of ['a', 'd']) await hosts.stop(host);
    expect(await logAfterStart('d', '--force-new-cluster')).toContain('panic: removed all voters');
    await hosts.start('a', '--force-new-cluster');
    expect([await color('a'), await names('a')]).toEqual(['blue\n', 'a\n']);
    await hosts.join('b');
    expect(await color('b')).toBe('blue\n');
  });

  await step('restores a snapshot, and takes new members without --initial-advertise-peer-urls', async () => {
    await hosts.erase('a', 'b');
    const flags = `--name a --data-dir data ${initialFlags('a', ['a'])} --bump-revision 1000 --mark-compacted`;
    await hosts.on('a', `etcdutl snapshot restore backup.db ${flags}`);
    await hosts.start('a');
    await hosts.join('b', '--learner');
    expect(await hosts.change('promote', 'b')).toContain('promoted in cluster');
    await hosts.join('c');
    expect(await hosts.on('a', `etcdctl --endpoints ${addressOf('c')}:2379 get color -w fields`)).toMatch(/"Revision" : 1002[^]*"red"/);
  });
});
