/** The actions of probes and lifecycle hooks, against servers on a simulated machine and a fake runtime. */
import { describe, expect, it } from 'vitest';
import type { LifecycleHandler, Probe } from '#api';
import { listenHttp, NetworkError, RpcError, serveRpc, type HttpAnswer, type IncomingRequest } from '#host';
import { CURRENT } from '#releases';
import { runHook, runProbe, type ProbeClientPool } from '../../../../src/node/kubelet/handlers.ts';
import { createNetworkBench, createPodBench, failing } from './pod-bench.ts';
import { containerOf, podOf } from './pod-fixtures.ts';

const POD_IP = '127.0.0.1';
const CONTAINER = containerOf('app', {
  ports: [
    { name: 'admin', containerPort: 81 },
    { name: 'http', containerPort: 80 },
  ],
  env: [{ name: 'WORD', value: 'yes' }],
});
const PASSED = { ok: true, output: '' };
const failed = (output: string) => ({ ok: false, output });
const UNKNOWN_PORT = { ...failed('strconv.Atoi: parsing "nope": invalid syntax'), isUnknown: true };

function runPostStart(context: Parameters<typeof runHook>[0], postStart: LifecycleHandler) {
  const hook = { name: 'postStart', sinceMs: context.process.clock.monotonicMs() } as const;
  return runHook(context, hook, podOf(), { ...CONTAINER, lifecycle: { postStart } }, 'app-0', POD_IP, 5);
}

/** Serves HTTP on ports 80 and 8080. `/STATUS?to=LOCATION&after=MS` chooses the response, and `/loop` redirects to itself. */
async function withServers() {
  const bench = await createNetworkBench();
  const { process, settle, context, events } = bench;
  const requests: IncomingRequest[] = [];
  const answer = async (request: IncomingRequest): Promise<HttpAnswer> => {
    requests.push(request);
    const { pathname, searchParams } = new URL(request.path, 'http://pod');
    await process.clock.sleep(Number(searchParams.get('after')));
    if (pathname === '/loop') return { status: 302, headers: [['location', '/loop']] };
    const location = searchParams.get('to');
    return { status: Number(pathname.slice(1)) || 200, headers: location ? [['location', location]] : [] };
  };
  for (const port of [80, 8080]) await settle(listenHttp(process.network, port, {}, answer, (error) => events.push(String(error))));
  const pool: ProbeClientPool = new Map();
  const probe = (given: object) => settle(runProbe(context, given as Probe, CONTAINER, 'app-0', POD_IP, pool));
  const hook = (given: object) => settle(runPostStart(context, given as LifecycleHandler));
  const openConnections = async (): Promise<number> => {
    await bench.simulation.run(100);
    return bench.machine.connections().length;
  };
  return { ...bench, requests, probe, hook, openConnections };
}

describe('an HTTP probe', () => {
  const WARNED = { ...PASSED, warning: expect.stringContaining('Probe terminated redirects') };
  const timedOut = (path: string) =>
    failed(`Get "http://127.0.0.1:80${path}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`);

  it.each<[object, object]>([
    [{ port: 'http' }, PASSED],
    [{ port: 'nope' }, UNKNOWN_PORT],
    [{ path: '/299' }, PASSED],
    [{ path: '400' }, failed('HTTP probe failed with statuscode: 400')],
    [{ path: '/300?to=/500' }, WARNED],
    [{ path: '/302' }, WARNED],
    [{ path: '/302?to=http://elsewhere.test/' }, WARNED],
    [{ path: '/302?to=/500' }, failed('HTTP probe failed with statuscode: 500')],
    [{ path: '/307?to=http://127.0.0.1/200', port: 8080 }, PASSED],
    [{ path: '/302?to=https://127.0.0.1/x' }, failed('Get "https://127.0.0.1:443/x": dial tcp 127.0.0.1:443: connect: connection refused')],
    [{ host: '10.0.0.20', port: 81 }, failed('Get "http://10.0.0.20:81/": dial tcp 10.0.0.20:81: connect: connection refused')],
    [{ path: '/200?after=900' }, PASSED],
    [{ path: '/200?after=1100' }, timedOut('/200?after=1100')],
    [{ path: '/302?after=400&to=/200?after=400' }, PASSED],
    [{ path: '/302?after=600&to=/200?after=600' }, timedOut('/200?after=600')],
  ])('with %j gives %j', async (httpGet, expected) => {
    const { probe } = await withServers();
    expect(await probe({ httpGet: { port: 80, ...httpGet } })).toEqual(expected);
  });

  it('gives up after 10 redirects', async () => {
    const { probe, requests } = await withServers();
    expect(await probe({ httpGet: { port: 80, path: '/loop' } })).toEqual(failed('Get "/loop": stopped after 10 redirects'));
    expect(requests).toHaveLength(10);
  });

  it.each([
    [[], { 'user-agent': `kube-probe/${CURRENT}`, accept: '*/*' }],
    [[{ name: 'Accept', value: 'text/plain' }], { 'user-agent': `kube-probe/${CURRENT}`, accept: 'text/plain' }],
    [['User-Agent', 'Accept', 'X-Empty'].map((name) => ({ name, value: '' })), { 'x-empty': '' }],
  ])('with the headers %j sends %j', async (httpHeaders, expected) => {
    const { probe, requests } = await withServers();
    await probe({ httpGet: { port: 80, httpHeaders } });
    expect(requests[0]!.headers.toSorted()).toEqual(Object.entries({ host: '127.0.0.1:80', connection: 'close', ...expected }).sort());
  });

  it("reuses its connection, and closes a redirect's", async () => {
    const { probe, openConnections } = await withServers();
    await probe({ httpGet: { port: 80 } });
    const kept = await openConnections();
    await probe({ httpGet: { port: 80, path: '/302?to=http://127.0.0.1:8080/' } });
    expect(kept).toBeGreaterThan(0);
    expect(await openConnections()).toBe(kept);
  });

  it.each([
    ['HTTPS', true],
    ['HTTP', undefined],
  ])('over %s dials with insecureSkipVerify: %s', async (scheme, expected) => {
    const { context, process } = createPodBench();
    const seen: unknown[] = [];
    const dial = (_host: string, _port: number, options: { insecureSkipVerify?: boolean }) => {
      seen.push(options.insecureSkipVerify);
      return Promise.reject(new NetworkError('ECONNREFUSED', 'refused'));
    };
    Object.assign(process, { network: { dial } });
    await runProbe(context, { httpGet: { port: 80, scheme } } as Probe, CONTAINER, 'app-0', POD_IP, new Map());
    expect(seen).toEqual([expected]);
  });
});

