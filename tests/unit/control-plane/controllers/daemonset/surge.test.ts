import { expect, it } from 'vitest';
import { planSurge, surgeOf } from '../../../../../src/control-plane/controllers/daemonset/surge.ts';
import { namesOf, NOW, terminating } from '../workloads/bench.ts';
import { daemonOf, daemonSetOf, HASH, nodeOf, rolling } from './fixtures.ts';

it.each([
  [{}, 0],
  [rolling({ maxSurge: 2 }), 2],
  [rolling({ maxSurge: '10%' }), 1],
  [{ updateStrategy: { type: 'OnDelete', rollingUpdate: { maxSurge: 2 } } }, 0],
])('%j surges on %i of 3 nodes', (spec, expected) => expect(surgeOf(daemonSetOf(spec), 3)).toBe(expected));

it.each([
  ['starts as many new pods as maxSurge allows', [daemonOf('a-old'), daemonOf('b-old')], ['a'], []],
  ['replaces an unavailable pod beyond maxSurge', [daemonOf('a-old'), daemonOf('b-old', 'Running')], ['b', 'a'], []],
  ['waits until the new pod is available', [daemonOf('a-old'), daemonOf('a-new', 'Running'), daemonOf('b-old')], [], []],
  ['then deletes the old pod and continues', [daemonOf('a-old'), daemonOf('a-new'), daemonOf('b-old')], ['b'], ['a-old']],
  ['leaves updated nodes alone', [daemonOf('a-new'), daemonOf('b-new', 'Running')], [], []],
  [
    'ignores finished and terminating pods',
    [daemonOf('a-old', 'Failed'), daemonOf('a-older', 'Succeeded'), daemonOf('b-old', 'Ready', terminating)],
    [],
    [],
  ],
  ["starts no pod on a node that doesn't allow one", [daemonOf('tainted-old')], [], []],
])('%s', (_title, pods, create, remove) => {
  const nodes = [nodeOf('a'), nodeOf('b'), nodeOf('tainted', 'NoSchedule')];
  const plan = planSurge(daemonSetOf(rolling({ maxSurge: 1 })), nodes, pods, HASH, NOW);
  expect([plan.create, namesOf(plan.remove)]).toEqual([create, remove]);
});

it('keeps the old pod until the new one has been ready for minReadySeconds', () => {
  const daemonset = daemonSetOf({ ...rolling({ maxSurge: 1 }), minReadySeconds: 30 });
  const removedAt = (nowMs: number) =>
    namesOf(planSurge(daemonset, [nodeOf('a')], [daemonOf('a-old'), daemonOf('a-new')], HASH, nowMs).remove);
  expect([removedAt(NOW + 19_000), removedAt(NOW + 20_000)]).toEqual([[], ['a-old']]);
});
