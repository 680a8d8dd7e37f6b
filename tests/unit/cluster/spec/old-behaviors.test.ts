/**
 * The whole compatibility matrix, from a URL, spec, lesson or stored cluster to what a program on a machine is told. The lists are frozen:
 * correct a wrong result for everyone instead of adding to them.
 */
import { expect, test } from 'vitest';
import { memoryStore, type LabStore } from '#lab';
import { taskOf } from '#lessons';
import { OLD_BEHAVIORS, RELEASE_VARIABLE, releaseOf, type OldBehavior } from '#releases';
import type { ClusterSpec } from '#spec';
import { readLessonCluster } from '../../../../src/lessons/engine/file/read-lesson.ts';
import type { Provisioning } from '../../../../src/tools/provisioning/planned-cluster.ts';
import { installationOf } from '../../../../src/tools/provisioning/provisioning.ts';
import { newClusterSpec, readParameters } from '../../../../src/ui/state/parameters.ts';
import { resumableCluster, savedCluster, storedCluster } from '../../../fixtures/old-clusters/index.ts';
import { openFake, type FakeDataCentre } from '../../lab/fake-data-centre.ts';

const REMOVED = [
  'removedFeatures',
  'olderValidation',
  'probeHosts',
  'execWithoutCreate',
  'wrongTokenUid',
  'staticPodReferences',
  'olderJoinPhases',
  'olderReleaseNote',
];
const OLD_PROGRAMS = ['foreignFeatureGates', 'repeatedEtcdFlags'];
const ETCD_MANIFEST = ['listedEtcdDefaults'];
const LOGIN = ['loginKubeconfig'];
const MISTAKES = [
  'ingressWithoutClass',
  'invalidIngress',
  'initContainersOutsideQuota',
  'privilegedContainers',
  'unsupportedLocalClaims',
  'sharedSinglePodClaims',
  'invalidContainerSetup',
  'unsplitCommands',
  'foreignImagePrograms',
  'refusedImageSettings',
  'mongodOnAllAddresses',
  'mongoExpressWithoutDatabase',
  'foreignShellFeatures',
  'foreignProgramInput',
];

const ALL = [...REMOVED, ...OLD_PROGRAMS, ...ETCD_MANIFEST, ...LOGIN, ...MISTAKES];
const UNNAMED_OLDEST = [...OLD_PROGRAMS, ...ETCD_MANIFEST, ...LOGIN, ...MISTAKES];
const NAMED_OLDEST = [...OLD_PROGRAMS, ...ETCD_MANIFEST];

type Spec = Partial<ClusterSpec>;
type State = Parameters<LabStore['save']>[0];

const ofUrl = (search: string, isFramed = false): Spec => newClusterSpec(readParameters(search), isFramed);
const ofLesson = (fields: string): Spec => readLessonCluster(`---\nid: a\ntitle: A\ncluster: { ${fields} }\n---\n## One\n`, 'a.md');
const PLAIN = ofUrl('');

/** Returns the rows that a program keeps on the machine that booted last. */
function keptIn({ boots }: FakeDataCentre, env: Record<string, string> = {}): string[] {
  const { spec, oldBehaviors } = boots.at(-1)!.message.provisioning as unknown as Provisioning;
  const release = releaseOf({ env, installation: installationOf({ kubernetesVersion: spec.kubernetesVersion, oldBehaviors }) });
  return (Object.keys(OLD_BEHAVIORS) as OldBehavior[]).filter((name) => release.keeps(name));
}

async function visit(spec: Spec, store = memoryStore()): Promise<FakeDataCentre> {
  const { lab, dataCentre } = await openFake({ spec, store });
  await lab.ready;
  lab.close();
  return dataCentre;
}

test('the table has these rows and no others', () => {
  expect(Object.keys(OLD_BEHAVIORS)).toEqual(ALL);
});

