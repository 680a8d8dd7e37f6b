import { describe, expect, it } from 'vitest';
import { createHttpClient } from '#host';
import { ETCD } from '../../../current-release.ts';
import { track } from './fakes.ts';
import { startHost } from './host-bench.ts';

describe('etcd', () => {
  it.each([
    ['--version', 0, new RegExp(`^etcd Version: ${ETCD.version}\nGit SHA`)],
    ['--help', 0, /^Usage:/],
    ['--other', 2, /^flag provided but not defined: -other\nUsage:/],
    ['--log-level=loud', 1, /"fatal".*"failed to verify flags","error":"unrecognized level/],
    ['--log-outputs=/missing/etcd.log', 1, /"error":"open \/missing\/etcd.log: no such file or directory"/],
    ['--cert-file=missing.crt', 1, /"error":"open missing.crt: no such file or directory"/],
    ['--listen-client-urls=https://localhost:2379', 1, /TLS key\/cert must be provided/],
    ['--listen-peer-urls=https://localhost:2380', 1, /cannot listen on TLS for 127.0.0.1:2380/],
    ['--listen-client-urls=http://other:2379', 1, /expected IP in URL for binding \(http:\/\/other:2379\)/],
    ['--listen-client-urls=http://localhost:2380', 1, /"discovery failed","error":"listen tcp 127.0.0.1:2380: .*in use"\}\n$/],
  ])('%s exits with %d', async (line, code, text) => {
    const etcd = await (await startHost()).etcd(line);
    expect([await etcd.exitCode(), etcd.text()]).toEqual([code, expect.stringMatching(text)]);
  });

  it('logs its start, with a warning for each deprecated, ignored or unsafe setting', async () => {
    const etcd = await (await startHost()).etcd('--max-snapshots=3 --unsafe-no-fsync', { ETCD_OTHER: '1' });
    expect(etcd.logged('').flatMap(({ msg }) => (msg.startsWith('raft.node') ? [] : msg))).toEqual([
      'unrecognized environment variable',
      'Starting etcd',
      '--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.',
      'flag has no effect here',
      'running with --unsafe-no-fsync: a power cut loses acknowledged writes',
      'added member',
      ...['is starting a new election at term 1', 'became candidate at term 2', 'became leader at term 2'].map((text): unknown =>
        expect.stringContaining(text),
      ),
      'set initial cluster version',
      'published local member to cluster through raft',
      'ready to serve client requests',
      'serving client traffic insecurely; this is strongly discouraged!',
    ]);
  });

  it('writes the lines from --log-level up to the file in --log-outputs', async () => {
    const host = await startHost();
    const etcd = await host.etcd('--log-level=warn --log-outputs=etcd.log --enable-pprof');
    expect([etcd.text(), JSON.parse(host.files.readText('/etcd.log'))]).toMatchObject(['', { level: 'warn', flag: '--enable-pprof' }]);
  });

  it.each([
    ['TERM', 0, 'terminated'],
    ['INT', 130, 'interrupt'],
  ] as const)('exits after SIG%s with %d', async (signal, code, name) => {
    const host = await startHost();
    const etcd = await host.etcd();
    etcd.child.kill(signal);
    expect([await etcd.exitCode(), etcd.logged('received signal'), etcd.logged('leadership transfer')]).toMatchObject([
      code,
      [{ signal: name }],
      [],
    ]);
  });

  it("listens on all addresses for the machine's own name, with a warning", async () => {
    const host = await startHost();
    host.files.makeDirectory('/etc', { recursive: true });
    host.files.write('/etc/hosts', '127.0.1.1 own\n');
    const etcd = await host.etcd('--listen-client-urls=http://own:2379');
    expect(etcd.logged('the lab listens on a host name')).toHaveLength(1);
    expect(await host.settle(host.client({ endpoints: ['http://10.0.0.9:2379'] }).range({ key: 'a' }))).toMatchObject({ count: 0 });
  });

  it('serves metrics on the client port and the metrics port, and lets the lab inspect it', async () => {
    const host = await startHost();
    await host.etcd('--listen-metrics-urls=http://127.0.0.1:2381');
    await host.settle(host.client().watch({ key: 'a' }));
    for (const port of [2379, 2381]) {
      const http = createHttpClient(host.process.network, host.process.clock, { address: '127.0.0.1', port });
      const text = await host.settle(http.request({ method: 'GET', path: '/metrics', headers: [] }).then((response) => response.text()));
      for (const line of ['debugging_mvcc_watcher_total 1', 'etcd_server_id{', 'etcd_server_version{', 'process_cpu'])
        expect(text).toContain(line);
    }
    const { inspectors, loadHistory } = host.machine.recorder;
    expect(inspectors.get('etcd')!(undefined)).toMatchObject({ watched: ['a'], clients: [{ address: '127.0.0.1', connections: 2 }] });
    expect(loadHistory.readers.get('etcd')!(false)).toMatchObject({ load: { pendingFsyncMs: 0 } });
  });

  it('revokes expired leases and compacts by itself', async () => {
    const host = await startHost();
    const etcd = await host.etcd('--auto-compaction-retention=2s --heartbeat-interval=200');
    const client = host.client();
    await host.settle(client.leaseGrant({ ttl: 2 }));
    await host.simulation.run(2_600);
    expect([(await host.settle(client.leases({}))).leases, etcd.logged('completed auto compaction').length]).toEqual([[], 1]);
  });

  it('holds back a client until it has a quorum', async () => {
    const host = await startHost();
    const flags = (name: string, port: number) =>
      `--name=${name} --initial-cluster=a=http://127.0.0.1:2380,b=http://127.0.0.1:3380 --heartbeat-interval=50 --election-timeout=250 ` +
      `--listen-client-urls=http://127.0.0.1:${port - 1} --listen-peer-urls=http://127.0.0.1:${port} --initial-advertise-peer-urls=http://127.0.0.1:${port}`;
    const first = await host.etcd(flags('a', 2380));
    const status = host.client().status({});
    const tracked = track(status);
    await host.simulation.run(100);
    expect([tracked.outcome, first.logged('failed to get cluster response').length]).toEqual(['pending', 1]);
    await host.etcd(flags('b', 3380));
    expect(await host.settle(status)).toMatchObject({ errors: [] });
  });
});
