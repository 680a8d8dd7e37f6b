import { describe, expect, it } from 'vitest';
import type { Endpoints, EndpointSlice, Service } from '#api';
import { planSlices } from '../../../../src/control-plane/controllers/endpointslice.ts';
import { nodeOf, podOf } from '../../kubernetes/client/fake-api.ts';
import { pod, ready } from './fixtures.ts';
import { cluster } from './manager-bench.ts';

describe('kube-controller-manager', () => {
  it('keeps Endpoints and EndpointSlices of a Service equal to its ready pods', async () => {
    const { simulation, api, manager } = await cluster('endpoints');
    api.put(nodeOf('worker-1', { podCIDR: 'x' }, { 'topology.kubernetes.io/zone': 'zone-a' }));
    api.put({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web', namespace: 'default', labels: { app: 'web' } },
      spec: { clusterIP: '10.96.1.1', selector: { app: 'web' }, ports: [{ name: 'http', port: 80, targetPort: 'http', protocol: 'TCP' }] },
    });
    const pod = (name: string, ip: string, ready: boolean) => ({
      ...podOf(
        name,
        {
          nodeName: 'worker-1',
          containers: [{ name: 'c', image: 'nginx', ports: [{ name: 'http', containerPort: 8080, protocol: 'TCP' }] }],
        },
        { labels: { app: 'web' } },
      ),
      status: { phase: 'Running', podIP: ip, conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
    });
    api.put(pod('a', '10.244.0.2', true));
    api.put(pod('b', '10.244.0.3', false));
    manager();
    const slice = () => api.list<EndpointSlice>('endpointslices')[0];
    await simulation.until(() => slice()?.endpoints?.length === 2, 10_000, 'the slice is there');
    expect(slice()?.ports).toEqual([{ name: 'http', port: 8080, protocol: 'TCP' }]);
    expect(slice()?.endpoints?.map(({ addresses, conditions, zone }) => [addresses[0], conditions?.ready, zone])).toEqual([
      ['10.244.0.2', true, 'zone-a'],
      ['10.244.0.3', false, 'zone-a'],
    ]);
    await simulation.until(() => api.get('endpoints', 'default/web') !== undefined, 1_000, 'the Endpoints are there');
    expect(api.get<Endpoints>('endpoints', 'default/web')?.subsets).toMatchObject([
      { addresses: [{ ip: '10.244.0.2' }], notReadyAddresses: [{ ip: '10.244.0.3' }], ports: [{ name: 'http', port: 8080 }] },
    ]);
    api.remove('pods', 'default/a');
    await simulation.until(() => slice()?.endpoints?.length === 1, 1_000, 'the slice follows');
  });
});

describe('endpoint slices', () => {
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default', uid: 's' },
    spec: { clusterIP: '10.96.0.1', selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] },
  } as unknown as Service;
  const backends = (count: number, from = 0) =>
    Array.from({ length: count }, (_u, at) =>
      pod(`p${from + at}`, {}, { ...ready, podIP: `10.0.${Math.floor((from + at) / 250)}.${(from + at) % 250}` }),
    );
  const named = (slices: readonly EndpointSlice[]): EndpointSlice[] =>
    slices.map((slice, at) => ({ ...slice, metadata: { ...slice.metadata, name: `s${at}` } }));

  it('hold at most 100 endpoints, and only the slice of a changed pod is written', () => {
    const first = planSlices(service, backends(230), [], () => undefined);
    expect(first.create.map(({ endpoints }) => endpoints?.length)).toEqual([100, 100, 30]);
    const existing = named(first.create);
    expect(planSlices(service, backends(230), existing, () => undefined)).toEqual({ create: [], update: [], remove: [] });
    const fewer = planSlices(
      service,
      backends(230).filter(({ metadata }) => metadata.name !== 'p150'),
      existing,
      () => undefined,
    );
    expect([fewer.create.length, fewer.update.map(({ metadata }) => metadata.name), fewer.remove]).toEqual([0, ['s1'], []]);
  });

  it('leave one empty slice for a Service without pods', () => {
    const empty = planSlices(service, [], [], () => undefined);
    expect(empty.create.map(({ endpoints, ports }) => [endpoints, ports])).toEqual([[[], []]]);
    expect(planSlices(service, [], named(empty.create), () => undefined)).toEqual({ create: [], update: [], remove: [] });
  });
});
