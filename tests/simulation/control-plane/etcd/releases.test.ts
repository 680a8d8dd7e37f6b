/** These tests compare etcd 3.5 and 3.6, and upgrade one to the other. The expected texts come from etcd's source. */
// @covers src/kubernetes/releases/changes/etcd.ts
// @covers src/tools/etcdctl/commands/snapshot.ts
import { describe, expect, it } from 'vitest';
import { etcd, etcdutl } from '#etcd';
import { etcdctl, printerOf } from '#etcdctl';
import type { Program } from '#host';
import { RELEASE_VARIABLE, releaseNamed, type Minor } from '#releases';
import { parseEtcdFlags } from '../../../../src/control-plane/etcd/command-line.ts';
import { configOf } from '../../../../src/control-plane/etcd/config.ts';
import { commands } from '../../../../src/tools/etcdctl/commands/index.ts';
import { createEtcdCluster, memberName, type EtcdCluster } from '../../../unit/control-plane/etcd/etcd-cluster.ts';

const programs = new Map<string, Program>([
  ['etcd', etcd],
  ['etcdutl', etcdutl(printerOf)],
]);
programs.set('etcdctl', etcdctl(programs));

interface Options {
  readonly at?: number;
  readonly env?: Readonly<Record<string, string>>;
}

function spawn(cluster: EtcdCluster, minor: Minor, line: string, { at = 1, env }: Options = {}) {
  const [name = '', ...argv] = line.split(' ');
  const chunks: unknown[] = [];
  const out = { write: (chunk: unknown) => Promise.resolve(void chunks.push(chunk)), close: () => undefined };
  const options = { name, argv, env: { ...env, [RELEASE_VARIABLE]: minor }, stdout: out, stderr: out };
  return { child: cluster.simulation.machine(memberName(at))!.spawn(programs.get(name)!, options), output: () => chunks.join('') };
}

async function run(...args: Parameters<typeof spawn>): Promise<string> {
  const { child, output } = spawn(...args);
  await args[0].settle(child.exit);
  return output();
}

/** Restarts a member with another release's etcd, and returns its log. */
async function restart(cluster: EtcdCluster, at: number, minor: Minor): Promise<string> {
  const old = cluster.children.get(at)!;
  old.kill('TERM');
  await cluster.settle(old.exit);
  const { child, output } = spawn(cluster, minor, `etcd ${cluster.flags(at, [at]).join(' ')}`, { at });
  cluster.children.set(at, child);
  await cluster.simulation.run(8_000);
  return output();
}

async function clusterWithKeys(size: number, flags: readonly string[] = []): Promise<EtcdCluster> {
  const cluster = await createEtcdCluster(size, 'releases', flags, '1.33');
  await cluster.leader();
  for (const pair of ['a 1', 'a 2', 'b 3']) await run(cluster, '1.33', `etcdctl put ${pair}`);
  return cluster;
}

describe("etcd's flags", () => {
  const configFor = (minor: Minor, line: string) => {
    const release = releaseNamed(minor);
    return configOf(parseEtcdFlags(line.split(' '), release), release);
  };

  it.each([
    ['1.33', '--feature-gates=InitialCorruptCheck=true', 'not defined: -feature-gates'],
    ['1.33', '--watch-progress-notify-interval=5s', 'not defined'],
    ['1.34', '--enable-v2', 'not defined: -enable-v2'],
    ['1.34', '--initial-corrupt-check', 'not defined'],
    ['1.34', '--feature-gates=Nope=true', 'unrecognized feature gate: Nope'],
    ['1.34', '--feature-gates=InitialCorruptCheck', 'missing bool value'],
    ['1.34', '--feature-gates=InitialCorruptCheck=true --experimental-initial-corrupt-check', 'cannot specify both flags'],
    ['1.34', '--memory-mlock --experimental-memory-mlock', 'please use --memory-mlock only'],
  ] as const)('%s refuses %s', (minor, line, error) => expect(() => configFor(minor, line)).toThrow(error));

  it('have new names and defaults in 3.6, and the old ones warn', () => {
    const old = '--experimental-watch-progress-notify-interval=5s';
    expect(configFor('1.33', old)).toMatchObject({ watchProgressNotifyMs: 5_000, warnings: [], snapshotCount: 100_000 });
    expect(configFor('1.34', old)).toMatchObject({ watchProgressNotifyMs: 5_000, warnings: [expect.stringContaining('deprecated')] });
    expect(configFor('1.34', '--watch-progress-notify-interval=5s')).toMatchObject({ watchProgressNotifyMs: 5_000, snapshotCount: 10_000 });
  });
});

