/** What each fault leaves in etcd's log, its metrics and etcdctl's errors. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { step } from '../../step.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { addressOf, EtcdHosts, initialFlags } from './blank-hosts.ts';

const THREE = ['a', 'b', 'c'];

describe('three members on blank machines', () => {
  let hosts: EtcdHosts;
  const log = (host: string): Promise<string> => hosts.on(host, 'cat log');
  /** Returns the sum of a metric's series. */
  async function metric(host: string, name: string): Promise<number> {
    const lines = (await hosts.on(host, `curl -s localhost:2379/metrics | grep "^${name}[ {]"`)).trim().split('\n');
    return lines.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
  }
  async function found(flags = ''): Promise<void> {
    await hosts.found(THREE, flags);
    await hosts.lead('a');
    for (const host of THREE) await hosts.on(host, ': >log');
  }
  async function during(fault: Parameters<Student['lab']['faults']['begin']>[0], machine: string, act: () => Promise<void>): Promise<void> {
    const { settle, lab } = hosts.student;
    await settle(lab.faults.begin(fault, { machine }));
    await act().finally(() => settle(lab.faults.end(fault, { machine })));
  }

  beforeAll(async () => {
    hosts = await EtcdHosts.boot();
  });
  afterAll(() => hosts.student.lab.close());

  it('log nothing while they are healthy, and then a clock that is ahead and a slow network', async () => {
    await found();
    await hosts.wait(35);
    expect(await log('a')).toBe('');
    await hosts.student.settle(hosts.student.lab.machines.skew('b', 10_000));
    await hosts.wait(31);
    expect(await log('b')).toMatch(/"prober found high clock drift".*"clock-drift":"(10|9\.9)/);
    await hosts.student.settle(hosts.student.lab.machines.skew('b', 0));
    await during('slow-links', 'c', () => hosts.wait(31));
    expect(await metric('a', 'etcd_network_peer_round_trip_time_seconds_sum')).toBeGreaterThanOrEqual(0.6);
    expect(await log('a')).not.toContain('clock drift');
  });

  it.each([
    ['killed', 'connect: connection refused', (act: () => Promise<void>) => hosts.erase('c').then(act)],
    ['frozen', 'i/o timeout', (act: () => Promise<void>) => hosts.on('c', 'pkill -STOP -x etcd').then(act)],
    ['cut off', 'i/o timeout', (act: () => Promise<void>) => during('isolate', 'c', act)],
  ])('report a peer that is %s with "%s"', async (_fault, error, cause) => {
    await found();
    await cause(async () => {
      await hosts.wait(22);
      const lines = (await log('a')).trim().split('\n');
      expect(lines.slice(0, 2)).toEqual([
        expect.stringContaining('lost TCP streaming connection'),
        expect.stringContaining('peer became inactive'),
      ]);
      expect(lines.at(-1)).toContain('prober detected unhealthy status');
      expect(lines.at(-1)).toContain(error);
      expect(lines.length).toBeLessThan(8);
      expect([await metric('a', 'etcd_network_active_peers'), await metric('a', 'etcd_network_disconnected_peers_total')]).toEqual([1, 1]);
      expect(await metric('a', 'etcd_network_peer_sent_failures_total')).toBeGreaterThan(100);
      expect(await hosts.on('a', 'etcdctl member add d --peer-urls http://d:2380')).toContain('etcdserver: unhealthy cluster');
      expect(await log('a')).toContain('rejecting member add request; local member has not been connected to all peers');
    });
  });

  it('keep working if a firewall only blocks connections to one member', async () => {
    await found();
    await hosts.on('c', 'iptables -A INPUT -p tcp --dport 2380 -j DROP');
    await hosts.wait(50);
    expect(await hosts.on('c', 'etcdctl put a b; iptables -F')).toBe('OK\n');
    expect(await log('a')).toContain(`dial tcp ${addressOf('c')}:2380: i/o timeout`);
  });

  it('report a lost quorum', async () => {
    await found();
    await hosts.erase('b', 'c');
    expect(await hosts.on('a', 'etcdctl get a')).toContain('Error: context deadline exceeded');
    expect(await hosts.on('a', 'etcdctl endpoint status')).toContain('etcdserver: no leader');
    expect(await hosts.on('a', 'curl -s localhost:2379/health localhost:2379/readyz')).toMatch(/RAFT NO LEADER[^]*\[-\]linearizable_read/);
    expect([await metric('a', 'etcd_server_has_leader'), await metric('a', 'etcd_server_health_failures')]).toEqual([0, 1]);
    const text = await log('a');
    for (const part of [
      'since quorum is not active',
      'lost leader',
      'is starting a new election',
      'waiting for ReadIndex',
      'Health check error',
    ])
      expect(text).toContain(part);
  });

  it('report a slow disk', async () => {
    await found();
    await during('slow-disk', 'a', async () => void (await hosts.on('a', 'etcdctl put a b; etcdctl put a c')));
    expect(await log('a')).toMatch(/slow fdatasync[^]*leader failed to send out heartbeat on time/);
    expect(await metric('a', 'etcd_disk_wal_fsync_duration_seconds_sum')).toBeGreaterThan(0.4);
    expect(await metric('a', 'etcd_server_heartbeat_send_failures_total')).toBeGreaterThan(0);
  });

  it.each([
    ['full-disk', 'no space left on device'],
    ['read-only-disk', 'read-only file system'],
  ] as const)('exit on the fault %s', async (fault, error) => {
    await found();
    await hosts.stop('c');
    // The log can't be on the broken disk.
    const output = hosts.student.lab.run(`ssh c etcd --name c --data-dir data --listen-peer-urls http://0.0.0.0:2380`, { session: fault });
    await hosts.wait(3);
    await during(fault, 'c', async () => void (await hosts.on('a', 'etcdctl put a b; sleep 1')));
    const lastLine = (await hosts.student.settle(output)).stderr.trim().split('\n').at(-1)!;
    expect(JSON.parse(lastLine)).toMatchObject({
      level: 'fatal',
      msg: 'failed to save Raft hard state and entries',
      error: expect.stringContaining(error) as string,
    });
  });

  it('report an exceeded quota', async () => {
    await found('--quota-backend-bytes 100000');
    expect(await hosts.on('a', 'head -c 200000 /dev/zero | etcdctl put big')).toContain('mvcc: database space exceeded');
    expect(await hosts.on('b', 'etcdctl alarm list; etcdctl alarm disarm')).toContain('alarm:NOSPACE');
    expect(await log('a')).toContain('message exceeded backend quota; raising alarm');
    expect(await log('b')).toMatch(/alarm raised[^]*alarm disarmed/);
  });

  it('report a member with other data', async () => {
    await found();
    const restart = async (flags: string): Promise<string> => {
      await hosts.erase('c');
      await hosts.start('c', `${initialFlags('c', THREE)} ${flags}`);
      await hosts.wait(4);
      return log('c');
    };
    await step('has lost its data', async () => {
      expect(await restart('')).toContain('has already been bootstrapped');
      expect(await restart('--initial-cluster-state existing')).toMatch(/"level":"panic".*Was the raft log corrupted, truncated, or lost/);
      expect(await hosts.on('c', 'pgrep -x etcd')).toBe('');
    });
    await step('belongs to another cluster', async () => {
      expect(await restart('--initial-cluster-token other')).toContain(
        'request sent was ignored by remote peer due to cluster ID mismatch',
      );
      expect(await log('a')).toMatch(/"request cluster ID mismatch".*"remote-peer-cluster-id":"\w+"/);
    });
  });

  it('report a member that was removed while it was down, and a peer without TLS', async () => {
    await found();
    await hosts.stop('c');
    await hosts.start('c', '--peer-auto-tls', `https://${addressOf('c')}:2380`);
    expect(await hosts.on('c', 'sleep 2; cat log')).toMatch(/rejected connection on peer endpoint.*first record does not look like a TLS/);
    await hosts.stop('c');
    await hosts.change('remove', 'c');
    await hosts.start('c');
    expect(await hosts.on('c', 'sleep 2; cat log')).toContain('the member has been permanently removed from the cluster');
    expect(await log('a')).toContain('rejected stream from remote peer because it was removed');
  });
});

