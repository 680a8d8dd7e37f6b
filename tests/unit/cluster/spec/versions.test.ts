/** Checks which Kubernetes version a cluster gets from a spec, a store, a file, a lesson and a URL. */
import { expect, test } from 'vitest';
import { readCourse } from '#authoring';
import { memoryStore } from '#lab';
import { completeSpec, withCourseVersion, type ClusterSpec } from '#spec';
import { lessonOf, taskHeads, taskOf } from '#lessons';
import { CURRENT, MINORS, PROFILES } from '#releases';
import { readOptions } from '../../../../src/command/drill/options.ts';
import { readQuery } from '../../../../src/command/simulated.mjs';
import { builtInFigure } from '../../../../src/lessons/content/figures/library.ts';
import { fingerprintOf } from '../../../../src/lessons/engine/attempts/fingerprint.ts';
import { taskItems } from '../../../../src/lessons/engine/exam/draw.ts';
import { readLessonCluster } from '../../../../src/lessons/engine/file/read-lesson.ts';
import { newClusterSpec, readParameters } from '../../../../src/ui/state/parameters.ts';
import { savedCluster } from '../../../fixtures/old-clusters/index.ts';
import { folderWith } from '../../authoring/course-folder.ts';
import { openFake } from '../../lab/fake-data-centre.ts';

type Spec = Partial<ClusterSpec>;

const clusterIn = (fields: string) => readLessonCluster(`---\nid: a\ntitle: A\ncluster: { ${fields} }\n---\n## One\n`, 'a.md');
const courseWith = (text: string) => readCourse(folderWith({ 'course.yaml': text }));
const ofUrl = (search: string): Spec => newClusterSpec(readParameters(search));
const versionOf = (spec: Spec): string => completeSpec(spec).kubernetesVersion;

test.each([
  '',
  '?lang=de&ephemeral&cluster=a&task=a&seed=1',
  '?embed',
  '?dock',
  '?workers=3',
  '?run=bHM',
  '?bridge',
  '?controlPlanes=1&workers=1&ephemeral=1&run=bHM',
  '?embed&controlPlanes=1&workers=1&zones=3&ephemeral=1',
  ...PROFILES.map((profile) => `?profile=${profile}`),
])('the URL "%s" creates the current release', (search) => {
  expect(versionOf(ofUrl(search))).toBe(CURRENT);
});

test.each<[string, () => Spec | Promise<Spec>]>([
  ['a script', async () => (await openFake({ spec: {} })).lab.spec],
  ['lab --simulated', () => readQuery('workers=2')],
  ['the drill', () => ({ kubernetesVersion: readOptions(['app.yaml']).cluster.kubernetesVersion })],
  ['a built-in lesson', async () => (await lessonOf('who-is-who'))!.cluster],
  ['a built-in task', async () => (await taskOf('deployment-with-probe'))!.cluster],
  ['a figure', () => builtInFigure('raft')!.cluster],
  ["an author's lesson", () => clusterIn('workers: 1')],
  ['a course', async () => (await courseWith('title: A')).cluster],
  ["a course's lesson", async () => withCourseVersion(clusterIn('workers: 1'), await courseWith('title: A'))],
])('%s gets the current release', async (_, specOf) => {
  expect(versionOf(await specOf())).toBe(CURRENT);
});

test('an exam records the current release, because a stored task without a version counts as 1.33', async () => {
  const task = (await taskOf('deployment-with-probe'))!;
  const items = await taskItems(
    'short',
    { examHeads: taskHeads, task: () => Promise.resolve(task), clusterOf: ({ cluster }) => cluster },
    1,
  );
  expect(new Set(items.map(({ kubernetesVersion }) => kubernetesVersion))).toEqual(new Set([CURRENT]));
});

test("a lesson's own version comes before its course's", () => {
  const course = { cluster: { kubernetesVersion: '1.35' } };
  const lessons = ['workers: 1', 'kubernetesVersion: 1.34'].map(clusterIn);
  expect(lessons.map((spec) => versionOf(withCourseVersion(spec, course)))).toEqual(['1.35', '1.34']);
});

