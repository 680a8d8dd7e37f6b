import { describe, expect, it } from 'vitest';
import { etcdError } from '#etcd/errors';
import { Endpoints } from '../../../../../src/control-plane/etcd/client/endpoints.ts';
import { startHost } from '../host-bench.ts';

async function setUp(ports: number[], first = 0) {
  const host = await startHost();
  const urls = ports.map((port) => `http://localhost:${port}`);
  const endpoints = new Endpoints({ ...host.process, endpoints: urls, keepAliveMs: 1_000, keepAliveTimeoutMs: 100 }, first);
  return { ...host, endpoints, pick: () => host.settle(Promise.resolve(endpoints.pick())) };
}

describe('the endpoints', () => {
  it.each([
    [[], 'no available endpoints'],
    [['localhost'], 'is no URL with a port'],
  ])('%j are refused', async (endpoints, message) => {
    const { process } = await startHost();
    expect(() => new Endpoints({ ...process, endpoints }, 0)).toThrow(message);
  });

  it('take turns, and include a server that comes up later', async () => {
    const { serve, pick, simulation } = await setUp([1, 2, 3], 2);
    const portOf = async () => (await pick()).url.at(-1);
    for (const port of [2, 3]) await serve(port, { unary: {} });
    await pick();
    await simulation.run(10);
    expect([await portOf(), await portOf(), await portOf()]).toEqual(['3', '2', '3']);
    await serve(1, { unary: {} });
    await simulation.run(100);
    await pick();
    await simulation.run(10);
    expect([await portOf(), await portOf(), await portOf()]).toEqual(['3', '1', '2']);
  });

  it('back off from 50 ms to a second, until a call succeeds', async () => {
    const { endpoints, serve, pick, simulation } = await setUp([1]);
    await simulation.run(1_000);
    const backoffsMs: number[] = [];
    for (let count = 0; count < 6; count++) {
      await expect(pick()).rejects.toMatchObject({ name: 'NotSentError', code: 'Unavailable' });
      backoffsMs.push(Math.round(endpoints.remainingBackoffMs));
    }
    await serve(1, { unary: {} });
    const endpoint = await pick();
    endpoint.succeeded();
    backoffsMs.push(endpoints.remainingBackoffMs);
    endpoint.failed();
    expect([...backoffsMs, Math.round(endpoints.remainingBackoffMs)]).toEqual([50, 100, 200, 400, 800, 1_000, 0, 50]);
  });

  it('try the server whose backoff ends first if all are in backoff', async () => {
    const { serve, pick, simulation } = await setUp([1, 2]);
    for (const port of [1, 2]) await serve(port, { unary: {} });
    await pick();
    await simulation.run(10);
    const [one, two] = [await pick(), await pick()];
    for (const endpoint of [one, one, two]) endpoint.failed();
    expect((await pick()).url).toBe(two.url);
  });
});

describe('the keepalive', () => {
  it('pings while any call is in flight', async () => {
    const { serve, pick, simulation, endpoints } = await setUp([1]);
    let pings = 0;
    await serve(1, { unary: { 'Maintenance/Status': async () => ++pings } });
    const endpoint = await pick();
    const [first, second] = [endpoint.beginCall(), endpoint.beginCall()];
    const counts: number[] = [];
    for (const act of [first, first, second, () => endpoint.beginCall(), () => endpoints.close()]) {
      act();
      await simulation.run(1_010);
      counts.push(pings);
    }
    expect(counts).toEqual([1, 2, 2, 3, 3]);
  });

  it.each([
    ['is ignored', () => new Promise(() => undefined), false],
    ['fails with Unavailable', () => Promise.reject(etcdError('stopped')), false],
    ['is refused', () => Promise.reject(etcdError('permissionDenied')), true],
  ])('closes the connection only for a dead server, when a ping %s', async (_name, answer, isAlive) => {
    const { serve, pick, simulation } = await setUp([1]);
    await serve(1, { unary: { 'Maintenance/Status': answer } });
    const endpoint = await pick();
    endpoint.beginCall();
    await simulation.run(1_200);
    expect([endpoint.isConnected, endpoint.backoffEndsMs === 0]).toEqual([isAlive, isAlive]);
  });
});
