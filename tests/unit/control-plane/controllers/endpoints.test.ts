import { expect, test } from 'vitest';
import type { Endpoints } from '#api';
import { endpointsController } from '../../../../src/control-plane/controllers/endpoints.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, retriedAfter, run, timeAt } from './control-loop-bench.ts';
import { backend, webService } from './services/backends.ts';

const ID = 'endpoints default/web';
const subsetsOf = (bench: Bench) => bench.get<Endpoints>(ID)?.subsets;
const address = (index: number) => ({
  ip: `10.244.0.${index}`,
  nodeName: 'a',
  targetRef: { kind: 'Pod', namespace: 'default', name: `web-${index}`, uid: `web-${index}` },
});
const ports = [{ port: 80, protocol: 'TCP' }];
const terminating = backend(1, {}, 'True', { deletionTimestamp: 'now' });

test('lists ready and unready pods separately, in one write', async () => {
  const named = [{ name: 'http', port: 80, protocol: 'TCP', appProtocol: 'h2c' }];
  const pods = [
    backend(2, { hostname: 'second', subdomain: 'other' }),
    backend(1, { hostname: 'first', subdomain: 'web' }),
    backend(3, {}, 'False'),
  ];
  const bench = await run(endpointsController, [webService({ ports: named }), ...pods]);
  await bench.clock.advance(100);
  expect(subsetsOf(bench)).toEqual([
    { addresses: [{ ...address(1), hostname: 'first' }, address(2)], notReadyAddresses: [address(3)], ports: named },
  ]);
  expect(bench.writes).toEqual([`create ${ID}`]);
});

test.each([
  ['omits a terminating pod', {}, terminating, []],
  ['publishes a terminating pod on request', { publishNotReadyAddresses: true }, terminating, [{ addresses: [address(1)], ports }]],
  [
    'publishes an unready pod on request',
    { publishNotReadyAddresses: true },
    backend(1, {}, 'False'),
    [{ addresses: [address(1)], ports }],
  ],
  ['omits a pod without the named port', { clusterIP: 'None', ports: [{ port: 80, targetPort: 'http' }] }, backend(1), []],
  ['lists the pods of a headless Service without ports', { clusterIP: 'None', ports: [] }, backend(1), [{ addresses: [address(1)] }]],
  ['omits the pods of any other Service without ports', { ports: [] }, backend(1), []],
  ['ignores a Service without a selector', { selector: {} }, backend(1), undefined],
])('%s', async (_, spec, pod, expected) => {
  expect(subsetsOf(await run(endpointsController, [webService(spec), pod]))).toEqual(expected);
});

test('follows pods that are added, become unready or lose their label, 20 ms later', async () => {
  const bench = await run(endpointsController, [webService()]);
  const seen: unknown[] = [];
  for (const pod of [backend(1), backend(1, {}, 'False'), backend(1, {}, 'False', { labels: {} })]) {
    await bench.put(pod);
    await bench.clock.advance(20);
    seen.push(subsetsOf(bench));
  }
  expect(seen).toEqual([[{ addresses: [address(1)], ports }], [{ notReadyAddresses: [address(1)], ports }], []]);
  expect(bench.timesOf('update')).toEqual([20, 40, 60]);
});

test('copies a new label of the Service, and drops the outdated trigger time', async () => {
  const bench = await run(endpointsController, [webService()]);
  await bench.put(webService({}, { labels: { team: 'shop' } }));
  const { labels, annotations } = bench.get(ID)!.metadata;
  expect([labels, annotations]).toEqual([{ team: 'shop', 'endpoints.kubernetes.io/managed-by': 'endpoint-controller' }, undefined]);
});

test('deletes its Endpoints with their Service, and forgets the trigger time', async () => {
  const bench = await run(endpointsController, [webService(), objectOf('Endpoints', 'manual')]);
  await bench.remove('services default/web');
  expect(bench.names('endpoints')).toEqual(['manual']);
  await bench.put(webService());
  expect(bench.get(ID)?.metadata.annotations).toEqual({ 'endpoints.kubernetes.io/last-change-trigger-time': timeAt(0) });
});

test.each([
  ['NotFound', DROPPED, []],
  ['Conflict', retriedAfter(20), []],
  ['AlreadyExists', retriedAfter(20), []],
  ['Forbidden', LOGGED, ['Warning FailedToCreateEndpoint web: Failed to create endpoint for service default/web: Forbidden']],
] as const)('a create that fails with %s is %s', async (reason, expected, events) => {
  const bench = new Bench([webService()]);
  expect([await reactionTo(reason, 'create', endpointsController, bench), bench.events]).toEqual([expected, events]);
});

test('records a failed update', async () => {
  const bench = await new Bench([webService(), objectOf('Endpoints', 'web')]).failOnce('update', 'Forbidden').start(endpointsController);
  expect(bench.events).toEqual(['Warning FailedToUpdateEndpoint web: Failed to update endpoint default/web: Forbidden']);
});

test('leaves out a matching pod in another namespace', async () => {
  const bench = await run(endpointsController, [webService(), backend(1), backend(2, {}, 'True', { namespace: 'other' })]);
  expect(subsetsOf(bench)).toEqual([{ addresses: [address(1)], ports }]);
});
