import { expect, it } from 'vitest';
import { kindOf, type Service } from '#api';
import { seededRandom } from '#host';
import { createClusterIps } from '../../../../../src/control-plane/apiserver/allocation/cluster-ips.ts';
import { createNodePorts } from '../../../../../src/control-plane/apiserver/allocation/node-ports.ts';
import { createServiceAllocator } from '../../../../../src/control-plane/apiserver/allocation/service-allocator.ts';
import { createManualClock } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';

const kind = kindOf('v1', 'Service')!;
const serviceOf = (spec: object, name = 'a'): Service => ({ kind: 'Service', apiVersion: 'v1', metadata: { name, namespace: 'x' }, spec });
const LOCAL = { type: 'LoadBalancer', externalTrafficPolicy: 'Local' };
const exposing = (...nodePorts: number[]) => ({ type: 'NodePort', ports: nodePorts.map((nodePort, port) => ({ port, nodePort })) });

/** An allocator with the addresses 10.0.0.1 and 10.0.0.2, and the ports 101 to 103. */
function setUp() {
  const [clock, random] = [createManualClock(), seededRandom('services')];
  const etcd = createMemoryEtcd(clock);
  const ports = createNodePorts(etcd, random, [101, 103]);
  const allocator = createServiceAllocator(
    createClusterIps(etcd, clock, random, () => ['10.0.0.0/30']),
    ports,
  );
  async function write(
    service: Service,
    { old, isStored = true, dryRun = false }: { old?: Service; isStored?: boolean; dryRun?: boolean } = {},
  ) {
    const reservation = await allocator.reserve(kind, service, old, dryRun);
    if (isStored) reservation.keep();
    await reservation.settle();
    return service;
  }
  /** Lists the last byte of each allocated address, then the allocated ports. */
  async function allocated(): Promise<number[]> {
    const dry = await ports.dryRun();
    const used = etcd
      .keys()
      .filter((key) => key.includes('ipaddresses'))
      .map((key) => Number(key.at(-1)));
    for (const port of [101, 102, 103]) if (!(await dry.take(port))) used.push(port);
    return used;
  }
  return { allocator, write, allocated };
}

it.each([
  [{}, 1],
  [{ clusterIP: '10.0.0.2', ports: [{ port: 80 }] }, 1],
  [{ clusterIP: 'None' }, 0],
  [{ type: 'ExternalName' }, 0],
  [exposing(0, 0), 3],
  [exposing(101), 2],
  [{ type: 'NodePort', ports: [{ port: 53 }, { port: 53 }] }, 2],
  [{ type: 'NodePort', ports: [{ port: 53 }, { port: 53, nodePort: 102 }] }, 2],
  [{ type: 'NodePort', externalTrafficPolicy: 'Local' }, 1],
  [{ ...exposing(0, 102), type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }, 2],
  [{ ...exposing(0), ...LOCAL }, 3],
  [{ ...LOCAL, healthCheckNodePort: 103 }, 2],
])('%j holds %i addresses and ports, but only while it is stored', async (spec, count) => {
  const { allocator, write, allocated } = setUp();
  await write(serviceOf(structuredClone(spec)), { isStored: false });
  await write(serviceOf(structuredClone(spec)), { dryRun: true });
  expect(await allocated()).toEqual([]);
  const service = await write(serviceOf(structuredClone(spec)));
  await write(structuredClone(service), { old: service });
  await allocator.release(kindOf('v1', 'Pod')!, service);
  expect(await allocated()).toHaveLength(count);
  await allocator.release(kind, service);
  expect(await allocated()).toEqual([]);
});

it.each([
  [{ clusterIP: '10.0.0.1' }, 'failed to allocate IP 10.0.0.1: provided IP is already allocated'],
  [{ clusterIP: '10.0.1.1' }, 'the provided network does not match the current range'],
  [exposing(102, 101), 'spec.ports[1].nodePort: Invalid value: 101: provided port is already allocated'],
  [exposing(104), 'The range of valid ports is 101-103'],
  [exposing(0, 0, 0), 'failed to allocate a nodePort: range is full'],
  [{ ...LOCAL, healthCheckNodePort: 101 }, 'failed to allocate requested HealthCheck NodePort 101'],
  [{ ...exposing(0, 0), ...LOCAL }, 'failed to allocate a HealthCheck NodePort: range is full'],
])('refuses %j, and keeps nothing for it', async (spec, message) => {
  const { write, allocated } = setUp();
  await write(serviceOf({ ...exposing(101), clusterIP: '10.0.0.1' }, 'other'));
  await expect(write(serviceOf(structuredClone(spec)))).rejects.toThrow(message);
  expect(await allocated()).toEqual([1, 101]);
});

it('fills in the address, and fails when none is left', async () => {
  const { write } = setUp();
  expect((await write(serviceOf({}))).spec).toEqual({ clusterIP: '10.0.0.1', clusterIPs: ['10.0.0.1'] });
  await write(serviceOf({}, 'b'));
  await expect(write(serviceOf({}, 'c'))).rejects.toThrow('failed to allocate a serviceIP: range is full');
});

it('releases what an update no longer uses, but only if it is stored', async () => {
  const { write, allocated } = setUp();
  const old = await write(serviceOf(exposing(101, 102)));
  await write(serviceOf({ clusterIP: '10.0.0.1' }), { isStored: false });
  await write(serviceOf({ ...old.spec, ...exposing(103) }), { old, isStored: false });
  expect(await allocated()).toEqual([1, 101, 102]);
  await write(serviceOf({ type: 'ExternalName' }), { old });
  expect(await allocated()).toEqual([]);
});
