import { describe, expect, it } from 'vitest';
import type { EtcdClient, EtcdClientOptions } from '#etcd/client';
import { etcdError } from '#etcd/errors';
import { RpcError, type RpcCall, type RpcService, type RpcStream } from '#host';
import { track } from '../fakes.ts';
import { startHost } from '../host-bench.ts';

const PUT = { key: 'a', value: '' };
const never = (): Promise<never> => new Promise(() => undefined);

/** A client of the given ports, which tries them in that order. */
async function setUp(ports = [1], options: Partial<EtcdClientOptions> = {}) {
  const host = await startHost();
  const random = Object.assign(host.process.random.fork('test'), { below: () => 0, next: () => 0.5 });
  const client = host.client({ endpoints: ports.map((port) => `http://127.0.0.1:${port}`), random, ...options });
  /** Answers every unary method with `answer`. */
  const answerWith = (port: number, answer: (method: string, call: RpcCall) => unknown, streaming: RpcService['streaming'] = {}) => {
    const get = (_: unknown, method: string) => async (_request: unknown, call: RpcCall) => answer(method, call);
    return host.serve(port, {
      unary: new Proxy<RpcService['unary']>({}, { get, has: () => true, getOwnPropertyDescriptor: () => ({ configurable: true }) }),
      streaming,
    });
  };
  const outcomeOf = (promise: Promise<unknown>) => host.settle(promise.catch((error: unknown) => (error as Error).message));
  return { ...host, client, answerWith, outcomeOf };
}

/** Returns an answer that fails with `error` the first time. */
function failingOnce(error: Error): () => string {
  let count = 0;
  return () => {
    if (count++ === 0) throw error;
    return 'retried';
  };
}

describe('a call', () => {
  it.each([
    ['range', etcdError('leaderChanged'), [1], true],
    ['range', etcdError('timeoutLeaderFail'), [1], false],
    ['range', etcdError('compacted'), [1], false],
    ['put', etcdError('leaderChanged'), [1], false],
    ['put', etcdError('notSupportedForLearner'), [1], false],
    ['put', etcdError('notSupportedForLearner'), [1, 1], true],
  ] as const)('%s that fails with %s on the ports %j is retried: %s', async (method, error, ports, isRetried) => {
    const { client, answerWith, outcomeOf } = await setUp([...ports]);
    await answerWith(1, failingOnce(error));
    expect(await outcomeOf(client[method](PUT))).toBe(isRetried ? 'retried' : error.message);
  });

  it('to the Auth service counts as a write', async () => {
    const { client, answerWith, outcomeOf } = await setUp();
    await answerWith(1, failingOnce(etcdError('noLeader')));
    expect(await outcomeOf(client.auth('UserAdd', {}))).toBe('etcdserver: no leader');
  });

  it.each([
    [10_000, 100, 'etcdserver: no leader'],
    [110, 6, 'context deadline exceeded'],
  ])('with a timeout of %d ms is tried %d times, 25 ms apart', async (timeoutMs, expected, error) => {
    const { client, answerWith, outcomeOf, simulation } = await setUp([1], { timeoutMs });
    let attempts = 0;
    await answerWith(1, () => Promise.reject((attempts++, etcdError('noLeader'))));
    await simulation.run(1_000);
    const startedMs = simulation.nowMs;
    expect([await outcomeOf(client.range(PUT)), attempts]).toEqual([error, expected]);
    expect(simulation.nowMs - startedMs).toBeCloseTo(Math.min(timeoutMs, 99 * 25), 0);
  });

  it('waits for a server that is starting, or fails with the dial error at its deadline', async () => {
    const { client, answerWith, outcomeOf, simulation } = await setUp([1], { timeoutMs: 500 });
    expect(await outcomeOf(client.put(PUT))).toMatch(/^connection error: .*connection refused/);
    await expect(simulation.settle(client.watch(PUT), 600, 'the watch fails')).rejects.toThrow('connection refused');
    const put = client.put(PUT, { timeoutMs: 5_000 });
    await simulation.run(100);
    await answerWith(1, () => 'written');
    expect(await outcomeOf(put)).toBe('written');
  });

  it.each([
    ['gives no answer', never, [2, 2]],
    ['has lost its connection', () => Promise.reject(new RpcError('Unavailable', 'connection reset')), [2, 2]],
    ['refuses it', () => Promise.reject(etcdError('noLeader')), [2, 1]],
  ])('to a server that %s decides whether later calls avoid that server', async (_name, fail, ports) => {
    const { client, answerWith, outcomeOf, simulation } = await setUp([1, 2], { timeoutMs: 1_000 });
    await answerWith(1, (method) => (method === 'KV/Put' ? fail() : 1));
    await answerWith(2, () => 2);
    await outcomeOf(client.range(PUT));
    await simulation.run(1_000);
    const startedMs = simulation.nowMs;
    await outcomeOf(client.put(PUT));
    expect(simulation.nowMs - startedMs).toBeLessThan(1_001);
    expect([await outcomeOf(client.range(PUT)), await outcomeOf(client.range(PUT))]).toEqual(ports);
  });

  it('leaves no timer behind, and its connection ends with the client', async () => {
    const { client, answerWith, outcomeOf, machine, simulation } = await setUp();
    const { connections } = await answerWith(1, () => 1);
    const { timers } = machine.counts();
    await outcomeOf(client.range(PUT));
    expect([machine.counts().timers, connections.size]).toEqual([timers, 1]);
    client.close();
    await simulation.run(10);
    expect(connections.size).toBe(0);
  });
});

