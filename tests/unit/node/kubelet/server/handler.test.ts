/** The routes of the kubelet's API. */
import { describe, expect, it } from 'vitest';
import { RpcError } from '#host';
import { kubeletHandler } from '../../../../../src/node/kubelet/server/handler.ts';
import type { Loose } from '../api-server.ts';
import { createNodeBench, podNamed } from '../node-bench.ts';
import { scriptedStream } from './scripted-stream.ts';

const LOGS = '/containerLogs/default/web/main';
const instance = (id: string, name: string, state: string) => ({
  id,
  state,
  logPath: `/${id}.log`,
  labels: { 'io.kubernetes.container.name': name },
});

async function setUp(settings: object = {}) {
  const bench = await createNodeBench({ settings: { allowsAnonymous: true, authorizationMode: 'AlwaysAllow', ...settings } });
  const runtime = {
    sandboxes: [
      { id: 'dead', state: 'SANDBOX_NOTREADY' },
      { id: 'box', state: 'SANDBOX_READY' },
    ],
    containers: [
      instance('init', 'init', 'CONTAINER_EXITED'),
      instance('now', 'main', 'CONTAINER_RUNNING'),
      instance('last', 'main', 'CONTAINER_EXITED'),
    ],
  };
  bench.cri.pod = async (uid: string) => (uid === 'uid-web' ? runtime : undefined);
  const lastState = { terminated: { containerID: 'containerd://last' } };
  const status = { containerStatuses: [{ name: 'main', containerID: 'containerd://now', state: { running: {} }, lastState }] } as Loose;
  bench.write('/now.log', '2026-01-05T08:59:00Z stdout F one\n2026-01-05T08:59:50Z stdout F two\n');
  bench.write('/last.log', '2026-01-05T08:00:00Z stdout F crash\n');
  const pods = [{ ...podNamed('new'), status }, podNamed('web', { initContainers: [{ name: 'init' }] })];
  const handler = kubeletHandler({
    context: bench.context,
    probeMetrics: () => '',
    pods: () => pods,
    status: (uid) => (uid === 'uid-web' ? status : undefined),
  });
  const get = (path: string): Promise<Loose> =>
    bench.settle(handler({ method: 'GET', path, headers: [], peer: {}, signal: { aborted: false } } as Loose));
  return { ...bench, runtime, get };
}

it.each([
  ['/healthz', 200, 'ok'],
  ['/unknown', 404, '404 page not found\n'],
  ['/pods/%', 400, '400 Bad Request'],
  [LOGS, 200, 'one\ntwo\n'],
  [`${LOGS}?previous=true`, 200, 'crash\n'],
  [`${LOGS}?sinceSeconds=30`, 200, 'two\n'],
  [`${LOGS}?sinceTime=2026-01-05T08:59:30Z`, 200, 'two\n'],
  [`${LOGS}?tailLines=1&timestamps=1&limitBytes=22`, 200, '2026-01-05T08:59:50Z t'],
  ['/containerLogs/other/web/main', 404, 'pod "web" does not exist\n'],
  ['/containerLogs/default/web/side', 404, 'container "side" not found in pod "web"\n'],
  ['/containerLogs/default/web/init', 400, 'container "init" in pod "web" is not available\n'],
  ['/containerLogs/default/new/main', 200, 'unable to retrieve container logs for containerd://now'],
  ['/exec/default/gone/main', 404, 'pod does not exist'],
  ['/exec/default/web/init', 500, 'container not found ("init")'],
  ['/attach/default/new/main', 500, 'container main not found in pod new_default'],
  ['/portForward/default/web', 400, 'query parameter "port" is required\n'],
  ['/portForward/default/gone?port=80', 404, 'pod does not exist\n'],
  ['/portForward/default/new?port=80', 404, 'pod does not exist\n'],
])('answers %s with %i', async (path, status, body) => {
  expect(await (await setUp()).get(path)).toMatchObject({ status, body });
});

it("doesn't serve /flagz while its gate is off", async () => {
  expect(await (await setUp({ flagz: undefined })).get('/flagz')).toMatchObject({ status: 404, body: '404 page not found\n' });
});

it.each([
  ['/flagz', 'kubelet flags'],
  ['/configz', '"kubeletconfig"'],
  ['/pods', '"status":{"containerStatuses"'],
  ['/stats/summary', '"podRef"'],
  ['/metrics', 'kubelet_running_pods'],
  ['/metrics/resource', 'scrape_error'],
  ['/metrics/cadvisor', 'machine_cpu_cores'],
])('serves %s', async (path, text) => {
  expect((await (await setUp({ flagz: 'kubelet flags' })).get(path)).body).toContain(text);
});

it('checks access first', async () => {
  expect((await (await setUp({ allowsAnonymous: false })).get('/healthz')).status).toBe(401);
});

it('follows a log until its own container instance exits', async () => {
  const { get, runtime, run, settle } = await setUp();
  const { body } = await get(`${LOGS}?follow=true`);
  expect(await body.next()).toMatchObject({ value: 'one\ntwo\n' });
  const end = body.next();
  expect(await Promise.race([end, run(3_000)])).toBeUndefined();
  runtime.containers = [instance('next', 'main', 'CONTAINER_RUNNING'), instance('now', 'main', 'CONTAINER_EXITED')];
  expect(await settle(end)).toMatchObject({ done: true });
});

describe('a stream', () => {
  const off = { containerId: 'now', command: [], stdin: false, stdout: false, stderr: false, tty: false };

  it.each([
    [
      '/exec/default/web/uid-web/main?command=ls&command=-l&input=1&tty=1',
      { command: ['ls', '-l'], stdin: true, tty: true },
      'error executing command in container',
    ],
    ['/attach/default/web/main?stdout=true&error=1', { stdout: true, stderr: true, attach: true }, 'error attaching to container'],
  ])('for %s goes to the running container', async (path, fields, failure) => {
    const { get, cri } = await setUp();
    const requests: unknown[] = [];
    cri.exec = (request: unknown) => (requests.push(request), Promise.reject(new RpcError('Unknown', 'failed')));
    const [answer, client] = [await get(path), scriptedStream([])];
    await answer.upgrade(client);
    expect([answer.status, requests]).toEqual([101, [{ ...off, ...fields }]]);
    expect(new TextDecoder().decode(client.calls[0])).toContain(`${failure}: failed`);
  });

  it('for a port goes to the ready sandbox', async () => {
    const { get, cri } = await setUp();
    const stream = scriptedStream([]);
    cri.rpc = { stream: async () => stream };
    await (await get('/portForward/default/web?port=80')).upgrade(scriptedStream([]));
    expect(stream.calls).toContainEqual({ podSandboxId: 'box', port: 80 });
  });
});
