/** Holds admission to what kube-apiserver 1.33.4 did with the same requests, which is recorded in admission-real.json. */
import { afterEach, beforeAll, expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { patchOf, webhookServer } from '../dynamic-admission/fixtures.ts';
import { settle, startLabWithAccount, type Lab } from '../lab/server.ts';
import real from './admission-real.json' with { type: 'json' };
import { createObserver, definition, guards, objects, requests, type Send } from './admission-requests.ts';

let lab: Lab;
/** What the mutating webhook adds to its response. */
let mutation = {};
const send: Send = ({ contentType = 'application/json', ...request }, name) =>
  lab.ask({ ...request, headers: { 'content-type': contentType }, as: { name, groups: ['system:masters'] } });
const observer = createObserver(send);
const observed: Record<string, object> = {};

beforeAll(async () => {
  const { connect } = webhookServer((type, { request }) => ({ ...observer.decide(type, request), ...(type === 'Mutating' && mutation) }));
  lab = await startLabWithAccount({ connect, config: { release: releaseNamed('1.33') } });
  await send(definition, 'admin');
  await lab.clock.advance(6000);
  for (const request of [...objects, ...guards('https://10.0.0.5')]) expect(await send(request, 'admin')).toMatchObject({ status: 201 });
  await settle();
  for (const [name, request] of Object.entries(requests)) observed[name] = await observer.observe(request);
});
afterEach(() => {
  mutation = {};
});

it.each(Object.keys(requests))('admits as the real server does: %s', (name) => {
  expect(observed[name]).toEqual(real[name as keyof typeof real]);
});

it.each([
  ['/api/v1/namespaces/default/services', { spec: { ports: [{ port: 80 }] } }],
  ['/api/v1/namespaces/default/limitranges', { spec: {} }],
  ['/apis/node.k8s.io/v1/runtimeclasses', { handler: 'a' }],
])('also creates a missing object on PUT to %s', async (path, fields) => {
  const request = { method: 'PUT', path: `${path}/new`, body: { metadata: { name: 'new' }, ...fields } };
  expect(await observer.observe(request)).toMatchObject({ status: 201, Validating: { target: expect.stringMatching(/^CREATE /) } });
});

it.each([
  ['a Scale', requests['update scale']!, '/spec/replicas', 7, { spec: { replicas: 7 } }],
  [
    'the options of exec',
    { method: 'POST', path: '/api/v1/namespaces/default/pods/bound-too/exec?command=ls&container=app' },
    '/container',
    'other',
    { message: 'container other is not valid for pod bound-too' },
  ],
])("acts on a webhook's change to %s", async (_, request, path, value, expected) => {
  mutation = patchOf({ op: 'replace', path, value });
  expect((await send(request, 'jane')).json).toMatchObject(expected);
});