describe('a client with a user', () => {
  it.each([
    ['invalidAuthToken', ['t1', 't2', 't2']],
    ['authOldRevision', ['t1', 't2', 't2']],
    ['permissionDenied', ['t1', 't1']],
  ] as const)('after %s, has sent the tokens %j', async (name, expected) => {
    const { client, answerWith, outcomeOf } = await setUp([1], { user: { name: 'alice', password: 'pw' } });
    const [tokens, answer] = [[] as unknown[], failingOnce(etcdError(name))];
    let logins = 0;
    await answerWith(1, (method, { metadata }) => {
      if (method === 'Auth/Authenticate') return { token: `t${++logins}` };
      tokens.push(metadata['token']);
      return answer();
    });
    for (let count = 0; count < 2; count++) await outcomeOf(client.put(PUT));
    expect(tokens).toEqual(expected);
  });

  it.each([
    ['authNotEnabled', ['none', 'none']],
    ['noLeader', ['etcdserver: no leader', 't']],
  ] as const)('whose login fails with %s gets %j', async (name, expected) => {
    const { client, answerWith, outcomeOf } = await setUp([1], { user: { name: 'alice', password: 'pw' } });
    const logIn = failingOnce(etcdError(name));
    await answerWith(1, (method, { metadata }) =>
      method === 'Auth/Authenticate' ? logIn() && { token: 't' } : (metadata['token'] ?? 'none'),
    );
    expect([await outcomeOf(client.put(PUT)), await outcomeOf(client.put(PUT))]).toEqual(expected);
  });
});

describe('a stream', () => {
  const keepAlive = (client: EtcdClient) => client.leaseKeepAliveOnce({ id: 'a1' }, { timeoutMs: 100 });

  it.each<[string, (stream: RpcStream) => Promise<void>, unknown]>([
    ['answers', async (stream) => stream.send(await stream.receive()).then(never), { id: 'a1' }],
    ['closes it', (stream) => stream.receive().then(() => undefined), 'error reading from server: EOF'],
    ['stays silent', never, expect.stringContaining('cancel')],
  ])('for a keepalive ends without a trace if the server %s', async (_name, serve, outcome) => {
    const { client, answerWith, outcomeOf, machine } = await setUp();
    await answerWith(1, never, { 'Lease/LeaseKeepAlive': serve as never });
    const { timers } = machine.counts();
    expect([await outcomeOf(keepAlive(client)), machine.counts().timers]).toEqual([outcome, timers]);
  });

  it('for a snapshot waits for its server, and is canceled when its reader stops', async () => {
    const { client, answerWith, outcomeOf, simulation } = await setUp();
    const chunks = client.snapshot();
    const first = chunks.next();
    await simulation.run(100);
    let reading = track(never());
    const serve = (stream: RpcStream): Promise<void> => ((reading = track(stream.receive())), stream.send('chunk').then(never));
    await answerWith(1, never, { 'Maintenance/Snapshot': serve as never });
    expect(await outcomeOf(first)).toEqual({ done: false, value: 'chunk' });
    await outcomeOf(chunks.return(undefined));
    await simulation.run(10);
    expect(reading.outcome).not.toBe('pending');
  });
});
