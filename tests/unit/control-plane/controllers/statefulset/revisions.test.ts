import { expect, it } from 'vitest';
import type { StatefulSet } from '#api';
import { statefulsetController } from '../../../../../src/control-plane/controllers/statefulset.ts';
import { podTemplateHash } from '../../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';
import { Bench, objectOf, templateOf } from '../workloads/bench.ts';
import { NEW, OLD, outdated, replica, revisionName, revisionOf, setOf } from './fixtures.ts';

it('stores the template, and prunes its own revisions except the current one and those of pods', async () => {
  const set = setOf({ revisionHistoryLimit: 0 }, { status: { currentRevision: revisionName('nginx:3') } });
  const revisions = [revisionOf(1), revisionOf(3), revisionOf(4), revisionOf(5, objectOf('statefulsets', 'other'))];
  expect((await new Bench(statefulsetController, [set, ...revisions, replica(0, 'Running', outdated)]).sync()).writes).toEqual([
    `create ControllerRevision ${NEW}`,
    `delete ControllerRevision ${revisionName('nginx:4')}`,
    'status StatefulSet web',
  ]);
});

it.each([
  ['starts with one revision', {}, [NEW, NEW]],
  ['keeps the current revision during a rollout', { currentRevision: OLD, collisionCount: 0 }, [OLD, NEW]],
  ['replaces a current revision that is gone', { currentRevision: 'web-gone' }, [NEW, NEW]],
  ['hashes the collisionCount', { currentRevision: OLD, collisionCount: 1 }, [OLD, `web-${podTemplateHash(templateOf('nginx:2'), 1)}`]],
])('%s', async (_title, status, expected) => {
  const bench = new Bench(statefulsetController, [setOf({}, { status }), revisionOf(1), replica(0, 'Running')]);
  await bench.sync();
  const { currentRevision, updateRevision } = bench.get<StatefulSet>('StatefulSet').status!;
  expect([currentRevision, updateRevision]).toEqual(expected);
});
