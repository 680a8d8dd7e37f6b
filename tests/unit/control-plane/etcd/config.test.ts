import { describe, expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import { parseEtcdFlags } from '../../../../src/control-plane/etcd/command-line.ts';
import { configOf } from '../../../../src/control-plane/etcd/config.ts';

function parse(line: string, version: string = CURRENT) {
  const release = releaseNamed(version);
  return configOf(parseEtcdFlags(line.split(' '), release), release);
}

describe('the configuration', () => {
  it("has etcd's defaults", () => {
    const tls = { isAuto: false, certFile: '', keyFile: '', trustedCaFile: '', clientCertAuth: false };
    expect(parse('/usr/local/bin/etcd')).toMatchObject({
      dataDir: 'default.etcd',
      listenClientUrls: ['http://localhost:2379'],
      listenMetricsUrls: [],
      initialCluster: [{ name: 'default', peerUrls: ['http://localhost:2380'] }],
      isNewCluster: true,
      isForcedNew: false,
      clientTls: tls,
      peerTls: tls,
      snapshotCount: 10_000,
      initialElectionTickAdvance: true,
      quotaBytes: 2 ** 31,
      isQuotaDefault: true,
      maxRequestBytes: 1_572_864,
      initialCorruptCheck: false,
      preVote: true,
      isFsyncOff: false,
      strictReconfigCheck: true,
      autoCompaction: { mode: 'periodic', retention: 0 },
      warnings: [],
      ignoredFlags: [],
    });
    expect(parse('etcd', '1.33').snapshotCount).toBe(100_000);
  });

  it.each([
    ['--auto-compaction-retention=2', { autoCompaction: { retention: 7_200_000 } }],
    ['--auto-compaction-retention=5m', { autoCompaction: { retention: 300_000 } }],
    ['--auto-compaction-mode=revision --auto-compaction-retention=100', { autoCompaction: { mode: 'revision', retention: 100 } }],
    ['--auto-compaction-mode=revision --auto-compaction-retention=1s', { autoCompaction: { retention: 1e9 } }],
    ['--heartbeat-interval=10000 --election-timeout=50000', { heartbeatMs: 10_000, electionMs: 50_000 }],
    ['--listen-metrics-urls=http://b:1,http://a:1', { listenMetricsUrls: ['http://a:1', 'http://b:1'] }],
    ['--snapshot-catchup-entries=7', { snapshotCatchUpEntries: 7 }],
    [
      '--discovery-srv= --feature-gates=InitialCorruptCheck=true,LeaseCheckpoint=false',
      { initialCorruptCheck: true, ignoredFlags: ['discovery-srv', 'feature-gates=LeaseCheckpoint=false'] },
    ],
  ])('reads %s', (line, expected) => expect(parse(line)).toMatchObject(expected));

  it.each([
    ['start', "'start' is not a valid flag"],
    ['--logger=capnslog', 'unknown logger option "capnslog"'],
    ['--discovery-srv=example.test', "--discovery-srv isn't available in this lab"],
    ['--initial-cluster-state=odd', 'unexpected clusterState "odd"'],
    ['--heartbeat-interval=201', 'should be at least as 5 times as --heartbeat-interval[201ms]'],
    ['--election-timeout=50001', 'is too long'],
    ['--auto-compaction-mode=daily', 'unknown auto-compaction-mode "daily"'],
    ['--listen-peer-urls=http://a', 'does not have the form "host:port"'],
    ['--feature-gates=LeaseCheckpoint', 'for flag -feature-gates: missing bool value for LeaseCheckpoint'],
    ['--feature-gates=Other=true', 'unrecognized feature gate: Other'],
    ['--feature-gates=LeaseCheckpoint=maybe', 'invalid value of LeaseCheckpoint=maybe'],
    ['--enable-v2', 'flag provided but not defined: -enable-v2'],
    ['--initial-corrupt-check', 'flag provided but not defined'],
  ])('refuses %s', (line, message) => expect(() => parse(line)).toThrow(message));

  it.each([
    ['--experimental-snapshot-catchup-entries=7', { snapshotCatchUpEntries: 7 }],
    ['--experimental-initial-corrupt-check', { initialCorruptCheck: true, warnings: [] }],
    ['--discovery=', { ignoredFlags: ['discovery'] }],
  ])('reads %s in 3.6', (line, expected) => expect(parse(line, '1.35')).toMatchObject(expected));

  it.each([
    ['--experimental-snapshot-catchup-entries=1 --snapshot-catchup-entries=1', 'please use --snapshot-catchup-entries only'],
    ['--experimental-initial-corrupt-check --feature-gates=InitialCorruptCheck=false', 'cannot specify both flags'],
  ])('refuses %s in 3.6', (line, message) => expect(() => parse(line, '1.35')).toThrow(message));

  it.each([
    ['--snapshot-count=5', '1.33', undefined],
    ['--snapshot-count=5', '1.35', '--snapshot-count is deprecated in 3.6 and will be decommissioned in 3.7.'],
    ['--snapshot-count=5', '1.36', undefined],
    ['--max-snapshots=5', '1.36', 'decommissioned in 3.8.'],
    ['--v2-deprecation=gone', '1.35', 'scheduled for removal in v3.8'],
    ['--experimental-memory-mlock', '1.35', "Use '--memory-mlock' instead."],
    ['--experimental-compact-hash-check-enabled', '1.35', "Use '--feature-gates=CompactHashCheck=true' instead."],
    ['--enable-v2', '1.33', undefined],
  ])('warns about %s in %s with: %s', (line, version, warning) => {
    expect(parse(line, version).warnings).toEqual(warning ? [expect.stringContaining(warning)] : []);
  });

  it.each(['--experimental-initial-corrupt-check', '--experimental-memory-mlock', '--discovery-proxy=http://a'])(
    'lacks %s in 3.7',
    (line) => {
      expect(() => parse(line, '1.36')).not.toThrow('not defined');
      expect(() => parse(line, '1.37')).toThrow('flag provided but not defined');
    },
  );

  it('has new gates in 3.7', () => {
    expect(() => parse('--feature-gates=FastLeaseKeepAlive=true', '1.36')).toThrow('unrecognized feature gate');
    expect(() => parse('--feature-gates=FastLeaseKeepAlive=true --memory-mlock', '1.37')).not.toThrow();
  });
});
