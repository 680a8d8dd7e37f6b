/** Clients that speak protobuf: what they send is understood, and they are answered in it where they take nothing else. */
import { expect, it } from 'vitest';
import { decodeProtobuf, encodeProtobuf } from '#api';
import { startLab } from './lab/server.ts';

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