describe('the cluster version', () => {
  it.each([
    ['log', []],
    ['snapshot', ['--snapshot-count=1']],
  ])('rises with the last member, and its %s then keeps etcd 3.5 out', async (_, flags) => {
    const cluster = await clusterWithKeys(3, flags);
    const status = () => run(cluster, '1.34', 'etcdctl endpoint status');
    expect(await status()).toContain(', 3.5.21, , ');
    await restart(cluster, 1, '1.34');
    await restart(cluster, 2, '1.34');
    expect(await restart(cluster, 2, '1.33')).toContain('ready to serve client requests');
    await restart(cluster, 3, '1.34');
    expect(await status()).toContain(', 3.6.5, 3.5.0, ');
    expect(await restart(cluster, 2, '1.35')).toContain('"from":"3.5","to":"3.6"');
    expect(await status()).toContain(', 3.6.5, 3.6.0, ');
    expect(await restart(cluster, 3, '1.33')).toContain('invalid downgrade');
    expect((await cluster.settle(cluster.children.get(3)!.exit)).code).toBe(1);
    await restart(cluster, 3, '1.34');
    expect(await run(cluster, '1.34', 'etcdctl get a', { at: 3 })).toBe('a\n2\n');
  });

  it('rises when the last old member is removed', async () => {
    const cluster = await clusterWithKeys(3);
    for (const at of [1, 2]) await restart(cluster, at, '1.34');
    const { header } = await cluster.settle(cluster.client(3).status({}));
    await run(cluster, '1.34', `etcdctl member remove ${header.memberId}`);
    expect(await run(cluster, '1.34', 'etcdctl endpoint status')).toContain(', 3.6.0, ');
  });
});

const dataDirOf = (cluster: EtcdCluster): string => /--data-dir[= ](\S+)/.exec(cluster.flags(1, [1]).join(' '))![1]!;

