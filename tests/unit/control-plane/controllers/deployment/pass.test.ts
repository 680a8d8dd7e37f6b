import { describe, expect, it } from 'vitest';
import type { Deployment, ReplicaSet } from '#api';
import { findCondition } from '#apimachinery';
import { deploymentController } from '../../../../../src/control-plane/controllers/deployment.ts';
import { podTemplateHash } from '../../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';
import { Bench, DENIED, GONE, IDLE, objectOf, templateOf, terminating } from '../workloads/bench.ts';
import { deploymentOf, DESIRED, MAX, progressing, replicaSetOf, REVISION } from './fixtures.ts';

const NEW = `web-${podTemplateHash(templateOf('nginx:2'))}`;
const STATUS = 'status Deployment web';
const COMPLETE = { observedGeneration: 1, replicas: 4, updatedReplicas: 4, readyReplicas: 4, availableReplicas: 4 };
const stored = (bench: Bench) => bench.get<Deployment>('Deployment');
const progressOf = (bench: Bench) => findCondition(stored(bench).status?.conditions, 'Progressing');
const scaled = (text: string): string => `Normal ScalingReplicaSet: Scaled ${text}`;
const ofReplicaSets = ({ writes }: { writes: string[] }) => writes.filter((write) => write !== STATUS);

describe('creating the new ReplicaSet', () => {
  it('gives it the surge and the next revision, and makes room for it', async () => {
    const bench = new Bench(deploymentController, [
      deploymentOf({}, { replicas: 4, readyReplicas: 4, availableReplicas: 4 }),
      replicaSetOf(1, 4),
    ]);
    expect(await bench.sync()).toMatchObject({
      writes: [`create ReplicaSet ${NEW}`, STATUS, STATUS, 'update ReplicaSet web-1', STATUS],
      events: [scaled(`up replica set ${NEW} from 0 to 1`), scaled('down replica set web-1 from 4 to 3')],
    });
    expect(bench.list<ReplicaSet>('ReplicaSet').map(({ spec }) => spec?.replicas)).toEqual([3, 1]);
    expect(stored(bench).metadata.annotations).toEqual({ [REVISION]: '2' });
    expect(progressOf(bench)).toMatchObject({ reason: 'NewReplicaSetCreated', message: `Created new replica set "${NEW}"` });
  });

  it('records no Event for zero replicas, and no Progressing condition without a deadline', async () => {
    const bench = new Bench(deploymentController, [deploymentOf({ replicas: 0, progressDeadlineSeconds: undefined })]);
    expect([(await bench.sync()).events, progressOf(bench)]).toEqual([[], undefined]);
  });

  it('reports a refusal in an Event and in the status', async () => {
    const bench = new Bench(deploymentController, [deploymentOf()]);
    const message = `Failed to create new replica set "${NEW}": denied`;
    expect(await bench.sync({ failing: { create: DENIED } })).toMatchObject({
      events: [`Warning ReplicaSetCreateError: ${message}`],
      error: 'denied',
    });
    expect(progressOf(bench)).toMatchObject({ status: 'False', reason: 'ReplicaSetCreateError', message });
  });

  it.each([
    ["its own ReplicaSet that the cache doesn't show yet", replicaSetOf(2, 4, 0, { name: NEW }), undefined],
    ['its own ReplicaSet with another template', replicaSetOf(1, 4, 0, { name: NEW }), 1],
    ["another Deployment's ReplicaSet", replicaSetOf(2, 4, 0, { name: NEW, owner: objectOf('deployments', 'other') }), 1],
  ])('if the name is taken by %s, sets the right collisionCount', async (_title, existing, collisionCount) => {
    const bench = new Bench(deploymentController, [deploymentOf()]);
    bench.store(existing);
    const { error } = await bench.sync({ isStale: true });
    expect([error, stored(bench).status?.collisionCount]).toEqual([undefined, collisionCount]);
  });

  it('waits while the Deployment is paused', async () => {
    const bench = new Bench(deploymentController, [deploymentOf({ paused: true }), replicaSetOf(1, 4)]);
    expect(ofReplicaSets(await bench.sync())).toEqual([]);
    expect(progressOf(bench)).toMatchObject({ status: 'Unknown', reason: 'DeploymentPaused' });
  });
});

describe('with a current ReplicaSet', () => {
  it('reports that it found it, and then writes nothing more', async () => {
    const bench = new Bench(deploymentController, [deploymentOf({}, { replicas: 4, updatedReplicas: 4 }), replicaSetOf(2, 4, 0)]);
    expect(ofReplicaSets(await bench.sync())).toEqual([]);
    expect(progressOf(bench)).toMatchObject({ reason: 'FoundNewReplicaSet', message: 'Found new replica set "web-2"' });
    expect(await bench.sync()).toMatchObject(IDLE);
  });

  it('gives it the next revision after a rollback', async () => {
    const bench = new Bench(deploymentController, [deploymentOf(), replicaSetOf(2), replicaSetOf(3, 4)]);
    expect((await bench.sync()).events).toEqual([scaled('up replica set web-2 from 0 to 1')]);
    const revisions = [stored(bench), bench.get('ReplicaSet', 'web-2')].map(({ metadata }) => metadata.annotations?.[REVISION]);
    expect(revisions).toEqual(['4', '4']);
  });

  it('passes on replicas and minReadySeconds, and records the new size', async () => {
    const bench = new Bench(deploymentController, [deploymentOf({ replicas: 8, minReadySeconds: 5 }), replicaSetOf(2, 4)]);
    await bench.sync();
    expect(bench.get('ReplicaSet', 'web-2')).toMatchObject({
      metadata: { annotations: { [DESIRED]: '8', [MAX]: '10' } },
      spec: { replicas: 8, minReadySeconds: 5 },
    });
  });

  it('only counts the pods of a terminating Deployment', async () => {
    const bench = new Bench(deploymentController, [deploymentOf({ replicas: 8, minReadySeconds: 5 }, {}, terminating), replicaSetOf(2, 4)]);
    expect([(await bench.sync()).writes, stored(bench).status?.replicas]).toEqual([[STATUS], 4]);
  });
});

it.each<[string, object, Record<string, Error>, string[], string | undefined]>([
  ['prunes old revisions after a rollout', {}, {}, ['web-0', 'web-1'], undefined],
  ['keeps them during a rollout', { availableReplicas: 3 }, {}, [], undefined],
  ['ignores a revision that is already gone', {}, { delete: GONE }, ['web-0', 'web-1'], undefined],
  ['stops at a refused deletion', {}, { delete: DENIED }, ['web-0'], 'denied'],
])('%s', async (_title, counts, failing, deleted, error) => {
  const deployment = deploymentOf({ revisionHistoryLimit: 0 }, { ...COMPLETE, ...progressing('NewReplicaSetAvailable'), ...counts });
  const outcome = await new Bench(deploymentController, [deployment, replicaSetOf(0), replicaSetOf(1), replicaSetOf(2, 4)]).sync({
    failing,
  });
  expect([ofReplicaSets(outcome), outcome.error]).toEqual([deleted.map((name) => `delete ReplicaSet ${name}`), error]);
});
