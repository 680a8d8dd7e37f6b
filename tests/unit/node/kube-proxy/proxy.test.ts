// @covers src/os/host/machine/process-metrics.ts
import { describe, expect, it } from 'vitest';
import { createHttpClient, createPipe, readAll, type Process } from '#host';
import { kubeProxy } from '#kube-proxy';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { fakeCluster, kubeconfigOf, nodeOf } from '../../kubernetes/client/fake-api.ts';
import { endpoint, serviceOf, sliceOf } from './fixtures.ts';

describe('kube-proxy', () => {
  it('keeps the rules of its kernel equal to the Services, twice at once and then once a second, and answers on its health port', async () => {
    const { simulation, api, start } = await fakeCluster('proxy');
    api.put(nodeOf('m'));
    api.put(serviceOf({}));
    api.put(sliceOf([endpoint('10.244.1.2', 'm')]));
    let process: Process | undefined;
    const child = start(
      (given) => {
        process = given;
        given.files.write(
          '/config.conf',
          'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nclientConnection:\n  kubeconfig: /kubeconfig\niptables:\n  minSyncPeriod: 0s\n',
        );
        given.files.write('/kubeconfig', kubeconfigOf('10.0.0.1'));
        return kubeProxy(given);
      },
      'kube-proxy',
      ['--config=/config.conf', '--hostname-override=m'],
    );
    const rules = () => process?.kernel?.serviceRules() ?? [];
    await simulation.until(() => rules().length === 1, 5_000, 'the rule is written');
    expect(rules()[0]?.backends).toEqual([{ address: '10.244.1.2', port: 8080 }]);
    api.put(serviceOf({ clusterIP: '10.96.0.8' }, 'other'));
    await simulation.until(() => rules().length === 2, 1_500, 'the second rule is written');
    api.remove('services', 'default/web');
    await simulation.run(4_000);
    expect(rules().map(({ address }) => address)).toEqual(['10.96.0.8']);
    const writtenAtMs: number[] = [];
    let before = rules()[0]?.address;
    for (let change = 0; change < 35; change++) {
      api.put(serviceOf({ clusterIP: `10.96.1.${change}` }, 'other'));
      await simulation.run(50);
      if (rules()[0]?.address !== before) writtenAtMs.push(change * 100);
      before = rules()[0]?.address;
      await simulation.run(50);
    }
    expect(writtenAtMs).toEqual([0, 100, 1_000, 2_000, 3_000]);
    await simulation.run(1_000);
    expect(rules().map(({ address }) => address)).toEqual(['10.96.1.34']);
    const health = createHttpClient(process!.network, process!.clock, { address: '127.0.0.1', port: 10256 });
    const answer = await simulation.settle(health.request({ method: 'GET', path: '/healthz', headers: [] }), 1_000, 'health');
    expect([answer.status, JSON.parse(await simulation.settle(answer.text(), 1_000, 'body')).nodeEligible]).toEqual([200, true]);
    const metrics = createHttpClient(process!.network, process!.clock, { address: '127.0.0.1', port: 10249 });
    const text = await simulation.settle(
      metrics.request({ method: 'GET', path: '/metrics', headers: [] }).then((response) => response.text()),
      1_000,
      'metrics',
    );
    expect(text).toContain('kubeproxy_sync_proxy_rules_duration_seconds_count{ip_family="IPv4"}');
    child.kill('TERM');
    await simulation.until(() => child.state === 'dead', 1_000, 'it ends');
    expect((await child.exit).code).toBe(0);
  });
});

async function runProxy(argv: string[], { configuration = '', privileged = true, isApiDown = false } = {}) {
  const { simulation, api, machine, process, settled } = await clientCluster('proxy');
  if (isApiDown) api.intercept = ({ path }) => (path.includes('endpointslices') ? { status: 500, headers: [] } : undefined);
  for (const object of [nodeOf('m'), serviceOf({ healthCheckNodePort: 32000 }), sliceOf([endpoint('10.244.1.2', 'm')])]) api.put(object);
  machine.files.write('/config', `kind: KubeProxyConfiguration\nclientConnection: { kubeconfig: /kubeconfig }\n${configuration}`);
  const { reader, writer } = createPipe();
  const spawn = (args: string[]) => machine.spawn(kubeProxy, { name: 'kube-proxy', argv: args, privileged, stderr: writer });
  const child = spawn(argv);
  await simulation.run(200);
  return {
    api,
    simulation,
    kernel: machine.kernel,
    spawn,
    put: (object: object) => (api.put(object), simulation.run(1_100)),
    async get(port: number, path: string) {
      const answer = await settled(
        createHttpClient(process.network, process.clock, { address: '127.0.0.1', port }).request({ method: 'GET', path, headers: [] }),
      );
      return { status: answer.status, text: await settled(answer.text()) };
    },
    async end() {
      child.kill('INT');
      const { code } = await settled(child.exit);
      writer.close();
      return {
        code,
        log: (await readAll(reader))
          .trimEnd()
          .split('\n')
          .map((line) => line.replace(/^.*?\] /, '')),
      };
    },
  };
}
const CONFIG = ['--config=/config'];

