import { describe, expect, it } from 'vitest';
import type { Endpoints, EndpointSlice, Service } from '#api';
import {
  endpointSliceMirroringController as mirroring,
  isMirrored,
  mirroredSlices,
} from '../../../../src/control-plane/controllers/endpointslice-mirroring.ts';
import { Bench, LOGGED, objectOf, reactionTo, retriedAfter, run } from './control-loop-bench.ts';

describe('mirrored Endpoints', () => {
  const endpoints = {
    metadata: { name: 'db', namespace: 'default', uid: 'e', labels: { app: 'db' } },
    subsets: [
      { addresses: [{ ip: '10.0.0.7' }, { ip: 'fd00::7' }], notReadyAddresses: [{ ip: '10.0.0.8' }], ports: [{ port: 5432, name: 'sql' }] },
    ],
  } as unknown as Endpoints;
  const service = (selector?: object): Service => ({ metadata: { name: 'db' }, spec: { selector } }) as Service;
  it('are those of a Service without selector', () => {
    expect(isMirrored(endpoints, service())).toBe(true);
    expect(isMirrored(endpoints, service({ app: 'db' }))).toBe(false);
    expect(isMirrored(endpoints, undefined)).toBe(false);
  });
  it('have a slice for each family of addresses, which changes keep', () => {
    const slices = mirroredSlices(endpoints, []);
    expect(
      slices.map(({ addressType, endpoints: own }) => [
        addressType,
        own.map(({ addresses, conditions }) => [addresses[0], conditions?.ready]),
      ]),
    ).toEqual([
      [
        'IPv4',
        [
          ['10.0.0.7', true],
          ['10.0.0.8', false],
        ],
      ],
      ['IPv6', [['fd00::7', true]]],
    ]);
    const made = slices.map((slice, at) => ({ ...slice, metadata: { ...slice.metadata, name: `db-${at}` } }));
    expect(mirroredSlices(endpoints, made).map(({ metadata }) => metadata.name)).toEqual(['db-0', 'db-1']);
  });
});

describe('the controller', () => {
  const ID = 'endpoints default/db';
  const extras = { hostname: 'db-0', nodeName: 'worker-1', targetRef: { kind: 'Pod', name: 'db-0' } };
  const subset = (ip: string, port: number) => ({ addresses: [{ ip, ...extras }], ports: [{ port, appProtocol: 'sql' }] });
  const annotations = {
    team: 'data',
    'endpoints.kubernetes.io/last-change-trigger-time': 'x',
    'kubectl.kubernetes.io/last-applied-configuration': '{}',
  };
  const objects = [
    objectOf('Service', 'db'),
    objectOf('Endpoints', 'db', { subsets: [subset('10.0.0.7', 5432)] }, { labels: { app: 'db' }, annotations }),
  ];

  it('mirrors addresses, ports, labels and annotations', async () => {
    const bench = await run(mirroring, objects);
    const [{ metadata, endpoints, ports }] = bench.list<EndpointSlice>('endpointslices') as [EndpointSlice];
    expect(bench.writes).toEqual(['create endpointslices default/db-']);
    expect(endpoints).toEqual([{ addresses: ['10.0.0.7'], conditions: { ready: true }, ...extras }]);
    expect(ports).toEqual([{ name: '', port: 5432, protocol: 'TCP', appProtocol: 'sql' }]);
    expect([metadata.labels, metadata.annotations, metadata.ownerReferences?.[0]?.kind]).toEqual([
      {
        app: 'db',
        'kubernetes.io/service-name': 'db',
        'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
      },
      { team: 'data' },
      'Endpoints',
    ]);
  });

  it.each([
    ['a new address', ID, { subsets: [subset('10.0.0.8', 5432)] }, ['update']],
    ['a new port', ID, { subsets: [subset('10.0.0.7', 3306)] }, ['create', 'delete']],
    ['the skip-mirror label', ID, { metadata: { labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } } }, ['delete']],
    ['a leader annotation', ID, { metadata: { annotations: { 'control-plane.alpha.kubernetes.io/leader': '' } } }, ['delete']],
    ['a deletion timestamp', ID, { metadata: { deletionTimestamp: 'now' } }, ['delete']],
    ['a selector', 'services default/db', { spec: { selector: { app: 'db' } } }, ['delete']],
    ['an edit of the slice', 'endpointslices default/db-2', { endpoints: [] }, ['update']],
  ])('reacts to %s', async (_, id, patch, verbs) => {
    const bench = await run(mirroring, objects);
    await bench.patch(id, patch);
    expect(bench.writes.slice(1).map((write) => write.split(' ')[0])).toEqual(verbs);
  });

  it('deletes its own slice with the Endpoints, but not that of another controller', async () => {
    const bench = await run(mirroring, [
      ...objects,
      objectOf('EndpointSlice', 'other', {}, { labels: { 'kubernetes.io/service-name': 'db' } }),
    ]);
    await bench.remove(ID);
    expect(bench.names('endpointslices')).toEqual(['other']);
  });

  it.each([
    ['NotFound', retriedAfter(20)],
    ['Conflict', retriedAfter(20)],
    ['AlreadyExists', retriedAfter(20)],
    ['Forbidden', LOGGED],
  ] as const)('a write that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'create', mirroring, new Bench(objects))).toBe(expected);
  });
});
