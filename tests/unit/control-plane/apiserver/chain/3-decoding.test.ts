/** What strict decoding says, in the words and the order of the real server. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Kind } from '#api';
import { decodeBody } from '../../../../../src/control-plane/apiserver/chain/3-decoding.ts';
import type { Exchange } from '../../../../../src/control-plane/apiserver/core.ts';
import { startLab, type Lab, type ApiResponse } from '../lab/server.ts';
import { kindNamed, labWithObjects } from '../lab/objects.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const container = '"name":"a","image":"a","unknownNested":1,"imagePullPolicy":"Always","imagePullPolicy":"Never"';
const body = `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d"},"spec":{"unknown1":"a","unknownDupe":1,"unknownDupe":2,
  "paused":true,"paused":false,"selector":{"matchLabels":{"a":"b"}},
  "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{${container}}]}}}}`;
const patch = `{"spec":{"unknown1":"a","unknownDupe":1,"unknownDupe":2,"paused":true,"paused":false,"template":{"spec":{"containers":[{${container}}]}}}}`;
const yaml = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: yy
spec:
  unknown1: a
  paused: true
  paused: false
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec:
      containers:
      - name: a
        image: a
        unknownNested: 1
        image: b
`;
const inOrder = [
  'unknown field "spec.unknown1"',
  'unknown field "spec.unknownDupe"',
  'duplicate field "spec.paused"',
  'unknown field "spec.template.spec.containers[0].unknownNested"',
  'duplicate field "spec.template.spec.containers[0].imagePullPolicy"',
];
const ofPatch = [
  'duplicate field "spec.unknownDupe"',
  'duplicate field "spec.paused"',
  'duplicate field "spec.template.spec.containers[0].imagePullPolicy"',
  'unknown field "spec.template.spec.containers[0].unknownNested"',
  'unknown field "spec.unknown1"',
  'unknown field "spec.unknownDupe"',
];
const ofYaml = ['line 8: key "paused" already set in map', 'line 17: key "image" already set in map'];
const yamlUnknown = ['unknown field "spec.template.spec.containers[0].unknownNested"', 'unknown field "spec.unknown1"'];
const operations =
  '[{"op":"add","path":"/spec/unknown1","value":1,"foo":"bar"},{"op":"add","path":"/spec/x","path":"/spec/unknown3","value":1}]';
const ofOperations = [
  'json patch unknown field "[0].foo"',
  'json patch duplicate field "[1].path"',
  'unknown field "spec.unknown1"',
  'unknown field "spec.unknown3"',
];

describe('strict decoding', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLab();
    expect((await lab.ask({ method: 'POST', path: `${deployments}?fieldValidation=Ignore`, body })).status).toBe(201);
  });
  afterAll(() => lab.server.stop());

  it.each([
    ['JSON', 'POST', 'application/json', body.replace('"d"', '"e"'), 400, inOrder.join(', '), inOrder],
    [
      'YAML',
      'POST',
      'application/yaml',
      yaml,
      400,
      [`yaml: unmarshal errors:\n  ${ofYaml.join('\n  ')}`, ...yamlUnknown].join(', '),
      [...ofYaml, ...yamlUnknown],
    ],
    ['a merge patch', 'PATCH', 'application/merge-patch+json', patch, 422, ofPatch.join(', '), ofPatch],
    ['a strategic patch', 'PATCH', 'application/strategic-merge-patch+json', patch, 422, ofPatch.join(', '), ofPatch],
    ['a JSON patch', 'PATCH', 'application/json-patch+json', operations, 422, ofOperations.join(', '), ofOperations],
  ])('of %s', async (_, method, type, text, status, strict, warnings) => {
    const path = method === 'POST' ? deployments : `${deployments}/d`;
    const ask = (validation: string): Promise<ApiResponse> =>
      lab.ask({ method, path: `${path}?dryRun=All&fieldValidation=${validation}`, headers: { 'content-type': type }, body: text });
    const refused = await ask('Strict');
    expect(refused.status).toBe(status);
    expect(refused.json.message).toMatch(/strict decoding error: /);
    expect(refused.json.message.split('strict decoding error: ')[1]).toBe(strict);
    const warned = await ask('Warn');
    expect(warned.status).toBeLessThan(300);
    const told = warned.headers
      .filter(([name]) => name === 'warning')
      .map(([, value]) => JSON.parse(value.slice('299 - '.length)) as string);
    expect(told).toEqual(warnings);
    const ignored = await ask('Ignore');
    expect([ignored.status < 300, ignored.header('warning')]).toEqual([true, undefined]);
  });

  it('takes the last of keys that come twice in YAML, and refuses them in what is applied', async () => {
    const headers = { 'content-type': 'application/yaml' };
    const made = await lab.ask({ method: 'POST', path: `${deployments}?dryRun=All`, headers, body: yaml });
    expect(made.json.spec.template.spec.containers[0].image).toBe('b');
    const path = `${deployments}/yy?dryRun=All&fieldManager=m&fieldValidation=Strict`;
    const body = yaml.replace('unknown1: a', 'replicas: 1').replace('unknownNested: 1', 'tty: true');
    const applied = await lab.ask({ method: 'PATCH', path, headers: { 'content-type': 'application/apply-patch+yaml' }, body });
    expect(applied.json.message).toBe(
      `error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:\n  ${ofYaml.join('\n  ')}`,
    );
  });

  it.each([
    ['strategic-merge-patch', 'unexpected end of JSON input'],
    ['merge-patch', 'error decoding patch: unexpected end of JSON input'],
  ])('says of a %s that is no JSON: %s', async (type, message) => {
    const headers = { 'content-type': `application/${type}+json` };
    expect((await lab.ask({ method: 'PATCH', path: `${deployments}/d`, headers, body: '{"data":' })).json.message).toBe(message);
  });
});

describe('a body', () => {
  const path = '/api/v1/namespaces/default/configmaps';

  it.each([
    ['', '(<empty>)'],
    ['x'.repeat(30), `(${'x'.repeat(30)})`],
    ['x'.repeat(31), `(${'x'.repeat(30)} ...)`],
    [
      '{"apiVersion":"v1","kind":"Secret"}',
      'Secret in version "v1" cannot be handled as a ConfigMap: converting (v1.Secret) to (core.ConfigMap): unknown conversion',
    ],
    [
      '{"apiVersion":"apps/v2","kind":"ConfigMap"}',
      'ConfigMap in version "v2" cannot be handled as a ConfigMap: no kind "ConfigMap" is registered for version "apps/v2"',
    ],
  ])('is refused with the reason: %s', async (body, message) => {
    const { json } = await (await labWithObjects()).ask({ method: 'POST', path, body });
    expect(json).toMatchObject({ code: 400, message: expect.stringContaining(message) });
  });

  it.each([{ apiVersion: '', kind: 'ConfigMap' }, { apiVersion: 'v1', kind: '' }, { apiVersion: 'v1' }, { kind: 'ConfigMap' }])(
    'is accepted with the incomplete type %j',
    async (type) => {
      const { json } = await (await labWithObjects()).ask({ method: 'POST', path, body: { ...type, metadata: { name: 'a' } } });
      expect(json).toMatchObject({ apiVersion: 'v1', kind: 'ConfigMap' });
    },
  );

  it.each([
    [{ apiVersion: 'v1' }, `Object 'Kind' is missing in '{"apiVersion":"v1"}'`],
    [{ apiVersion: 'v2', kind: 'ConfigMap' }, 'the API version in the data (v2) does not match the expected API version (v1)'],
    [
      { apiVersion: 'v1', kind: 'Other', metadata: { name: 'a' } },
      'ConfigMap "a" is invalid: kind: Invalid value: "Other": must be ConfigMap',
    ],
  ])('of a custom resource is refused with the type %j', async (body, message) => {
    const exchange = { headers: [], readBody: async () => JSON.stringify(body) } as unknown as Exchange;
    await expect(decodeBody(exchange, { ...kindNamed('ConfigMap'), ownSchema: {} } as Kind, 'Warn')).rejects.toThrow(message);
  });
});