describe('a TCP probe', () => {
  it.each([
    [{ port: 'http' }, PASSED],
    [{ port: 'nope' }, UNKNOWN_PORT],
    [{ port: 81 }, failed('dial tcp 127.0.0.1:81: connect: connection refused')],
    [{ port: 81, host: '10.0.0.20' }, failed('dial tcp 10.0.0.20:81: connect: connection refused')],
  ])('with %j gives %j, and leaves no connection open', async (tcpSocket, expected) => {
    const { probe, openConnections } = await withServers();
    expect([await probe({ tcpSocket }), await openConnections()]).toEqual([expected, 0]);
  });

  it.each([
    [new NetworkError('ETIMEDOUT', 'timed out'), 'dial tcp 127.0.0.1:80: i/o timeout'],
    [new NetworkError('EHOSTUNREACH', 'no such host', 'unknown-host'), 'no such host'],
    [new NetworkError('EHOSTUNREACH', 'no route to host'), 'dial tcp 127.0.0.1:80: no route to host'],
    [new Error('something else'), 'something else'],
  ])('reports %s', async (error, output) => {
    const { context, process } = createPodBench();
    const options: object[] = [];
    Object.assign(process, {
      network: { dial: (_host: string, _port: number, given: object) => (options.push(given), Promise.reject(error)) },
    });
    const result = await runProbe(context, { tcpSocket: { port: 80 }, timeoutSeconds: 3 }, CONTAINER, 'app-0', POD_IP, new Map());
    expect([result, options]).toEqual([failed(output), [{ timeoutMs: 3_000 }]]);
  });
});

describe('a gRPC probe', () => {
  it.each([
    [{}, PASSED],
    [{ service: 'NOT_SERVING' }, failed('service unhealthy (responded with "NOT_SERVING")')],
    [{ service: 'NotFound' }, failed('error: health rpc probe failed: rpc error: code = NotFound desc = no')],
    [{ service: 'Unimplemented' }, failed('error: this server does not implement the grpc health protocol (grpc.health.v1.Health): no')],
    [{ service: 'slow' }, failed('timeout: health rpc did not complete within 2s')],
    [{ port: 9001 }, failed('timeout: failed to connect service "127.0.0.1:9001" within 2s: context deadline exceeded')],
  ])('with %j gives %j, and leaves no connection open', async (grpc, expected) => {
    const { probe, process, settle, openConnections } = await withServers();
    const check = async ({ service }: { service: string }) => {
      await process.clock.sleep(service === 'slow' ? 3_000 : 1_000);
      if (service === 'NotFound' || service === 'Unimplemented') throw new RpcError(service, 'no');
      return { status: service || 'SERVING' };
    };
    await settle(
      process.network.listen(9000, {}, (connection) => serveRpc(connection, { unary: { 'grpc.health.v1.Health/Check': check } })),
    );
    expect([await probe({ grpc: { port: 9000, ...grpc }, timeoutSeconds: 2 }), await openConnections()]).toEqual([expected, 0]);
  });

  it("can't connect if the dial never ends", async () => {
    const { context, process, clock } = createPodBench();
    Object.assign(process, { network: { dial: () => new Promise(() => undefined) } });
    const result = runProbe(context, { grpc: { port: 9000 } }, CONTAINER, 'app-0', POD_IP, new Map());
    await clock.advance(1_000);
    expect(await result).toEqual(failed('timeout: failed to connect service "127.0.0.1:9000" within 1s: context deadline exceeded'));
  });
});