test.each<[string, Spec, string[]]>([
  ['the plain page', PLAIN, ALL],
  ['a script without a version', {}, UNNAMED_OLDEST],
  ['a frame without a version', ofUrl('', true), UNNAMED_OLDEST],
  ['a link without a version', ofUrl('?workers=1'), UNNAMED_OLDEST],
  ["an author's lesson without a version", ofLesson('workers: 1'), UNNAMED_OLDEST],
  ["an author's lesson for 1.35", ofLesson('kubernetesVersion: 1.35'), []],
  ['a link to 1.33', ofUrl('?kubernetesVersion=1.33'), NAMED_OLDEST],
  ['a link to 1.34', ofUrl('?kubernetesVersion=1.34'), []],
  ['a link to 1.35', ofUrl('?kubernetesVersion=1.35'), []],
  ['a link to 1.36', ofUrl('?kubernetesVersion=1.36'), []],
  ['a script that asks for keepsRemoved in 1.36', { kubernetesVersion: '1.36', keepsRemoved: true }, ALL],
  ['a script that asks for keepsRemoved without a version', { keepsRemoved: true }, ALL],
])('a new cluster of %s', async (_, spec, expected) => {
  expect(keptIn(await visit(spec))).toEqual(expected);
});

test('a built-in task gets every row', async () => {
  expect(keptIn(await visit((await taskOf('deployment-with-probe'))!.cluster))).toEqual(ALL);
});

test.each<[Spec, Spec, string[]]>([
  [PLAIN, PLAIN, ALL],
  [PLAIN, {}, ALL],
  [PLAIN, { kubernetesVersion: '1.35' }, ETCD_MANIFEST],
  [{ kubernetesVersion: '1.35' }, PLAIN, []],
  [{}, PLAIN, UNNAMED_OLDEST],
  [{}, { kubernetesVersion: '1.33' }, NAMED_OLDEST],
  [{ kubernetesVersion: '1.33' }, {}, UNNAMED_OLDEST],
])('a cluster that was created with %j and is opened with %j', async (created, opened, expected) => {
  const store = memoryStore();
  await visit(created, store);
  expect(keptIn(await visit(opened, store))).toEqual(expected);
});

/** Finds the lab's state among the records of a stored cluster's databases. */
function stateIn(name: Parameters<typeof storedCluster>[0]): State {
  const records: [key: string[], value: string][] = JSON.parse(storedCluster(name))['tabernetes/default/data-centre'].records;
  const [, text] = records.find(([key]) => key.join('/') === 'lab/state')!;
  return JSON.parse(text);
}

test.each<[string, () => State, string, string[], string[]]>([
  ['0.1.0-pre', () => stateIn('stored-0.1.0-pre'), '1.33', UNNAMED_OLDEST, [...NAMED_OLDEST, ...MISTAKES]],
  ['0.1.0', () => stateIn('stored-0.1.0'), '1.33', UNNAMED_OLDEST, [...NAMED_OLDEST, ...MISTAKES]],
  ['0.4.0-pre', () => resumableCluster('0.4.0-pre').state, '1.35', MISTAKES, MISTAKES],
  ['0.4.0', () => resumableCluster('0.4.0').state, '1.35', [], []],
])('a cluster that version %s stored, on the plain page and with its version named', async (_, read, kubernetesVersion, ...expected) => {
  const state = read();
  const seen = [];
  for (const spec of [PLAIN, { kubernetesVersion }]) {
    const store = memoryStore();
    await store.save(state);
    seen.push(keptIn(await visit(spec, store)));
  }
  expect(seen).toEqual(expected);
});

test('an old saved cluster keeps its rows, and a reset that names a version drops them', async () => {
  const { lab, dataCentre } = await openFake({ spec: PLAIN });
  await lab.load(new Blob([new Uint8Array(savedCluster())]));
  expect(keptIn(dataCentre)).toEqual(UNNAMED_OLDEST);
  await lab.reset({ kubernetesVersion: '1.35', addons: [] });
  expect(keptIn(dataCentre)).toEqual([]);
});

test("two rows follow the program's own version", async () => {
  expect(keptIn(await visit({ kubernetesVersion: '1.33' }), { [RELEASE_VARIABLE]: 'v1.34.3' })).toEqual(ETCD_MANIFEST);
  expect(keptIn(await visit({ kubernetesVersion: '1.34' }), { [RELEASE_VARIABLE]: 'v1.33.4' })).toEqual(OLD_PROGRAMS);
});
