import { describe, expect, it } from 'vitest';
import { createHttpClient, type Process } from '#host';
import { kubeProxy } from '#kube-proxy';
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