describe('an exec probe', () => {
  const run = ({ context } = createPodBench(), command = ['check', '$(WORD)']) =>
    runProbe(context, { exec: { command } }, CONTAINER, 'app-0', POD_IP, new Map());

  it("expands the container's variables, and passes with exit code 0", async () => {
    const bench = createPodBench();
    expect([await run(bench), bench.calls]).toEqual([PASSED, ['exec app-0 check yes']]);
  });

  it('fails with the output of a command that fails', async () => {
    expect(await run(undefined, ['false'])).toEqual(failed('out err'));
  });

  it.each([
    ['DeadlineExceeded', failed('command timed out: "check yes" timed out after 1s')],
    ['NotFound', { ...failed('rpc error: code = NotFound desc = no'), isUnknown: true }],
  ] as const)("reports the runtime's error %s", async (code, expected) => {
    const bench = createPodBench();
    bench.cri.execSync = failing(code, 'no');
    expect(await run(bench)).toEqual(expected);
  });
});

describe('a lifecycle hook', () => {
  const WHERE = 'for Container "app" in Pod "web_shop(u1)" failed - error:';
  const run = (handler: object, { context } = createPodBench()) => runPostStart(context, handler as LifecycleHandler);

  it.each([
    [3, 3_000],
    [60, 5_000],
  ])('that sleeps for %i seconds takes %i ms', async (seconds, tookMs) => {
    const bench = createPodBench();
    const result = run({ sleep: { seconds } }, bench).then((outcome) => [outcome, bench.clock.monotonicMs()]);
    await bench.clock.advance(60_000);
    expect(await result).toEqual([PASSED, tookMs]);
  });

  it.each([
    [{ exec: { command: ['true'] } }, PASSED],
    [
      { exec: { command: ['false', 'x'] } },
      failed(`Exec lifecycle hook ([false x]) ${WHERE} command 'false x' exited with 1: err, message: "out err"`),
    ],
    [{ tcpSocket: { port: 80 } }, failed(expect.stringContaining('Cannot run handler'))],
  ])('%j gives %j', async (handler, expected) => {
    expect(await run(handler)).toEqual(expected);
  });

  it("fails with the runtime's error", async () => {
    const bench = createPodBench();
    bench.cri.execSync = failing('NotFound', 'no');
    const output = `Exec lifecycle hook ([true]) ${WHERE} rpc error: code = NotFound desc = no, message: ""`;
    expect(await run({ exec: { command: ['true'] } }, bench)).toEqual(failed(output));
  });

  it('accepts any HTTP status, but fails without a connection', async () => {
    const { hook, requests, openConnections } = await withServers();
    expect([(await hook({ httpGet: { port: 80, path: '/500?after=4000' } })).ok, await openConnections()]).toEqual([true, 0]);
    expect(requests[0]!.headers).toContainEqual(['user-agent', `kube-lifecycle/${CURRENT}`]);
    expect(await hook({ httpGet: { port: 81, path: '/x' } })).toEqual(
      failed(`HTTP lifecycle hook (/x) ${WHERE} Get "http://127.0.0.1:81/x": dial tcp 127.0.0.1:81: connect: connection refused`),
    );
  });
});

it("passes on an error of an exec action that doesn't come from the runtime", async () => {
  const { context, cri } = createPodBench();
  cri.execSync = () => Promise.reject(new TypeError('a bug'));
  await expect(runProbe(context, { exec: {} }, CONTAINER, 'app-0', POD_IP, new Map())).rejects.toThrow('a bug');
  await expect(runPostStart(context, { exec: {} })).rejects.toThrow('a bug');
});

it('an HTTP probe waits for as long as its timeoutSeconds', async () => {
  const { probe } = await withServers();
  const passesAfter = async (ms: number) => (await probe({ httpGet: { port: 80, path: `/200?after=${ms}` }, timeoutSeconds: 3 })).ok;
  expect([await passesAfter(2_900), await passesAfter(3_100)]).toEqual([true, false]);
});

it('an exec probe gives the runtime its timeoutSeconds', async () => {
  const { context, cri } = createPodBench();
  cri.execSync = async (_id, _command, seconds) => ({ exitCode: 0, stdout: `${seconds}s`, stderr: '' });
  const result = await runProbe(context, { exec: { command: ['true'] }, timeoutSeconds: 5 }, CONTAINER, 'app-0', POD_IP, new Map());
  expect(result.output).toBe('5s');
});
