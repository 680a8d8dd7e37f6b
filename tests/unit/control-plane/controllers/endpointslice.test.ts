import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '#api';
import { endpointSliceController, planSlices } from '../../../../src/control-plane/controllers/endpointslice.ts';
import { Bench, LOGGED, objectOf, reactionTo, retriedAfter, run, timeAt } from './control-loop-bench.ts';
import { pod, ready } from './fixtures.ts';
import { backend, webService, zoneNode } from './services/backends.ts';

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

  const plan = (count: number, existing: readonly EndpointSlice[], of = service) => {
    const { create, update, remove } = planSlices(of, backends(count), existing, () => undefined);
    const sizes = (slices: readonly EndpointSlice[]) => slices.map(({ metadata, endpoints }) => `${metadata.name}:${endpoints.length}`);
    return [sizes(create), sizes(update), remove];
  };
  const slicesFor = (count: number, metadata: object = {}) =>
    named(planSlices(service, backends(count), [], () => undefined).create).map((slice) => ({
      ...slice,
      metadata: { ...slice.metadata, ...metadata },
    }));

  it.each([
    [99, 102, [[':2'], ['s0:100'], []]],
    [101, 100, [[], [], ['s1']]],
    [101, 0, [[], ['s0:0'], ['s1']]],
    [0, 1, [[], ['s0:1'], []]],
  ])('go from %i to %i pods by creating, updating and deleting %j', (before, after, expected) => {
    expect(plan(after, slicesFor(before))).toEqual(expected);
  });

  it.each([
    ['its own', {}, [[], ['s0:1'], []]],
    ['an earlier Service', { ownerReferences: [{ uid: 'old' }] }, [[':1'], [], ['s0']]],
    ['a terminating one', { deletionTimestamp: 'now' }, [[':1'], [], ['s0']]],
  ])('are reused for a new port only if live and owned: %s', (_, metadata, expected) => {
    expect(plan(1, slicesFor(1, metadata), { ...service, spec: { ...service.spec, ports: [{ port: 81 }] } })).toEqual(expected);
  });

  it('keep one empty slice as the placeholder, and remove its ports', () => {
    const emptied = slicesFor(1).map((slice) => ({ ...slice, endpoints: [] }));
    expect(planSlices(service, [], emptied, () => undefined)).toMatchObject({ create: [], update: [{ ports: [] }], remove: [] });
  });

  it('keep only the first of two empty slices', () => {
    expect(plan(0, named([...slicesFor(0), ...slicesFor(0)]))).toEqual([[], [], ['s1']]);
  });

  it('leave one empty slice for a Service without pods', () => {
    const empty = planSlices(service, [], [], () => undefined);
    expect(empty.create.map(({ endpoints, ports }) => [endpoints, ports])).toEqual([[[], []]]);
    expect(planSlices(service, [], named(empty.create), () => undefined)).toEqual({ create: [], update: [], remove: [] });
  });
});