describe('etcdctl and etcdutl', () => {
  it('behave like their own release, whatever the server runs', async () => {
    const cluster = await clusterWithKeys(1);
    await restart(cluster, 1, '1.35');
    const cases: readonly (readonly [line: string, before: RegExp, after: RegExp])[] = [
      ['etcdctl version', /3\.5\.21\nAPI version: 3\.5/, /3\.6\.6\nAPI version: 3\.6/],
      ['etcdctl endpoint status', /3\.6\.6, \S+ kB, true/, /3\.6\.6, 3\.6\.0, \S+ kB, \d+ B, \d+%, 2\.1 GB, true, .*, , , false\n/],
      ['etcdctl endpoint status -w table', /DB SIZE \| IS LEADER/, /STORAGE VERSION \| DB SIZE \| IN USE/],
      ['etcdctl endpoint status -w json', /InUse":\d+\}/, /"storageVersion":"3.6.0","dbSizeQuota":2147483648,"downgradeInfo":\{\}/],
      ['etcdctl endpoint status -w fields', /"3.6.6"\n"DBSize"/, /"StorageVersion" : "3.6.0"/],
      ['etcdctl endpoint hashkv', /2379, \d+\n/, /2379, \d+, 4\n/],
      ['etcdctl get a z --min-mod-rev=4', /unknown flag/, /^b\n3\n$/],
      ['etcdctl get a z --max-create-rev=2', /unknown flag/, /^a\n2\n$/],
      ['etcdctl del x y', /^0\n/, /^Warning: Keys between "x" and "y"/],
      ['etcdctl defrag', /\]\n/, /\]\. took \d/],
      ['etcdctl snapshot save /s.db', /at \/s.db\n$/, /Server version 3\.6\.0\n$/],
      ['etcdctl snapshot status /s.db', /^Deprecated/, /COMMANDS:\n {2}save.*\n\n$/],
      ['etcdctl snapshot restore /s.db --data-dir=/a', /restored snapshot/, /^Error: unknown flag: --data-dir/],
      ['etcdutl snapshot restore /s.db', /^Error: required flag\(s\) "data-dir" not set\n/, /restored snapshot/],
      ['etcdctl snapshot restore /s.db --name=b', /restored snapshot.*\/b\.etcd/, /^Error: unknown flag: --name/],
      ['etcdctl defrag --data-dir=/a', /^Use `etcdutl defrag`.*\n\n$/, /unknown flag: --data-dir/],
      ['etcdutl snapshot status /s.db', /, 4, 3, \d+ B\n/, /, 4, 2, \d+ B, 3\.6\.0\n/],
    ];
    for (const [line, before, after] of cases) {
      expect(await run(cluster, '1.33', line), line).toMatch(before);
      expect(await run(cluster, '1.35', line), line).toMatch(after);
    }
    const { hash } = await cluster.settle(cluster.client(1).hashKv({ revision: 3 }));
    expect(await run(cluster, '1.35', 'etcdutl hashkv /s.db --rev=3')).toContain(`${hash}, 3, `);
    expect(await run(cluster, '1.33', 'etcdutl hashkv /s.db')).toContain('unknown command');
    const env = { ETCDCTL_API: '3' };
    expect(await run(cluster, '1.33', 'etcdctl get b', { env })).toBe('b\n3\n');
    expect(await run(cluster, '1.35', 'etcdctl get b', { env })).toMatch(/unrecognized environment variable.*\nb\n3\n/);
  });

  it('have new flags in etcd 3.7', async () => {
    const cluster = await clusterWithKeys(1);
    const cases: [string, before: RegExp, after: RegExp][] = [
      ['etcdctl --help', /COMMANDS:/, /\n\nKey-value commands\n {2}compaction .*\n {2}del [^]*\n\nUtility commands\n {2}check /],
      ['etcdctl get a z --stream --order=ASCEND', /unknown flag/, /^a\n2\nb\n3\n$/],
      ['etcdctl get a z --stream --sort-by=VALUE', /unknown flag/, /does not support custom sort orders/],
      ['etcdctl get a z --stream --min-mod-rev=2', /unknown flag/, /does not support revision filters/],
      ['etcdctl get a --auth-jwt-token=x', /unknown flag/, /^Error: the lab doesn't support --auth-jwt-token/],
      [`etcdutl defrag --data-dir=${dataDirOf(cluster)} --timeout=2s`, /unknown flag/, /"timeout"\}\npanic: failed to open database\n$/],
    ];
    for (const [line, before, after] of cases) {
      expect(await run(cluster, '1.36', line), line).toMatch(before);
      expect(await run(cluster, '1.37', line), line).toMatch(after);
    }
    const listed = (await run(cluster, '1.37', 'etcdctl --help')).match(/(?<=^ {2})[a-z-]+(?= +[A-Z])/gm);
    expect(new Set(listed)).toEqual(new Set(commands.map(({ name }) => name.split(' ')[0])));
  });

  it('keep a range whose deletion is interrupted', async () => {
    const cluster = await clusterWithKeys(1);
    const { child } = spawn(cluster, '1.34', 'etcdctl del a z');
    await cluster.simulation.run(1_000);
    child.kill('INT');
    await cluster.simulation.run(3_000);
    expect(await run(cluster, '1.34', 'etcdctl del a z --range')).toBe('2\n');
  });
});
