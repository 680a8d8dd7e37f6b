import { expect, it } from 'vitest';
import type { Pod } from '#api';
import type { KubeObject } from '#apimachinery';
import { statefulsetController } from '../../../../src/control-plane/controllers/statefulset.ts';
import { NEW, OLD, PARALLEL, partitioned, replica, revisionOf, setOf } from './statefulset/fixtures.ts';
import { Bench, CONFLICT, DENIED, EXISTS, GONE, IDLE, terminating } from './workloads/bench.ts';

const STATUS = 'status StatefulSet web';
const start = (spec: object, ...objects: KubeObject[]) =>
  new Bench(statefulsetController, [setOf(spec, { status: { currentRevision: OLD } }), revisionOf(1), revisionOf(2), ...objects]);

it.each([
  [{}, [NEW, NEW, NEW]],
  [partitioned(2), [OLD, OLD, NEW]],
  [{ ...partitioned(1), ordinals: { start: 5 } }, [OLD, NEW, NEW]],
  [{ updateStrategy: { type: 'OnDelete', rollingUpdate: { partition: 2 } } }, [NEW, NEW, NEW]],
])('with %j, creates pods from the revisions %j', async (spec, revisions) => {
  const bench = start({ ...PARALLEL, ...spec });
  await bench.sync();
  const created = bench
    .list<Pod>('Pod')
    .map(({ metadata, spec }) => [metadata.labels?.['controller-revision-hash'], spec?.containers[0]?.image]);
  expect(created).toEqual(revisions.map((revision) => [revision, revision === OLD ? 'nginx:1' : 'nginx:2']));
});

const CREATE = 'create Pod web-0';
const DELETE = 'delete Pod web-1';
const CREATED = `Normal SuccessfulCreate: ${CREATE} in StatefulSet web successful`;
const DELETED = `Normal SuccessfulDelete: ${DELETE} in StatefulSet web successful`;

it.each<[string, Record<string, Error>, string[], string[], string | undefined]>([
  ['no error', {}, [CREATE, DELETE], [CREATED, DELETED], undefined],
  [
    'a refused creation',
    { create: DENIED },
    [CREATE],
    [`Warning FailedCreate: ${CREATE} in StatefulSet web failed error: denied`],
    'denied',
  ],
  ['a name that is still taken', { create: EXISTS }, [CREATE], [], EXISTS.message],
  [
    'a refused deletion',
    { delete: DENIED },
    [CREATE, DELETE],
    [CREATED, `Warning FailedDelete: ${DELETE} in StatefulSet web failed error: denied`],
    'denied',
  ],
  ['a pod that is already gone', { delete: GONE }, [CREATE, DELETE], [CREATED], undefined],
  ['a refused status', { status: DENIED }, [CREATE, DELETE], [CREATED, DELETED], 'denied'],
  ['a conflict', { status: CONFLICT }, [CREATE, DELETE], [CREATED, DELETED], undefined],
  ['a deleted StatefulSet', { status: GONE }, [CREATE, DELETE], [CREATED, DELETED], undefined],
])('reports what it did to its pods, with %s', async (_title, failing, writes, events, error) => {
  expect(await start({ ...PARALLEL, replicas: 1 }, replica(1)).sync({ failing })).toEqual({ writes: [...writes, STATUS], events, error });
});

it('writes an unchanged status only once, and syncs again when a pod will become available', async () => {
  const bench = start({ minReadySeconds: 30 }, replica(0));
  await bench.sync();
  expect(await bench.sync()).toEqual({ ...IDLE, requeueAfterMs: 20_000 });
});

it('adopts a matching orphan', async () => {
  const bench = start({ replicas: 1 });
  expect([bench.put(replica(0, 'Ready', { owner: undefined })), bench.put(replica(1, 'Ready', { owner: undefined, labels: {} }))]).toEqual([
    ['default/web'],
    [],
  ]);
  expect((await bench.sync()).writes).toEqual(['patch Pod web-0', STATUS]);
});

it.each([
  ['deleted', []],
  ['terminating', [setOf({}, terminating)]],
])('does nothing for a %s StatefulSet', async (_title, objects) => {
  expect(await new Bench(statefulsetController, objects).sync()).toEqual(IDLE);
});
