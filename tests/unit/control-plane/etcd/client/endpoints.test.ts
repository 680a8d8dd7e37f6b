import { describe, expect, it } from 'vitest';
import { Endpoints } from '../../../../../src/control-plane/etcd/client/endpoints.ts';
import { track } from '../fakes.ts';
import { startHost } from '../host-bench.ts';

async function setUp(ports: number[], first = 0) {
  const host = await startHost();
  const urls = ports.map((port) => `http://localhost:${port}`);
  const endpoints = new Endpoints({ ...host.process, endpoints: urls }, first);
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
  it('fails a call 40 s after a frozen server last answered, and keeps an idle connection to a running one', async () => {
    const { etcd, client, settle, simulation } = await startHost();
    const { child } = await etcd();
    const patient = client({ timeoutMs: 60_000 });
    const watch = await settle(patient.watch({ key: 'a' }));
    const watching = track(watch.receive());
    await simulation.run(100_000);
    await settle(patient.put({ key: 'b', value: '1' }));
    child.kill('STOP');
    const writing = track(patient.put({ key: 'b', value: '2' }));
    await simulation.run(39_900);
    expect([watching.outcome, writing.outcome]).toEqual(['pending', 'pending']);
    await simulation.run(200);
    expect([watching.outcome, writing.outcome]).toEqual(Array(2).fill('keepalive ping failed to receive ACK within timeout'));
  });

  it('counts the answer of a server that resumes in time', async () => {
    const { etcd, client, settle, simulation } = await startHost();
    const { child } = await etcd();
    const watching = track((await settle(client().watch({ key: 'a' }))).receive());
    child.kill('STOP');
    await simulation.run(39_000);
    child.kill('CONT');
    await simulation.run(30_000);
    expect(watching.outcome).toBe('pending');
  });
});
