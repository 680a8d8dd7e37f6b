import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { decodeChange, encodeChange } from '../../../../src/control-plane/etcd/requests.ts';
import { addressOf, createEtcdCluster, memberName } from './etcd-cluster.ts';

type StoredMember = { snapshot: Record<string, string>; batches: { firstIndex: number; entries: string[]; meta: string }[] };
const fixture = readFileSync(new URL('../../../fixtures/old-clusters/etcd-members.json.br', import.meta.url));
const releases = JSON.parse(brotliDecompressSync(fixture).toString()) as Record<string, StoredMember[]>;

describe.each(Object.entries(releases))('the logs and snapshots of %s', (release, members) => {
  it('open with all keys and members, and take new writes', async () => {
    const cluster = await createEtcdCluster(0, release);
    for (const at of [1, 2, 3]) {
      const { files } = await cluster.simulation.powerOn({ name: memberName(at), address: addressOf(at), zone: 'a' });
      const { disk } = cluster.simulation.disk(memberName(at));
      const { snapshot, batches } = members[at - 1]!;
      files.makeDirectory('/var/lib/etcd/member/wal', { recursive: true });
      files.write('/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal', 'etcd-0123456789abcdef\n');
      await cluster.settle(disk.records('etcd-0123456789abcdef.snap').put(snapshot));
      for (const { firstIndex, entries, meta } of batches)
        await cluster.settle(disk.log('etcd-0123456789abcdef.wal').append(firstIndex, entries, meta));
      await cluster.start(at, cluster.flags(at, [1, 2, 3]));
    }
    await cluster.settle(cluster.client(await cluster.leader(1, 2, 3)).put({ key: 'key-30', value: 'value 30' }));
    for (const at of [1, 2, 3]) {
      const { kvs } = await cluster.settle(cluster.client(at).range({ key: 'k', rangeEnd: 'l' }));
      expect(kvs.map(({ value }) => value)).toEqual(Array.from({ length: 31 }, (_, number) => `value ${number}`).sort());
      const listed = await cluster.settle(cluster.client(at).memberList({}));
      expect(listed.members.map(({ isLearner }) => isLearner).sort()).toEqual([false, false, false, true]);
    }
  });

  it("hold a membership change that means the same when it's written again", () => {
    const entry = members[2]!.batches.flatMap(({ entries }) => entries).findLast((text) => /^\d+:c:/.test(text))!;
    const data = entry.slice(entry.indexOf('{'));
    const change = decodeChange(data);
    expect(change).toMatchObject({ kind: 'add', member: { isLearner: true } });
    expect(decodeChange(encodeChange(change))).toEqual(change);
  });
});