describe('its health endpoints', () => {
  it('fail until both Services and EndpointSlices are listed', async () => {
    const { get, kernel } = await runProxy(CONFIG, { isApiDown: true });
    const { status, text } = await get(10256, '/livez');
    expect([status, JSON.parse(text).lastUpdated, kernel.serviceRules()]).toEqual([503, '', []]);
  });

  it('pass while a change waits for the minimum interval', async () => {
    const { get, put } = await runProxy(CONFIG, { configuration: 'iptables: { minSyncPeriod: 10s }' });
    const statuses = async () => [(await get(10256, '/livez')).status, (await get(32000, '/')).status];
    for (const name of ['a', 'b', 'c']) await put(serviceOf({}, name));
    expect(await statuses()).toEqual([200, 200]);
  });

  it.each([
    ['is being scaled down', nodeOf('m', { taints: [{ key: 'ToBeDeletedByClusterAutoscaler' }] })],
    ['is terminating', { ...nodeOf('m'), metadata: { name: 'm', deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['slow'] } }],
    ['is deleted', { ...nodeOf('m'), metadata: { name: 'm', deletionTimestamp: '2026-01-01T00:00:00Z' } }],
  ])('fail /healthz but not /livez if the node %s', async (_title, node) => {
    const { get, put } = await runProxy(CONFIG);
    await put(node);
    expect([(await get(10256, '/healthz')).status, (await get(10256, '/livez')).status]).toEqual([503, 200]);
  });
});

it("follows changes of the endpoints and of its node's zone", async () => {
  const { kernel, put } = await runProxy(['--master=http://10.0.0.1:8080']);
  await put(sliceOf(['a', 'b'].map((name, at) => ({ ...endpoint(`10.244.${at}.2`, 'other'), hints: { forZones: [{ name }] } }))));
  expect(kernel.serviceRules()[0]?.backends).toHaveLength(2);
  await put(nodeOf('m', {}, { 'topology.kubernetes.io/zone': 'b' }));
  expect(kernel.serviceRules()[0]?.backends).toEqual([{ address: '10.244.1.2', port: 8080 }]);
});

it('serves its mode and its metrics', async () => {
  const { get } = await runProxy(CONFIG);
  const { text } = await get(10249, '/metrics');
  expect((await get(10249, '/proxyMode')).text).toBe('iptables');
  for (const line of [
    /iptables_total{.*} 1$/m,
    /last_queued_timestamp_seconds{.*} 1\.?7/,
    /last_timestamp_seconds{.*} 1\.?7/,
    /^process_cpu_seconds_total/m,
  ])
    expect(text).toMatch(line);
});

it.each([
  [['--cleanup'], 0],
  [['--kubeconfig=/kubeconfig', '--proxy-mode=nftables'], 1],
])('leaves its rules at exit, and with %j removes the filter rules', async (argv, serviceRules) => {
  const { kernel, end, spawn, simulation } = await runProxy(CONFIG);
  await end();
  expect(kernel.firewall.table().rules).not.toEqual([]);
  spawn(argv);
  await simulation.run(200);
  expect([kernel.firewall.table().rules, kernel.serviceRules().length]).toEqual([[], serviceRules]);
});

describe('its log', () => {
  const SERVER = expect.stringContaining('Server info version="v1.');

  it.each([
    [[], '', []],
    [['--v=3'], '', ['"Setting endpoints for service port name"']],
    [
      ['--profiling'],
      'conntrack: { min: 5 }\nipvs: { scheduler: lc }',
      ['--profiling', '"conntrack.min" in /config has no effect in this lab'],
    ],
  ])('with %j and %j adds %j', async (argv, configuration, lines) => {
    const { end } = await runProxy([...CONFIG, ...argv], { configuration: `mode: iptables\n${configuration}` });
    expect(await end()).toEqual({
      code: 0,
      log: [SERVER, 'Using iptables Proxier', ...lines.map((line) => expect.stringContaining(line))],
    });
  });

  it('warns that IPVS is deprecated, also in an Event, and about a scheduler that the lab lacks', async () => {
    const { end, api } = await runProxy(CONFIG, { configuration: 'mode: ipvs\nipvs: { scheduler: lc }\nhostnameOverride: own' });
    expect(api.list('events')).toMatchObject([{ reason: 'IPVSDeprecation', regarding: { kind: 'Node', name: 'own' } }]);
    expect((await end()).log.slice(2)).toEqual([
      expect.stringContaining('ipvs proxier is now deprecated'),
      expect.stringContaining('"lc" works as rr'),
    ]);
  });

  it.each([
    [CONFIG, false, 'can only be run by root'],
    [[], true, 'unable to load in-cluster configuration'],
  ])("says why it can't start with %j", async (argv, privileged, message) => {
    const { end } = await runProxy(argv, { privileged });
    expect(await end()).toEqual({ code: 1, log: [expect.stringContaining(`"Error running ProxyServer" err="${message}`)] });
  });
});
