import { describe, expect, it } from 'vitest';
import type { Minor } from '#releases';
import { ETCD } from '../../../current-release.ts';
import { encodeState } from '../../../../src/control-plane/etcd/state-image.ts';
import { StateMachine } from '../../../../src/control-plane/etcd/state-machine.ts';
import { startHost } from './host-bench.ts';
import { put } from './mvcc/fixtures.ts';

/** A machine with the backup /s.db, which has two versions of one key, an alarm and a role. */
async function withBackup(version?: Minor) {
  const host = await startHost(version);
  const state = new StateMachine();
  for (const value of ['old', 'new']) put(state.store, 'a', value);
  state.setAlarm('ff', 'NOSPACE', true);
  state.auth.apply({ roleAdd: { name: 'app' } });
  const text = encodeState(state);
  host.files.write('/s.db', text);
  host.files.write('/edited.db', text.replace('new', 'NEW'));
  host.files.write('/cut.db', text.slice(0, -5));
  return { ...host, store: state.store };
}

describe('etcdutl', () => {
  it.each([
    ['', /^0 Usage:\n {2}etcdutl \[command\][^]*\n {2}hashkv [^]*help for etcdutl\n/],
    ['snapshot', /^0 Usage:\n {2}etcdutl snapshot \[command\]\n\nAvailable Commands:\n {2}restore .*\n {2}status /],
    ['snapshot restore --help', /^0 Turn a backup[^]*etcdutl snapshot restore <filename> \[flags\][^]*--bump-revision/],
    ['help defrag', /^0 Reclaim[^]*etcdutl defrag \[flags\]/],
    ['version', new RegExp(`^0 etcdutl version: ${ETCD.version}\nAPI version: ${ETCD.minor}\n$`)],
    ['snapshot status s.db -w json', /^0 \{"hash":\d+,"revision":3,"totalKey":1,/],
  ])('%s prints its answer', async (line, output) => expect(await (await withBackup()).etcdutl(line)).toMatch(output));

  it.each([
    ['other --help', 1, 'unknown command "other" for "etcdutl"'],
    ['snapshto status', 1, 'unknown command "snapshto" for "etcdutl"\n\nDid you mean this?\n\tsnapshot\n'],
    ['snapshot save', 1, 'unknown command "save" for "etcdutl snapshot"'],
    ['snapshot status', 128, 'snapshot status requires exactly one argument'],
    ['snapshot restore a b', 128, 'snapshot restore requires exactly one argument'],
    ['snapshot status s.db --name=a', 1, 'unknown flag: --name'],
    ['snapshot status none.db', 1, 'stat none.db: no such file or directory'],
    ['snapshot status edited.db', 1, 'invalid database'],
    ['snapshot restore none.db', 1, 'open none.db: no such file or directory'],
    ['snapshot restore edited.db', 1, 'snap: crc mismatch'],
    ['snapshot restore cut.db', 1, 'snapshot missing hash but --skip-hash-check=false'],
    ['snapshot restore cut.db --skip-hash-check', 1, 'invalid database'],
    ['snapshot restore s.db --bump-revision=5', 128, '--mark-compacted required if --revision-bump > 0'],
    ['snapshot restore s.db --mark-compacted', 128, '--mark-compacted required if --revision-bump > 0'],
    ['snapshot restore s.db --bump-revision=10000000000000000', 1, 'invalid argument "10000000000000000" for "--bump-revision" flag'],
    ['snapshot restore s.db --data-dir=/', 1, 'data-dir "/" not empty or could not be read'],
    ['snapshot restore s.db --data-dir=s.db', 1, 'data-dir "/s.db" not empty or could not be read'],
    ['hashkv', 1, 'accepts 1 arg(s), received 0'],
    ['defrag', 1, 'required flag(s) "data-dir" not set'],
    ['defrag --data-dir=none', 1, 'Failed to defragment etcd data[none] (open none/member/snap/db: no such file or directory)'],
  ])('%s fails with %d', async (line, code, message) => {
    const output = await (await withBackup()).etcdutl(line);
    expect(output.replace(/\S+\tinfo\t.*\n/g, '')).toBe(`${code} Error: ${message}\n`);
  });

  it('3.5 has no hashkv, and counts every version of a key', async () => {
    const host = await withBackup('1.33');
    expect(await host.etcdutl('hashkv s.db')).toBe('1 Error: unknown command "hashkv" for "etcdutl"\n');
    expect(await host.etcdutl('snapshot status s.db -w json')).toContain('"totalKey":2');
  });

  it.each([
    ['', 3],
    ['--rev=2', 2],
  ])('hashkv %s hashes the keys up to revision %d', async (flag, revision) => {
    const host = await withBackup();
    expect(await host.etcdutl(`hashkv s.db ${flag}`)).toMatch(`0 ${host.store.hashAt(revision)}, ${revision}, `);
  });
});

describe('etcdutl snapshot restore', () => {
  const messagesOf = (output: string) => output.match(/(?<=\.go:\d+\t)[^\t]+/g);

  it('creates a directory with the keys, alarms and roles, from which etcd starts', async () => {
    const host = await withBackup();
    host.files.makeDirectory('/default.etcd');
    const output = await host.etcdutl('snapshot restore edited.db --skip-hash-check');
    expect(messagesOf(output)).toEqual([
      'restoring snapshot',
      'Trimming membership information from the backend...',
      'added member',
      'restored snapshot',
    ]);
    expect(output).toContain('"wal-dir": "/default.etcd/member/wal"');
    await host.etcd();
    const client = host.client();
    expect(
      await host.settle(Promise.all([client.range({ key: 'a' }), client.alarm({ action: 'GET' }), client.auth('RoleList', {})])),
    ).toMatchObject([{ header: { revision: 3 }, kvs: [{ value: 'NEW' }] }, { alarms: [{ memberId: 'ff' }] }, { roles: ['app'] }]);
    expect(await host.settle(client.range({ key: 'a', revision: 2 }))).toMatchObject({ kvs: [{ value: 'old' }] });
  });

  it('bumps the revision, and takes the members and directories from its flags', async () => {
    const host = await withBackup();
    const identity = '--name=a --initial-cluster=a=http://a:1,b=http://b:1 --initial-advertise-peer-urls=http://a:1 --wal-dir=/wal';
    const output = await host.etcdutl(`snapshot restore s.db ${identity} --bump-revision=100 --mark-compacted --initial-memory-map-size=1`);
    expect(output).toMatch(/^0 Warning: --initial-memory-map-size has no effect/);
    expect(output).toMatch(/"latest-revision": 3, "bump-amount": 100, "new-latest-revision": 103\}\n.*marking revision compacted/);
    expect(output.match(/added member/g)).toHaveLength(2);
    expect(await host.etcdutl('snapshot status a.etcd/member/snap/db -w json')).toContain('"revision":103');
    expect(await host.etcdutl(`snapshot restore s.db ${identity} --data-dir=other`)).toContain('Error: wal-dir "/wal" exists');
    expect(await host.etcdutl('defrag --data-dir=a.etcd')).toContain('open a.etcd/member/wal: no such file');
  });
});

it.each([
  ['1.36', /^0 waiting for etcd to close and release its lock/],
  ['1.37', /^0 $/],
] as const)('on %s, etcdutl defrag waits for etcd to stop, and then drops the compacted values', async (version, output) => {
  const host = await startHost(version);
  const etcd = await host.etcd('--heartbeat-interval=200');
  const client = host.client();
  for (const value of ['dropped', 'kept']) await host.settle(client.put({ key: 'a', value }));
  await host.settle(client.compact({ revision: 3 }));
  host.process.clock.after(1_200, () => etcd.child.kill('KILL'));
  expect(await host.etcdutl('defrag --data-dir=default.etcd')).toMatch(output);
  expect(host.files.readText('/default.etcd/member/snap/db').match(/dropped|kept/g)).toEqual(['kept']);
  const { writeCount } = host.simulation.disk('workstation');
  expect([await host.etcdutl('defrag --data-dir=default.etcd'), host.simulation.disk('workstation').writeCount]).toEqual([
    '0 ',
    writeCount,
  ]);
});
