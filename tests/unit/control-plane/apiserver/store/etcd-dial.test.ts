import { expect, it } from 'vitest';
import { NetworkError, seededRandom, type Certificate, type Identity, type Network } from '#host';
import { endpointUrls, reachEtcd, withDialBackOff } from '../../../../../src/control-plane/apiserver/store/etcd-dial.ts';
import { createManualClock } from '../lab/manual-clock.ts';

const identity = { chain: [] } as unknown as Identity;
const plain = { identity: undefined, rootCas: [] };

function reach(endpoints: string[], dial: (host: string, port: number, options: object) => Promise<unknown>) {
  const clock = createManualClock();
  const logs: string[] = [];
  const result = reachEtcd({ dial } as unknown as Network, clock, { endpoints, identity, rootCas: [] }, (line) =>
    logs.push(`${clock.monotonicMs()} ${line}`),
  );
  return { clock, logs, result };
}

it.each([
  [plain, 'http'],
  [{ ...plain, identity }, 'https'],
  [{ ...plain, rootCas: [{} as Certificate] }, 'https'],
])('with %j, an endpoint without a scheme gets %s', (tls, scheme) => {
  expect(endpointUrls({ ...tls, endpoints: ['localhost:1', 'http://etcd:2'] })).toEqual([`${scheme}://127.0.0.1:1`, 'http://etcd:2']);
});

it('needs only one endpoint, uses TLS only for https, and closes the connection', async () => {
  const closed: unknown[] = [];
  const { result } = reach(['https://a:1', 'http://b:2', 'http://c'], async (...args) => ({ close: () => closed.push(args) }));
  expect(await result).toBe(true);
  expect(closed).toEqual([
    ['a', 1, { identity, rootCas: [], timeoutMs: 20_000 }],
    ['b', 2, { timeoutMs: 20_000 }],
  ]);
});

it.each([
  ['a', new Error('unused'), 'transport: Error while dialing: dial tcp: address a: missing port in address'],
  ['a:1', new NetworkError('EPROTO', '', 'server-expects-tls'), 'error reading server preface: EOF'],
  ['a:1', new NetworkError('EPROTO', 'x509: expired'), 'transport: authentication handshake failed: x509: expired'],
])('logs why %s is unreachable: %s', async (endpoint, error, reason) => {
  const { clock, logs } = reach([endpoint], () => Promise.reject(error));
  await clock.advance(0);
  expect(logs).toEqual([
    expect.stringContaining(`{Addr: "${endpoint}", ServerName: "${endpoint}", }. Err: connection error: desc = "${reason}"`),
  ]);
});

it('logs less and less often, and gives up after 20 seconds', async () => {
  const { clock, logs, result } = reach(['a'], async () => undefined);
  await clock.advance(20_000);
  expect(await Promise.race([result, 'waiting'])).toBe(false);
  expect(logs.map((line) => parseInt(line))).toEqual([0, 1_000, 2_600, 5_200, 9_400, 16_000]);
});

it("doesn't hide an error that isn't the network's", async () => {
  await expect(reach(['a:1'], () => Promise.reject(new Error('bug'))).result).rejects.toThrow('bug');
});

it("dials a lost member with gRPC's back-off, and starts over after a success", async () => {
  const clock = createManualClock();
  const dialedMs: number[] = [];
  const logs: string[] = [];
  let isUp = false;
  const dial = async (): Promise<object> => {
    dialedMs.push(clock.monotonicMs());
    if (!isUp) throw new NetworkError('ECONNREFUSED', 'connect: connection refused');
    return {};
  };
  const process = { network: { dial } as unknown as Network, clock, random: seededRandom('back-off') };
  const network = withDialBackOff(process, { ...plain, endpoints: ['a:1'] }, (line) => logs.push(line));
  const tryFor = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 100) {
      await clock.advance(100);
      await Promise.allSettled([network.dial('a', 1)]);
    }
  };
  await clock.advance(1_000);
  await tryFor(600_000);
  expect([dialedMs.length > 11, logs.length]).toEqual([true, dialedMs.length]);
  for (const [at, ms] of dialedMs.slice(1).entries())
    expect(Math.abs((ms - dialedMs[at]!) / Math.min(1_000 * 1.6 ** at, 120_000) - 1)).toBeLessThan(0.27);
  isUp = true;
  await tryFor(150_000);
  isUp = false;
  dialedMs.length = 0;
  await tryFor(1_100);
  expect(dialedMs[1]! - dialedMs[0]!).toBe(1_000);
});