describe('the controller', () => {
  const SERVICE = 'services default/web';
  const slicesOf = (bench: Bench) => bench.list<EndpointSlice>('endpointslices');
  const endpointsOf = (bench: Bench) => slicesOf(bench).flatMap(({ endpoints }) => endpoints);
  const auto = { annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } };

  it('writes one slice with the ports, labels and pods of a Service', async () => {
    const ports = [{ name: 'http', port: 80, protocol: 'TCP', appProtocol: 'h2c' }];
    const service = webService({ ports }, { labels: { team: 'shop' } });
    const bench = await run(endpointSliceController, [service, zoneNode('a'), backend(1, { hostname: 'first', subdomain: 'web' })]);
    await bench.clock.advance(100);
    const [slice] = slicesOf(bench);
    expect([bench.writes, slice?.ports, slice?.metadata.labels]).toEqual([
      ['create endpointslices default/web-'],
      ports,
      { team: 'shop', 'kubernetes.io/service-name': 'web', 'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io' },
    ]);
    expect(slice?.endpoints).toEqual([
      {
        addresses: ['10.244.0.1'],
        conditions: { ready: true, serving: true, terminating: false },
        hostname: 'first',
        nodeName: 'a',
        zone: 'zone-a',
        targetRef: { kind: 'Pod', namespace: 'default', name: 'web-1', uid: 'web-1' },
      },
    ]);
  });

  it.each([
    ['an unready pod', {}, backend(1, {}, 'False'), { ready: false, serving: false, terminating: false }],
    ['a terminating pod', {}, backend(1, {}, 'True', { deletionTimestamp: 'now' }), { ready: false, serving: true, terminating: true }],
    [
      'a published unready pod',
      { publishNotReadyAddresses: true },
      backend(1, {}, 'False'),
      { ready: true, serving: false, terminating: false },
    ],
  ])('sets the conditions of %s', async (_, spec, object, conditions) => {
    expect(endpointsOf(await run(endpointSliceController, [webService(spec), object]))).toMatchObject([{ conditions }]);
  });

  it("lists every port, and only the pods in the Service's namespace", async () => {
    const ports = [
      { name: 'http', port: 80, targetPort: 8080 },
      { name: 'dns', port: 53, protocol: 'UDP' },
    ];
    const inShop = { namespace: 'shop' };
    const bench = await run(endpointSliceController, [webService({ ports }, inShop), backend(1), backend(2, {}, 'True', inShop)]);
    expect(slicesOf(bench)).toMatchObject([
      {
        metadata: inShop,
        ports: [
          { name: 'http', port: 8080, protocol: 'TCP' },
          { name: 'dns', port: 53, protocol: 'UDP' },
        ],
        endpoints: [{ addresses: ['10.244.0.2'], targetRef: inShop }],
      },
    ]);
  });

  it('omits the hostname of a pod in another subdomain', async () => {
    const bench = await run(endpointSliceController, [webService(), backend(1, { hostname: 'first', subdomain: 'other' })]);
    expect(endpointsOf(bench).map(({ hostname }) => hostname)).toEqual([undefined]);
  });

  it('gives pods with different target ports their own slices, and deletes one that becomes empty', async () => {
    const listening = (containerPort: number) => ({ containers: [{ name: 'c', ports: [{ name: 'http', containerPort }] }] });
    const service = webService({ ports: [{ port: 80, targetPort: 'http' }] });
    const bench = await run(endpointSliceController, [service, backend(1, listening(81)), backend(2, listening(82))]);
    expect(slicesOf(bench).map(({ ports }) => ports?.[0]?.port)).toEqual([81, 82]);
    await bench.remove('pods default/web-1');
    await bench.clock.advance(20);
    expect(slicesOf(bench).map(({ ports }) => ports?.[0]?.port)).toEqual([82]);
  });

  it('follows pods that are added, become unready or lose their label, 20 ms later', async () => {
    const bench = await run(endpointSliceController, [webService()]);
    const seen: unknown[] = [];
    for (const object of [backend(1), backend(1, {}, 'False'), backend(1, {}, 'False', { labels: {} })]) {
      await bench.put(object);
      await bench.clock.advance(20);
      seen.push(endpointsOf(bench).map(({ conditions }) => conditions?.ready));
    }
    expect([seen, bench.timesOf('update')]).toEqual([
      [[true], [false], []],
      [20, 40, 60],
    ]);
  });

  it('recreates a deleted slice, and leaves the slices of other controllers alone', async () => {
    const other = objectOf('EndpointSlice', 'other', {}, { labels: { 'kubernetes.io/service-name': 'web' } });
    const bench = await run(endpointSliceController, [webService(), other]);
    await bench.remove('endpointslices default/web-2');
    expect(bench.writes).toEqual(['create endpointslices default/web-', 'create endpointslices default/web-']);
  });

  it.each([
    ['has no selector', webService({ selector: {} })],
    ['is being deleted', webService({}, { deletionTimestamp: 'now' })],
  ])('ignores a Service that %s', async (_, service) => {
    expect((await run(endpointSliceController, [service, backend(1)])).writes).toEqual([]);
  });

  it('forgets the trigger time and the last Event of a deleted Service', async () => {
    const bench = await run(endpointSliceController, [webService({}, auto)]);
    await bench.remove(SERVICE);
    await bench.remove('endpointslices default/web-1');
    await bench.put(webService({}, auto));
    expect(slicesOf(bench)[0]?.metadata.annotations).toEqual({ 'endpoints.kubernetes.io/last-change-trigger-time': timeAt(0) });
    expect([bench.events.length, bench.logs.error]).toEqual([2, []]);
  });

  it.each([
    ['PreferClose', [zoneNode('a')], { forZones: [{ name: 'zone-a' }] }],
    ['PreferSameNode', [zoneNode('a')], { forZones: [{ name: 'zone-a' }], forNodes: [{ name: 'a' }] }],
    ['PreferSameNode', [objectOf('Node', 'a')], { forNodes: [{ name: 'a' }] }],
  ])('hints at the ready endpoints for %s (%#)', async (trafficDistribution, nodes, hints) => {
    const bench = await run(endpointSliceController, [webService({ trafficDistribution }), ...nodes, backend(1), backend(2, {}, 'False')]);
    expect([endpointsOf(bench).map((endpoint) => endpoint.hints), bench.events]).toEqual([[hints, undefined], []]);
  });

  it('records one Event each time topology aware hints are disabled or enabled', async () => {
    const unready = zoneNode('b', '2', 'False');
    const bench = await run(endpointSliceController, [
      webService({}, auto),
      zoneNode('a'),
      unready,
      backend(1),
      backend(2, { nodeName: 'b' }),
    ]);
    await bench.clock.advance(20);
    await bench.put(zoneNode('b'));
    expect(endpointsOf(bench).map(({ hints }) => hints?.forZones?.[0]?.name)).toEqual(['zone-a', 'zone-b']);
    await bench.put(webService());
    await bench.put(webService({}, auto));
    const enabled = 'Normal TopologyAwareHintsEnabled web: Topology Aware Hints has been enabled, addressType: IPv4';
    expect(bench.events).toEqual([
      'Warning TopologyAwareHintsDisabled web: Nodes only ready in one zone, addressType: IPv4',
      enabled,
      enabled,
    ]);
  });

  it.each([
    ['NotFound', retriedAfter(20), []],
    ['Conflict', retriedAfter(20), []],
    ['AlreadyExists', retriedAfter(20), []],
    ['Forbidden', LOGGED, ['Warning FailedToUpdateEndpointSlices web: Error updating Endpoint Slices for Service default/web: Forbidden']],
  ] as const)('a write that fails with %s is %s', async (reason, expected, events) => {
    const bench = new Bench([webService()]);
    expect([await reactionTo(reason, 'create', endpointSliceController, bench), bench.events]).toEqual([expected, events]);
  });
});
