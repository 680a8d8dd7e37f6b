/** Real HTTPS clients use a simulated lab through `lab.listen()`. */
// @covers src/lab/api/dispose.ts
// @covers src/lab/bridge/listener.ts
// @covers src/lab/bridge/tls-listener.ts
/* eslint-disable no-restricted-syntax -- a listening lab follows the real clock */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { json, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { CURRENT } from '#releases';
import { createTlsIdentity } from '../../../../src/lab/bridge/tls-listener.ts';
import { createLab, createPreparedClusters, type LabListener } from '../../../../src/lab/library/simulated.ts';

const SPEC = { kubernetesVersion: CURRENT, workers: 0 } as const;
const SECRETS = '/api/v1/namespaces/default/secrets';
const UPGRADE = { connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-key': 'a2V5', 'sec-websocket-version': '13' };

const prepared = createPreparedClusters();
const lab = await createLab(SPEC, { prepared, limitMs: 20_000 });
afterAll(() => lab.close());

async function listen(port?: number): Promise<LabListener> {
  const listener = await lab.listen({ port });
  onTestFinished(() => listener.close().then(() => lab.time.setRate(1)));
  return listener;
}

const field = (kubeconfig: string, name: string): string => new RegExp(` ${name}: (.*)`).exec(kubeconfig)![1]!;
const bearer = (token: string): RequestOptions => ({ headers: { authorization: `Bearer ${token}` } });
const certificateIn = (kubeconfig: string): RequestOptions => ({
  cert: atob(field(kubeconfig, 'client-certificate-data')),
  key: atob(field(kubeconfig, 'client-key-data')),
});

function send({ url, kubeconfig }: LabListener, path: string, options = certificateIn(kubeconfig)): Promise<IncomingMessage> {
  const ca = atob(field(kubeconfig, 'certificate-authority-data'));
  return new Promise((resolve, reject) => {
    request(url + path, { ca, servername: 'localhost', agent: false, ...options }, resolve)
      .on('upgrade', resolve)
      .on('error', reject)
      .end();
  });
}

const statusOf = async (...args: Parameters<typeof send>): Promise<number | undefined> => (await send(...args)).resume().statusCode;

test('every route and upgrade needs valid credentials', async () => {
  const listener = await listen();
  const { certificate: cert, key } = createTlsIdentity({ commonName: 'kubernetes-admin', organizations: ['system:masters'] });
  const strangers: RequestOptions[] = [
    {},
    bearer('wrong'),
    bearer(''),
    bearer(Buffer.from('\u2003').toString('latin1')),
    { auth: 'a:b' },
    { cert, key },
  ];
  for (const path of ['/', '/healthz', '/api/v1/namespaces/default/pods/a/exec', '/lab/kubeconfig', '/lab/tab'])
    for (const [index, stranger] of strangers.entries())
      for (const headers of [{}, { ...UPGRADE, origin: listener.url }])
        expect(await statusOf(listener, path, { ...stranger, headers: { ...stranger.headers, ...headers } }), `${path} ${index}`).toBe(401);
  expect(await statusOf(listener, '/version', { ...certificateIn(listener.kubeconfig), headers: { host: 'lab.example' } })).toBe(403);
});

test('only the administrator controls the lab and downloads kubeconfigs', async () => {
  const listener = await listen();
  const ada = await listener.kubeconfigFor('ada', ['dev']);
  expect(await text(await send(listener, '/lab/kubeconfig?user=ada&groups=dev'))).toBe(ada);
  const statuses = (options: RequestOptions): Promise<unknown> =>
    Promise.all([
      ...['/api', SECRETS, '/lab/kubeconfig'].map((path) => statusOf(listener, path, options)),
      statusOf(listener, '/lab/time.now', { ...options, method: 'POST' }),
    ]);
  const account = (await lab.run('kubectl create token default')).stdout.trim();
  expect(await statuses(bearer(field(listener.kubeconfig, 'token')))).toEqual([200, 200, 200, 200]);
  expect(await statuses(bearer(field(ada, 'token')))).toEqual([200, 403, 403, 403]);
  expect(await statuses(certificateIn(ada))).toEqual([200, 403, 403, 403]);
  expect(await statuses({ ...certificateIn(listener.kubeconfig), ...bearer(account) })).toEqual([200, 403, 401, 401]);
  await expect(listener.kubeconfigFor('')).rejects.toThrow("takes a user's name");
});

test('time follows real time until the last listener closes', async () => {
  const [first, second] = await Promise.all([listen(), listen()]);
  expect(await statusOf(second, '/api', certificateIn(first.kubeconfig))).toBe(401);
  await first.close();
  const startMs = lab.time.now;
  await expect.poll(() => lab.time.now - startMs).toBeGreaterThan(100);
  await second.close();
  const endMs = lab.time.now;
  await sleep(100);
  expect(lab.time.now).toBe(endMs);
});

test("an idle watch doesn't move the clock or reach the time limit, but a command does reach it", async () => {
  const watch = (await lab.fetch(`${SECRETS}?watch=1&fieldSelector=metadata.name=late`)).body!.getReader();
  await listen();
  const event = watch.read();
  const failed = expect(lab.run('sleep 100', { session: 'slow' })).rejects.toThrow('not within 20000 ms');
  await lab.time.setRate(0);
  const pausedMs = lab.time.now;
  await sleep(100);
  expect(lab.time.now).toBe(pausedMs);
  await lab.time.step(21_000);
  await failed;
  await lab.run('kubectl create secret generic late');
  expect(new TextDecoder().decode((await event).value)).toContain('"ADDED"');
  await watch.cancel();
});

test('a kubeconfig still works after a restore', async () => {
  const listener = await listen();
  const { id } = await lab.snapshots.take();
  await lab.run('kubectl create secret generic undone');
  await lab.snapshots.restore(id);
  expect(await json(await send(listener, `${SECRETS}/undone`))).toMatchObject({ reason: 'NotFound' });
});

test('wrong options and a taken port are refused, and closing frees the port', async () => {
  await expect(lab.listen({ host: 'localhost' } as object)).rejects.toThrow('no option "host"');
  await expect(lab.listen({ port: 1.5 })).rejects.toThrow('port: 1.5');
  const first = await listen();
  const port = Number(new URL(first.url).port);
  await expect(listen(port)).rejects.toThrow('EADDRINUSE');
  await first.close();
  expect((await listen(port)).url).toBe(first.url);
});

test('a lab can have the real date, and disposing of it ends its watches and calls', async () => {
  const startMs = Date.now();
  const own = await createLab(SPEC, { prepared, realDate: true });
  const listener = await own.listen();
  expect(own.time.now).toBeGreaterThanOrEqual(startMs);
  const { id } = await own.snapshots.take();
  await own.time.setRate(0);
  await sleep(300);
  const restoredMs = Date.now();
  await own.snapshots.restore(id);
  await expect.poll(() => own.time.now).toBeGreaterThanOrEqual(restoredMs);
  await own.time.setRate(1);
  const outside = once((await send(listener, `${SECRETS}?watch=1`)).resume(), 'error');
  const inside = expect((await own.fetch(`${SECRETS}?watch=1`)).text()).rejects.toThrow('the lab was closed');
  await own[Symbol.asyncDispose]();
  await Promise.all([outside, inside]);
  await expect(own.listen()).rejects.toThrow('the lab was closed');
});
