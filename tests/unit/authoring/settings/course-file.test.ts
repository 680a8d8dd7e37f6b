/** course.yaml and its schema. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCourse, type CourseError } from '#authoring';
import { shapeKey, completeSpec, DEFAULT_SPEC } from '#spec';
import { CURRENT, MINORS } from '#releases';
import { planClusters } from '../../../../scripts/prepared/plan.ts';
import { addonManifests } from '../../../../src/addons/manifests.ts';
import schema from '../../../../src/authoring/settings/course.schema.json';
import { readCourseFile } from '../../../../src/authoring/settings/course-file.ts';
import { folderWith } from '../course-folder.ts';

const read = (text: string) => readCourse(folderWith({ 'course.yaml': text, 'fr.json': '{\n"live.run": 3\n}' }));

test('all mistakes are listed together, with their lines', async () => {
  const lines = [
    'titel: x',
    'id: A',
    'cluster:',
    '  workers: -1',
    '  nodes: 2',
    'content:',
    '- ../a.md',
    '- none.md',
    'files:',
    '- /etc',
    '- C:\\x',
    '- a\\..\\..',
    'repository: x',
    'texts: fr.json',
  ];
  const { problems } = (await read(lines.join('\r\n')).catch((error: unknown) => error)) as CourseError;
  expect(problems.map(({ file, line }) => `${file}:${line}`)).toEqual([
    ...[1, 2, 4, 5, 7, 8, 10, 11, 12, 13, 14].map((line) => `course.yaml:${line}`),
    'fr.json:2',
  ]);
});

test('a text for another release is left out with a warning', async () => {
  const course = await readCourse(
    folderWith({ 'course.yaml': 'language: fr\ntexts: fr.yaml', 'fr.yaml': 'learn.handIn: Rendre\nno.such: x' }),
  );
  expect(course.warnings).toMatchObject([{ file: 'fr.yaml', line: 2 }]);
  expect(String((await course.read('texts'))['texts.json'])).toBe('{"learn.handIn":"Rendre"}');
});

test.each([
  ['- a', ':1: the file must be a set of fields'],
  ['title: a\ntitle: b', ':2: invalid YAML'],
  ['files: [*.yaml]', 'in quotes'],
  ['constructor: 1', 'unknown field "constructor"'],
  ['\nfiles: none', `:2: "none" isn't a folder`],
  ['cluster: { workers: 60 }', 'more than the 60'],
  ['cluster:\n  addons: [ingres]', ':2: an entry of cluster.addons must be one of'],
])('%j is refused', (text, message) => expect(read(text)).rejects.toThrow(message));

test('a course can start with blank machines', async () => {
  expect((await read('cluster: { controlPlanes: 0, hosts: [server] }')).cluster).toEqual({
    controlPlanes: 0,
    workers: 0,
    hosts: ['server'],
  });
  await expect(read('cluster: { controlPlanes: 0 }')).rejects.toThrow('no hosts');
});

test('a version needs no quotes, and the default cluster is prepared', async () => {
  expect((await read('cluster: { kubernetesVersion: 1.34 }')).cluster).toEqual({ kubernetesVersion: '1.34', controlPlanes: 1, workers: 2 });
  const { cluster } = await read('# Nothing yet');
  expect(planClusters('', 0).files.map(({ key }) => key)).toContain(shapeKey(completeSpec({ kubernetesVersion: CURRENT, ...cluster })));
});

test("the schema has the lab's spec and versions, and the manual's example has each of its fields", () => {
  const { properties } = schema.properties.cluster;
  expect([...Object.keys(properties), 'runtime'].sort()).toEqual([...Object.keys(DEFAULT_SPEC), 'hosts', 'profile', 'untainted'].sort());
  expect(properties.kubernetesVersion.enum).toEqual([...MINORS, ...MINORS.map(Number)]);
  expect(properties.addons.items.enum).toEqual(Object.keys(addonManifests));
  const [, example = ''] = /```yaml\n([^`]+)/.exec(readFileSync('docs/reference/COURSE-FORMAT.md', 'utf8')) ?? [];
  expect(readCourseFile(folderWith({ 'course.yaml': example })).problems).toEqual([]);
  expect(example.match(/^\w+/gm)).toEqual(Object.keys(schema.properties));
});

test('the profile minikube has one node, unless the course asks for more', async () => {
  expect((await read('cluster: { profile: minikube }')).cluster).toEqual({ profile: 'minikube', controlPlanes: 1, workers: 0 });
  expect((await read('cluster: { profile: minikube, workers: 2 }')).cluster.workers).toBe(2);
});

test('servicesOnLocalhost maps ports, and nothing else', async () => {
  expect((await read('servicesOnLocalhost: { 8081: 30080 }')).servicesOnLocalhost).toEqual({ 8081: 30080 });
  const { problems } = readCourseFile(folderWith({ 'course.yaml': 'servicesOnLocalhost:\n  80: web\n  web: 80\n  65536: 80' }));
  expect(problems.map(({ line }) => line)).toEqual(expect.arrayContaining([2, 3, 4]));
});

test('an add-on that is listed twice counts once', async () =>
  expect((await readCourse(folderWith({ 'course.yaml': 'cluster: { addons: [ingress, ingress] }' }))).cluster.addons).toEqual(['ingress']));