describe("kubeadm's etcd", () => {
  let student: Student;
  const lastRejection = async (): Promise<string | undefined> =>
    (await student.sh('ssh control-plane "cat /var/log/pods/kube-system_etcd-*/etcd/*.log"'))
      .match(/rejected connection on client endpoint.*/g)
      ?.at(-1);
  const get = (flags: string): Promise<string> =>
    student.sh(`ssh control-plane 'cd /etc/kubernetes/pki; etcdctl --command-timeout 1s ${flags} get a' 2>&1 || true`);
  const identity = (name: string): string => `--cert ${name}.crt --key ${name}.key`;

  beforeAll(async () => {
    student = await resumedCluster('etcd evidence', { controlPlanes: 1, workers: 1 });
  });
  afterAll(() => student.lab.close());

  it.each([
    ['', 'tls: first record does not look like a TLS handshake'],
    ['--cacert etcd/ca.crt', "tls: client didn't provide a certificate"],
    [
      `--cacert etcd/ca.crt ${identity('apiserver-kubelet-client')}`,
      'tls: failed to verify certificate: x509: certificate signed by unknown authority',
    ],
    [`--cacert ca.crt ${identity('etcd/server')}`, 'remote error: tls: bad certificate'],
  ])('rejects etcdctl %s with "%s"', async (flags, reason) => {
    expect(await get(flags)).toContain('Error: context deadline exceeded');
    expect(await lastRejection()).toContain(reason);
  });

  it('rejects a certificate that has expired by its clock', async () => {
    await student.sh('scp -r control-plane:/etc/kubernetes/pki/etcd pki');
    await student.settle(student.lab.faults.begin('skew-clock', { machine: 'control-plane' }));
    const { stderr } = await student.run(`etcdctl --endpoints 10.0.0.11:2379 --cacert pki/ca.crt ${identity('pki/server')} get a`);
    await student.settle(student.lab.faults.end('skew-clock', { machine: 'control-plane' }));
    expect(stderr).toContain('remote error: tls: expired certificate');
    expect(await student.sh('ssh control-plane "cat /var/log/pods/kube-system_etcd-*/etcd/*.log"')).toMatch(
      /rejected connection.*has expired or is not yet valid/,
    );
  });
});
