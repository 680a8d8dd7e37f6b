import { expect, it } from 'vitest';
import { NetworkError } from '#host';
import { callWebhook } from '../../../../../src/control-plane/apiserver/dynamic-admission/webhook-call.ts';
import { type Write, attributesOf } from '../admission/bench.ts';
import { type FakeServer, fakeServer, response } from '../lab/http.ts';
import { patchOf, webhook, webhookServer } from './fixtures.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';

const service = make('Service', 'guard', { spec: { clusterIP: '10.96.0.7', ports: [{ port: 443 }] } });
const operation = { op: 'remove', path: '/spec' };
const beta = { admissionReviewVersions: ['v9', 'v1beta1'] };

async function call(server: FakeServer, hook: object = {}, isMutating = true, write: Write = { object: pod() }) {
  const { core } = await labWithObjects([service], { connect: server.connect });
  return callWebhook(core, webhook('check', hook), attributesOf(write), isMutating);
}

it.each([
  [{}, { address: '10.0.0.5', port: 443, serverName: '10.0.0.5' }, '/check?timeout=10s', 10_000],
  [
    { clientConfig: { url: 'https://10.0.0.5:8443/a?b=c' }, timeoutSeconds: 2 },
    { address: '10.0.0.5', port: 8443, serverName: '10.0.0.5' },
    '/a?b=c&timeout=2s',
    2_000,
  ],
  [
    { clientConfig: { service: { name: 'guard', namespace: 'default', path: '/a' } } },
    { address: '10.96.0.7', port: 443, serverName: 'guard.default.svc' },
    '/a?timeout=10s',
    10_000,
  ],
])('posts to the webhook %j, and closes the connection', async (hook, target, path, timeoutMs) => {
  const server = webhookServer(() => ({}));
  await call(server, hook);
  expect(server).toMatchObject({
    openConnections: 0,
    calls: [{ target: { scheme: 'https', rootCas: [], ...target }, request: { method: 'POST', path }, options: { timeoutMs } }],
  });
});

it.each([
  [{ object: pod() }, { object: pod(), oldObject: null, options: { kind: 'CreateOptions' } }],
  [
    { old: pod(), dryRun: true },
    { object: null, oldObject: pod(), options: { kind: 'DeleteOptions', dryRun: ['All'] } },
  ],
])('sends the objects and options of write %#', async (write, request) => {
  const server = webhookServer(() => ({}));
  await call(server, {}, true, write);
  expect(JSON.parse(server.calls[0]!.request.body as string)).toMatchObject({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    request,
  });
});

it.each([
  [{}, { ...patchOf(operation), warnings: ['careful'] }, { isAllowed: true, warnings: ['careful'], patch: [operation] }],
  [{}, { allowed: undefined, status: { code: 403 } }, { isAllowed: false, status: { code: 403 }, warnings: [], patch: [] }],
  [beta, { ...patchOf(operation), patchType: undefined, uid: undefined }, { isAllowed: true, warnings: [], patch: [operation] }],
  [beta, { patchType: 'JSONPatch' }, { isAllowed: true, warnings: [], patch: [] }],
])('reads a response to the webhook %j: %j', async (hook, decision, answer) => {
  expect(
    await call(
      webhookServer(() => decision),
      hook,
    ),
  ).toEqual(answer);
});

it.each([
  [{}, { response: null }, true, 'received invalid webhook response: webhook response was absent'],
  [{ uid: 'other' }, {}, true, /expected response\.uid="[^"]+", got "other"$/],
  [
    {},
    { kind: 'Status' },
    true,
    'expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got admission.k8s.io/v1, Kind=Status',
  ],
  [{}, { apiVersion: 'admission.k8s.io/v1beta1' }, true, 'got admission.k8s.io/v1beta1, Kind=AdmissionReview'],
  [patchOf(), {}, false, /validating webhook may not return response\.patch$/],
  [{ patchType: 'JSONPatch' }, {}, false, 'validating webhook may not return response.patchType'],
  [{ patch: 'W10=' }, {}, true, 'webhook returned response.patch but not response.patchType'],
  [{ patchType: 'JSONPatch' }, {}, true, 'webhook returned response.patchType but not response.patch'],
  [{ patch: 'W10=', patchType: 'Merge' }, {}, true, 'unsupported patch type "Merge"'],
])('rejects the response %j in the review %j', async (decision, envelope, isMutating, message) => {
  await expect(
    call(
      webhookServer(() => decision, envelope),
      {},
      isMutating,
    ),
  ).rejects.toThrow(message);
});

it.each([
  [response(404), 'the server could not find the requested resource'],
  [response(300, ' oops\n'), 'an error on the server ("oops") has prevented the request from succeeding'],
  [new NetworkError('ETIMEDOUT', 'timed out'), 'Post "https://10.0.0.5/check?timeout=10s": context deadline exceeded'],
  [
    new NetworkError('ECONNREFUSED', 'connect: connection refused'),
    'Post "https://10.0.0.5/check?timeout=10s": dial tcp 10.0.0.5:443: connect: connection refused',
  ],
])('reports failure %#, and closes the connection', async (result, message) => {
  const server = fakeServer(() => (result instanceof Error ? Promise.reject(result) : result));
  await expect(call(server)).rejects.toThrow(`failed to call webhook: ${message}`);
  expect(server.openConnections).toBe(0);
});

it("doesn't resolve host names", async () => {
  await expect(
    call(
      webhookServer(() => ({})),
      { clientConfig: { url: 'https://hook.example/' } },
    ),
  ).rejects.toThrow('dial tcp: lookup hook.example: no such host');
});
