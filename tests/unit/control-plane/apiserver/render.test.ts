import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startBareLab, startLabWithAccount, type Lab } from './lab/server.ts';
import { forbidden, tooManyRequests } from '#apimachinery';
import { renderError } from '../../../../src/control-plane/apiserver/render.ts';

describe('answers', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLabWithAccount();
  });
  afterAll(() => lab.server.stop());

  it.each([
    ['curl/8.5.0', '', true],
    ['Wget/1.21', '', true],
    ['Mozilla/5.0 (X11)', '', true],
    ['curl/8.5.0', '?pretty=false', false],
    ['kubectl/v1.33.1', '', false],
    ['kubectl/v1.33.1', '?pretty=true', true],
    ['kubectl/v1.33.1', '?pretty=no', false],
  ])('%s%s gets lines: %s', async (agent, query, isPretty) => {
    for (const path of ['/api/v1/namespaces/default', '/api/v1/namespaces', '/apis', '/api/v1/namespaces/none']) {
      const { text, json } = await lab.ask({ path: path + query, headers: { 'user-agent': agent } });
      // What is indented ends with its last brace, as Go writes it.
      expect(text).toBe(isPretty ? JSON.stringify(json, null, 2) : `${JSON.stringify(json)}\n`);
    }
  });
});

const acceptAs = (form: string) => ({ accept: `application/json;as=${form};g=meta.k8s.io;v=v1` });

it.each([
  ['', { kind: 'PartialObjectMetadata' }],
  ['Object', { kind: 'Namespace' }],
])('renders an object as a Table with includeObject=%s', async (include, object) => {
  const { json } = await (
    await startBareLab()
  ).ask({ path: `/api/v1/namespaces/default?includeObject=${include}`, headers: acceptAs('Table') });
  expect(json).toMatchObject({ kind: 'Table', metadata: { resourceVersion: '2' }, rows: [{ object }] });
});

it("doesn't render a Status as a Table", async () => {
  const [lab, path] = [await startBareLab(), '/api/v1/nodes'];
  await lab.ask({ method: 'POST', path, body: { metadata: { name: 'a' } } });
  expect((await lab.ask({ method: 'DELETE', path: `${path}/a`, headers: acceptAs('Table') })).json.kind).toBe('Status');
});

it('renders a list as YAML, and a watch as metadata', async () => {
  const [lab, path] = [await startBareLab(), '/api/v1/namespaces'];
  expect((await lab.ask({ path, headers: { accept: 'application/yaml' } })).text).toContain('\nkind: NamespaceList\n');
  const { events } = await lab.watch({ path: `${path}?watch=1`, headers: acceptAs('PartialObjectMetadata') });
  expect(events).toEqual([
    {
      type: 'ADDED',
      object: { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: expect.objectContaining({ name: 'default' }) },
    },
  ]);
});

it.each([
  [new Error('lost'), 500, []],
  [tooManyRequests('busy', 3), 429, [['retry-after', '3']]],
  [forbidden({ group: '', resource: 'pods' }, 'a', 'no'), 403, [['x-content-type-options', 'nosniff']]],
])('renders %s with its code and headers', (error, status, headers) => {
  expect(renderError(error, { format: 'json', as: '', pretty: false })).toMatchObject({
    status,
    headers: [['content-type', 'application/json'], ...headers],
  });
});
