// @covers src/kubernetes/api/schema/unstructured.ts
import { expect, it } from 'vitest';
import { failureOf, patch, post, warningsOf } from '../lab/requests.ts';
import { startBareLab, type Lab } from '../lab/server.ts';
import { configMap, maps, pod, pods } from './fixtures.ts';

const [JSON_PATCH, MERGE, STRATEGIC, APPLY] = ['json-patch+json', 'merge-patch+json', 'strategic-merge-patch+json', 'apply-patch+yaml'];
const HEAD = 'apiVersion: v1\nkind: ConfigMap\n';

async function setUp(): Promise<Lab> {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a'));
  return lab;
}

it.each([
  [MERGE, ['b']],
  [STRATEGIC, ['a', 'b']],
])('%s leaves the finalizers %j', async (type, expected) => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a', {}, { finalizers: ['x.io/a'] }));
  const { json } = await patch(lab, `${maps}/a`, { metadata: { finalizers: ['x.io/b'] } }, type);
  expect(json.metadata.finalizers.sort()).toEqual(expected.map((name) => `x.io/${name}`));
});

it.each<[string, unknown, RegExp]>([
  ['json', {}, /^415 /],
  [MERGE, '{', /^400 error decoding patch: /],
  [MERGE, [], /^400 error decoding patch: json: cannot unmarshal array into Go value/],
  [STRATEGIC, '"a"', /^400 json: cannot unmarshal string into Go value/],
  [STRATEGIC, { $patch: 'other' }, /^400 unknown patch type/],
  [MERGE, { metadata: { name: 'b' } }, /^400 the name of the object \(b\) does not match the name on the URL \(a\)$/],
  [MERGE, { metadata: { namespace: 'b' } }, /^400 the namespace of the object \(b\) does not match/],
  [
    MERGE,
    { data: { a: 1 } },
    /^422 .*Invalid value: "\{\\"apiVersion\\":\\"v1\\",\\"data\\":\{\\"a\\":1\},.*\{\\"name\\".*: json: cannot unmarshal number/,
  ],
  [
    JSON_PATCH,
    [{ op: 'add', path: '/metadata/labels', value: 1 }],
    /^422 .*\\"metadata\\":\{\\"creationTimestamp.*: json: cannot unmarshal number/,
  ],
  [STRATEGIC, { data: { a: 1 } }, /^422 .*Invalid value: "map\[data:map\[a:1\]\]": (?!json:)/],
  [APPLY, '[]', /^400 error decoding YAML: .*cannot unmarshal array/],
  [APPLY, 'true', /^400 error decoding YAML: .*cannot unmarshal bool into/],
  [APPLY, 'a: [', /^400 .*error converting YAML to JSON/],
  [APPLY, 'apiVersion: v1\nkind: Secret\nmetadata: {}', /^400 invalid object type: \/v1, Kind=Secret$/],
  [APPLY, 'apiVersion: apps/v1\nkind: ConfigMap\nmetadata: {}', /^400 invalid object type: apps\/v1, Kind=ConfigMap$/],
  [APPLY, 'metadata: {}', /^400 invalid object type: \/, Kind=$/],
  [APPLY, 'apiVersion: 1\nmetadata: {}', /^400 /],
  [APPLY, `${HEAD}metadata: null`, /^400 /],
  [APPLY, `${HEAD}metadata: {name: b}`, /^400 the name of the object \(b\) does not match/],
  [APPLY, `${HEAD}metadata: {}\ndata: {a: "2"}`, /^409 Apply failed with 1 conflict/],
  [
    APPLY,
    `${HEAD}metadata: {}\nbinaryData: {b: "!"}`,
    /^500 failed to convert new object .* unable to convert unstructured object to \/v1, Kind=ConfigMap: /,
  ],
])('refuses the %s patch %j', async (type, body, expected) => {
  expect(failureOf(await patch(await setUp(), `${maps}/a?fieldManager=me`, body, type))).toMatch(expected);
});

it.each([
  [MERGE, 'a?force=false', /^422 .*force: Forbidden: may not be specified for non-apply patch$/],
  [APPLY, 'a', /^422 .*fieldManager: Required value: is required for apply patch$/],
  [MERGE, 'b', /^404 configmaps "b" not found$/],
  [APPLY, 'b?fieldManager=me', /^409 .*uid mismatch: the provided object specified uid u, and no existing object was found$/],
])('refuses a %s patch of %s', async (type, target, expected) => {
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { uid: 'u' } };
  expect(failureOf(await patch(await setUp(), `${maps}/${target}`, body, type))).toMatch(expected);
});

it.each([
  [MERGE, '{"data":{"b":"1","b":"2"},"extra":1}', 422, ['duplicate field "data.b"', 'unknown field "extra"']],
  [JSON_PATCH, '[{"op":"add","path":"/data/b","value":"2","extra":1}]', 422, ['json patch unknown field "[0].extra"']],
  [APPLY, `${HEAD}metadata: {}\ndata: {b: "1", b: "2"}`, 400, [expect.stringContaining('key "b" already set in map')]],
])('validates the fields of a %s patch as the client asks', async (type, body, strictStatus, warnings) => {
  const lab = await setUp();
  const send = (validation: string) => patch(lab, `${maps}/a?fieldManager=me&fieldValidation=${validation}`, body, type);
  expect((await send('Strict')).status).toBe(strictStatus);
  expect(warningsOf(await send('Warn'))).toEqual(warnings);
  const ignored = await send('Ignore');
  expect([ignored.json.data, warningsOf(ignored)]).toEqual([{ a: '1', b: '2' }, []]);
});

it('creates an object by server-side apply, and takes over a field by force', async () => {
  const lab = await startBareLab();
  const apply = async (query: string, value: string): Promise<unknown[]> => {
    const response = await patch(lab, `${maps}/a?${query}`, `${HEAD}metadata: {}\ndata: {a: ${value}}`, APPLY);
    return [response.status, warningsOf(response), response.json.metadata.managedFields];
  };
  expect(await apply('fieldManager=ann', 'x')).toMatchObject([201, [], [{ manager: 'ann', operation: 'Apply' }]]);
  expect(await apply('fieldManager=bob&force=true&fieldValidation=Strict', 'z')).toMatchObject([
    200,
    [],
    [{ manager: 'bob', operation: 'Apply' }],
  ]);
});

it.each([MERGE, APPLY])('changes the status through its subresource with %s, and creates nothing there', async (type) => {
  const lab = await startBareLab();
  const send = () =>
    patch(lab, `${pods}/a/status?fieldManager=me&fieldValidation=Strict`, { ...pod('a'), status: { message: 'hi' } }, type);
  expect((await send()).status).toBe(404);
  await post(lab, pods, pod('a'));
  expect((await send()).json.status.message).toBe('hi');
});

it('responds with 500 to a list item without its merge key, as Kubernetes does', async () => {
  const lab = await startBareLab();
  await post(lab, pods, pod('a'));
  expect(failureOf(await patch(lab, `${pods}/a`, { spec: { containers: [{ image: 'x' }] } }, STRATEGIC))).toMatch(
    /^500 .*does not contain declared merge key: name$/,
  );
});
