/** Clients that speak protobuf: what they send is understood, and they are answered in it where they take nothing else. */
import { expect, it } from 'vitest';
import { decodeProtobuf, encodeProtobuf } from '#api';
import { startLab } from './lab/server.ts';
import { bodyFormat, mediaOfError, negotiate } from '../../../../src/control-plane/apiserver/media-types.ts';

const protobuf = 'application/vnd.kubernetes.protobuf';
const definition = {
  kind: 'CustomResourceDefinition',
  apiVersion: 'apiextensions.k8s.io/v1',
  metadata: { name: 'nums.x.io' },
  spec: {
    group: 'x.io',
    names: { plural: 'nums', kind: 'Num' },
    scope: 'Cluster',
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
};

it('protobuf is taken and given', async () => {
  const lab = await startLab();
  const made = await lab.ask({
    method: 'POST',
    path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
    headers: { 'content-type': protobuf, accept: `${protobuf},application/json` },
    body: encodeProtobuf(definition),
  });
  expect(made.json).toMatchObject({ metadata: definition.metadata, spec: definition.spec });
  const answer = await lab.answer({ path: '/api/v1/namespaces', headers: { accept: protobuf } });
  expect(answer.headers).toContainEqual(['content-type', protobuf]);
  const list = decodeProtobuf(answer.body as Uint8Array) as { kind: string; items: { metadata: { name: string } }[] };
  expect(list.kind).toBe('NamespaceList');
  expect(list.items.map(({ metadata }) => metadata.name)).toContain('kube-system');
  expect((await lab.ask({ path: '/api/v1/namespaces?watch=1', headers: { accept: `${protobuf};stream=watch` } })).status).toBe(406);
});

const table = ';as=Table;g=meta.k8s.io;v=v1';
const negotiated = (accept: string, hasProtobuf = true) => negotiate([['accept', accept]], new URLSearchParams(), ['Table'], hasProtobuf);

it.each([
  ['', {}],
  ['text/html, */*', {}],
  [', application/*', {}],
  ['application/json;q=0.5, APPLICATION/YAML', { format: 'yaml' }],
  ['application/yaml;q=x, application/json;q=0.1', {}],
  ['application/json;pretty=1', { pretty: true }],
  [`application/json${table}`, { as: 'Table' }],
  [`application/json${table}beta1, application/yaml`, { format: 'yaml' }],
  [`${protobuf}, application/json`, {}],
  [protobuf, { format: 'protobuf' }],
])('chooses for "%s" %j', (accept, expected) => expect(negotiated(accept)).toEqual({ format: 'json', as: '', pretty: false, ...expected }));

it.each([
  ['text/html', true],
  ['application/json;as=Table;g=other;v=v1', true],
  ['application/json;as=Other;g=meta.k8s.io;v=v1', true],
  [protobuf + table, true],
  [protobuf, false],
])('refuses "%s" (protobuf available: %s)', (accept, hasProtobuf) =>
  expect(() => negotiated(accept, hasProtobuf)).toThrow('406: Not Acceptable'),
);

it('sends an error as JSON unless the client prefers YAML', () => {
  expect(
    ['text/html', 'text/html,application/yaml'].map((accept) => mediaOfError([['accept', accept]], new URLSearchParams()).format),
  ).toEqual(['json', 'yaml']);
});

it("reads a body's format", () => {
  expect([undefined, 'application/json; charset=utf-8', protobuf, 'application/yaml'].map(bodyFormat)).toEqual([
    'json',
    'json',
    'json',
    'yaml',
  ]);
  expect(() => bodyFormat('text/plain')).toThrow('the body of the request was in an unknown format');
});
