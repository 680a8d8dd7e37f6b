import { expect, it } from 'vitest';
import type { Pod } from '#api';
import { notFound } from '#apimachinery';
import type { NodeInfo } from '../../../../../src/control-plane/scheduler/node-info.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { inZone, labeled, term } from './fixtures.ts';
import { info, pod, profileOf, requests } from '../world.ts';

const full = (name: string, priority: number, metadata: object = {}) =>
  pod({ ...requests('2'), priority }, { name, uid: name, ...metadata });
const TERMINATING = { deletionTimestamp: '2026-01-01T00:00:00Z' };
const nominatedForA = pod({ ...requests('1'), priority: 10 }, {}, { nominatedNodeName: 'a' });

/** Runs preemption. If `failure` is set, each request fails with it. */
async function preempt(given: Pod, nodes: NodeInfo[], nominated: Pod[] = [], failure?: Error) {
  const calls: unknown[] = [];
  const record = async (...call: unknown[]): Promise<void> => {
    if (failure) throw failure;
    calls.push(call);
  };
  const profile = profileOf(nodes, {
    nominated: () => nominated,
    client: {
      patch: (_resource: unknown, name: string, _namespace: string, _type: string, patch: object) => record('patch', name, patch),
      delete: (_resource: unknown, name: string, _namespace: string, options: object) => record('delete', name, options),
    },
    preempted: (victim: Pod, _by: Pod, node: string) => calls.push(['preempted', victim.metadata.name, node]),
  });
  const state = new Map();
  return { ...(await profile.postFilter(state, given, profile.filter(state, given, nodes).rejected)), calls };
}

it('clears less important nominations, then marks, deletes and reports the victim', async () => {
  const nominated = [pod({ priority: 9 }, { name: 'lower' }), pod({ priority: 10 }, { name: 'equal' })];
  const nodes = [info(nodeOf('a'), full('middle', 5)), info(nodeOf('b'), full('low', 1))];
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'PreemptionByScheduler',
    message: 'default-scheduler: preempting to accommodate a higher priority pod',
    lastTransitionTime: '2026-01-01T00:10:00Z',
  };
  expect(await preempt(full('high', 10), nodes, nominated)).toMatchObject({
    nominatedNodeName: 'b',
    calls: [
      ['patch', 'lower', { status: { nominatedNodeName: null } }],
      ['patch', 'low', { status: { conditions: [condition] } }],
      ['delete', 'low', { preconditions: { uid: 'low' } }],
      ['preempted', 'low', 'b'],
    ],
  });
});

it('evaluates affinity as if the victims were gone', async () => {
  const given = pod({ priority: 10, affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } });
  expect((await preempt(given, [inZone('a', '1', labeled), inZone('b', '1')])).nominatedNodeName).toBe('a');
});

it.each([
  ['not eligible due to preemptionPolicy=Never.', pod({ ...requests('1'), priority: 10, preemptionPolicy: 'Never' }), full('low', 1)],
  ['not eligible due to a terminating pod on the nominated node.', nominatedForA, full('low', 1, TERMINATING)],
  ['0/1 nodes are available: 1 No preemption victims found for incoming pod.', nominatedForA, full('equal', 10, TERMINATING)],
])('changes nothing and reports: %s', async (reason, given, other) => {
  expect(await preempt(given, [info(nodeOf('a'), other)])).toEqual({
    message: `no new claims to deallocate, preemption: ${reason}`,
    calls: [],
  });
});

it('preempts again on the nominated node if no pod is terminating there', async () => {
  expect((await preempt(nominatedForA, [info(nodeOf('a'), full('low', 1))])).nominatedNodeName).toBe('a');
});

it('preempts on another node once the nominated one is cordoned', async () => {
  const nodes = [info(nodeOf('a', { unschedulable: true }), full('leaving', 1, TERMINATING)), info(nodeOf('b'), full('low', 1))];
  expect((await preempt(nominatedForA, nodes)).nominatedNodeName).toBe('b');
});

it('tolerates pods that are already gone, but no other error', async () => {
  const nodes = [info(nodeOf('a'), full('low', 1))];
  expect(await preempt(full('high', 10), nodes, [pod()], notFound({ group: '', resource: 'pods' }, 'low'))).toMatchObject({
    nominatedNodeName: 'a',
    calls: [],
  });
  await expect(preempt(full('high', 10), nodes, [], new Error('forbidden'))).rejects.toThrow('forbidden');
});

it('deletes as many pods as it takes, and no more', async () => {
  const running = [3, 1, 2].map((priority) => pod({ ...requests('600m'), priority }, { name: `priority-${priority}` }));
  const { calls } = await preempt(pod({ ...requests('1'), priority: 10 }), [info(nodeOf('a'), ...running)]);
  const deleted = (calls as string[][]).filter(([verb]) => verb === 'delete').map(([, name]) => name);
  expect(deleted.sort()).toEqual(['priority-1', 'priority-2']);
});
