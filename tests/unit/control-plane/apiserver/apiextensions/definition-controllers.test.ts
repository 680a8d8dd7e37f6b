// @covers src/kubernetes/api/apiextensions/approval.ts
import { expect, it } from 'vitest';
import { startDefinitionControllers } from '../../../../../src/control-plane/apiserver/apiextensions/definition-controllers.ts';
import { beforeNextWrite, failureOf, patch, post, remove } from '../lab/requests.ts';
import { settle, startBareLab } from '../lab/server.ts';
import { definitionOf, definitions } from './fixtures.ts';

const cats = '/apis/example.com/v1/cats';
const cat = (name: string, finalizers: string[] = []) => ({ apiVersion: 'example.com/v1', kind: 'Cat', metadata: { name, finalizers } });

/** Creates the definition of cats, then starts the controllers. */
async function setUp() {
  const lab = await startBareLab();
  await post(lab, definitions, definitionOf('cats'));
  await lab.server.core.served.start();
  const controllers = startDefinitionControllers(lab.server.core);
  await lab.clock.advance(2_000);
  /** Returns the reasons of a definition's conditions, or undefined if it's gone. */
  async function reasonsOf(name: string): Promise<string[] | undefined> {
    await settle();
    return (await lab.ask({ path: `${definitions}/${name}` })).json.status.conditions?.map(({ reason }: { reason: string }) => reason);
  }
  return { lab, controllers, reasonsOf };
}

it('gives a name to a waiting definition of the same group when its owner is deleted', async () => {
  const { lab, reasonsOf } = await setUp();
  await post(lab, definitions, definitionOf('dogs', { shortNames: ['cat'] }));
  await post(lab, definitions, definitionOf('cats', {}, 'other.com'));
  expect(await reasonsOf('dogs.example.com')).toEqual(['ShortNamesConflict', 'NotAccepted']);
  expect(await reasonsOf('cats.other.com')).toEqual(['NoConflicts', 'InitialNamesAccepted']);
  await remove(lab, `${definitions}/cats.example.com`);
  expect([await reasonsOf('dogs.example.com'), lab.logs]).toEqual([['NoConflicts', 'InitialNamesAccepted'], []]);
});

it.each([
  ['https://example.com/review', 'True', 'ApprovedAnnotation', 'approved in https://example.com/review'],
  ['unapproved, a test', 'False', 'UnapprovedAnnotation', 'not approved: "unapproved, a test"'],
])('reports the approval "%s" of a protected group', async (approval, status, reason, message) => {
  const { lab } = await setUp();
  const metadata = { name: 'dogs.pets.k8s.io', annotations: { 'api-approved.kubernetes.io': approval } };
  await post(lab, definitions, { ...definitionOf('dogs', {}, 'pets.k8s.io'), metadata });
  await settle();
  expect((await lab.ask({ path: `${definitions}/${metadata.name}` })).json.status.conditions[2]).toMatchObject({ status, reason, message });
});

it.each([false, true])('keeps a deleted definition until its last object is gone (stopped meanwhile: %s)', async (isStopped) => {
  const { lab, controllers, reasonsOf } = await setUp();
  await post(lab, cats, cat('a', ['example.com/hold']));
  await remove(lab, `${definitions}/cats.example.com`);
  await lab.clock.advance(5_000);
  expect(await reasonsOf('cats.example.com')).toContain('InstanceDeletionInProgress');
  expect(failureOf(await post(lab, cats, cat('b')))).toMatch(/create not allowed while custom resource definition is terminating$/);
  await patch(lab, `${cats}/a`, { metadata: { finalizers: null } });
  if (isStopped) controllers.stop();
  await lab.clock.advance(5_000);
  expect((await reasonsOf('cats.example.com'))?.at(-1)).toBe(isStopped ? 'InstanceDeletionInProgress' : undefined);
});

it.each([
  [{}, 'InstanceDeletionCompleted'],
  [{ shortNames: ['cat'] }, 'NeverEstablished'],
])('removes only its own finalizer from a definition with %j', async (names, reason) => {
  const { lab, reasonsOf } = await setUp();
  const metadata = { name: 'dogs.example.com', finalizers: ['example.com/hold'] };
  await post(lab, definitions, { ...definitionOf('dogs', names), metadata });
  await settle();
  await remove(lab, `${definitions}/${metadata.name}`);
  expect(await reasonsOf(metadata.name)).toContain(reason);
  expect((await lab.ask({ path: `${definitions}/${metadata.name}` })).json.metadata).toMatchObject(metadata);
});

it('logs a failed write, and tries again after a second', async () => {
  const { lab, reasonsOf } = await setUp();
  beforeNextWrite(lab, () => beforeNextWrite(lab, () => Promise.reject(new Error('lost'))));
  await post(lab, definitions, definitionOf('dogs'));
  expect([await reasonsOf('dogs.example.com'), lab.logs]).toEqual([undefined, ['warning customresourcedefinition dogs.example.com: lost']]);
  await lab.clock.advance(1_000);
  expect(await reasonsOf('dogs.example.com')).toEqual(['NoConflicts', 'InitialNamesAccepted']);
});

it('does nothing after it has stopped', async () => {
  const { lab, controllers, reasonsOf } = await setUp();
  controllers.stop();
  await post(lab, definitions, definitionOf('dogs'));
  expect(await reasonsOf('dogs.example.com')).toBeUndefined();
});