test.each([
  ['?bridge&workers=1&kubernetesVersion=1.34', '1.34'],
  ['?lesson=a&kubernetesVersion=1.35', '1.35'],
  // What Create link wrote in 0.1.0, in 0.2.0, and since 0.3.0.
  ['?controlPlanes=3&workers=3&zones=3&seed=1&ephemeral=1&run=bHM', '1.33'],
  ['?topology=external&etcdMembers=3&controlPlanes=1&workers=0&zones=2&proxyMode=ipvs&addons=ingress%2Cstorage&ephemeral=1', '1.33'],
  ['?kubernetesVersion=1.35&controlPlanes=3&workers=3&zones=3&ephemeral=1&run=bHM', '1.35'],
  ['?controlPlanes=3&workers=3&zones=3&ephemeral=1&kubernetesVersion=1.36', '1.36'],
])('the URL "%s" creates %s', (search, version) => {
  expect(versionOf(ofUrl(search))).toBe(version);
});

test('an unknown version is refused with the list', async () => {
  const list = MINORS.join('", "');
  await expect(openFake({ spec: { kubernetesVersion: '1.32' } })).rejects.toThrow(list);
  await expect((await openFake()).lab.reset({ kubernetesVersion: 1.34 as never })).rejects.toThrow(list);
  expect(() => clusterIn('kubernetesVersion: 1.30')).toThrow(`"1.30" is not one of the strings "${list}"`);
  expect(readParameters('?kubernetesVersion=2').notices).toEqual([expect.stringContaining(MINORS.join(', '))]);
});

test('keepsRemoved is refused everywhere, with what to do instead', async () => {
  const advice = /keepsRemoved.*delete .*kubernetesVersion.*1\.33/;
  const spec = { workers: 2, keepsRemoved: true };
  await expect(openFake({ spec })).rejects.toThrow(advice);
  const { lab } = await openFake();
  const before = lab.spec;
  await expect(lab.reset(spec)).rejects.toThrow(advice);
  expect(lab.spec).toEqual(before);
  expect(() => clusterIn('keepsRemoved: true')).toThrow(advice);
  await expect(courseWith('cluster: { keepsRemoved: true }')).rejects.toThrow(advice);
  expect(readParameters('?keepsRemoved=1').notices).toEqual([expect.stringMatching(/delete keepsRemoved.*kubernetesVersion=1\.33/)]);
});

test('a stored cluster keeps its version, also through a reset that names none', async () => {
  const store = memoryStore();
  const first = await openFake({ store, spec: { kubernetesVersion: '1.35' } });
  await first.lab.ready;
  first.lab.close();
  const { lab } = await openFake({ store, spec: ofUrl('') });
  expect(lab.spec.kubernetesVersion).toBe('1.35');
  await lab.reset({ workers: 2, kubernetesVersion: undefined });
  expect(lab.spec.kubernetesVersion).toBe('1.35');
  await lab.reset({ kubernetesVersion: CURRENT });
  expect(lab.spec.kubernetesVersion).toBe(CURRENT);
});

test('a cluster that was stored or saved without a version is 1.33 on the plain page, also after a reset', async () => {
  const store = memoryStore();
  const first = await openFake({ store, spec: {} });
  await first.lab.load(new Blob([new Uint8Array(savedCluster())]));
  expect(first.lab.spec.kubernetesVersion).toBe('1.33');
  first.lab.close();
  await store.save(JSON.parse(JSON.stringify(await store.load(), (key, value) => (key === 'kubernetesVersion' ? undefined : value))));
  const { lab } = await openFake({ store, spec: {} });
  await lab.reset({ addons: [] });
  expect(lab.spec.kubernetesVersion).toBe('1.33');
});

test("a built-in task's fingerprint doesn't depend on its version", async () => {
  const task = (await taskOf('deployment-with-probe'))!;
  expect(fingerprintOf({ ...task, cluster: { ...task.cluster, kubernetesVersion: '1.35' } })).toBe(fingerprintOf(task));
});

test.each([
  ['', '1.34', '1.34'],
  ['&lesson=a', undefined, '1.34'],
  ['&lesson=a&workers=1', '1.34', undefined],
  ['&task=a&workers=1&embed', undefined, '1.34'],
])('?kubernetesVersion=1.34%s demands %s of the stored cluster and %s of lessons', (more, ...expected) => {
  const { spec, courseVersion } = readParameters(`?kubernetesVersion=1.34${more}`);
  expect([spec.kubernetesVersion, courseVersion]).toEqual(expected);
});
