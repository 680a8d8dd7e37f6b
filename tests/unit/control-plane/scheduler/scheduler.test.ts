import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import type { ClusterEvent } from '../../../../src/control-plane/scheduler/cluster-event.ts';
import { unresolvable } from '../../../../src/control-plane/scheduler/framework.ts';
import { nodeOf, podOf, type FakeApi } from '../../kubernetes/client/fake-api.ts';
import { runScheduler } from './bench.ts';
import { requests } from './world.ts';

const big = (more: object = {}, metadata: object = {}) => podOf('big', { ...requests('2'), nodeName: 'a', ...more }, metadata as never);
const TERMINATING = { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['slow'] };
const RELABELED = { labels: { app: 'a' } };

describe('a pod', () => {
  it("is left alone if it's another scheduler's, finished or terminating", async () => {
    const pods = [
      podOf('foreign', { schedulerName: 'other' }),
      { ...podOf('failed'), status: { phase: 'Failed' } },
      podOf('leaving', {}, TERMINATING),
    ];
    const { attempts, put, nodeOfPod } = await runScheduler([nodeOf('a'), ...pods]);
    await put(...pods, podOf('unnamed', { schedulerName: '' }));
    expect([attempts.length, nodeOfPod('unnamed')]).toEqual([1, 'a']);
  });

  it('is scheduled once its last gate is removed', async () => {
    const { put, nodeOfPod } = await runScheduler([nodeOf('a'), podOf('web', { schedulingGates: [{ name: 'g' }] })]);
    expect(nodeOfPod('web')).toBeUndefined();
    await put(podOf('web'));
    expect(nodeOfPod('web')).toBe('a');
  });

  it("leaves the queue when it's deleted, terminating or bound by another", async () => {
    const { api, put, metrics } = await runScheduler(['deleted', 'leaving', 'bound', 'waiting'].map((name) => podOf(name)));
    api.remove('pods', 'default/deleted');
    await put(podOf('leaving', {}, TERMINATING), podOf('bound', { nodeName: 'a' }));
    expect(metrics('scheduler_pending_pods{queue="unschedulable"}')).toEqual([expect.stringMatching(/ 1$/)]);
  });

  it('frees its node when a new pod takes its name', async () => {
    const { put, nodeOfPod } = await runScheduler([nodeOf('a'), big()]);
    await put(big({ nodeName: undefined }, { uid: 'successor' }));
    expect(nodeOfPod('big')).toBe('a');
  });

  it.each(['at the start', 'later'])('holds the node that its status nominates %s, until it is deleted', async (when) => {
    const held = podOf('held', { ...requests('2'), schedulerName: 'other' });
    const nominated = { ...held, status: { nominatedNodeName: 'a' } };
    const { api, put, nodeOfPod } = await runScheduler([nodeOf('a'), when === 'later' ? held : nominated]);
    await put(nominated, podOf('first', requests('2')));
    expect(nodeOfPod('first')).toBeUndefined();
    api.remove('pods', 'default/held');
    await put(podOf('second', requests('2')));
    expect(nodeOfPod('second')).toBe('a');
  });
});

describe('an unschedulable pod', () => {
  const seen = async (change: (api: FakeApi) => void) => {
    const events: string[] = [];
    const hint = (_pod: Pod, { resource, action }: ClusterEvent) => (events.push(`${action} ${resource}`), false);
    const interests = (['Node', 'AssignedPod', 'PersistentVolume'] as const).map((resource) => ({
      resource,
      actions: ['Add', 'Update', 'Delete'] as const,
      hint,
    }));
    const { api, run } = await runScheduler([nodeOf('a'), big(), podOf('foreign', { schedulerName: 'other' }), podOf('web')], {
      interests,
      filter: () => unresolvable('no'),
    });
    change(api);
    await run(100);
    return events;
  };
  const withStatus = (object: { status: object }, status: object) => ({ ...object, status: { ...object.status, ...status } });

  it.each([
    ['a new node', nodeOf('b'), ['Add Node']],
    ["a node's spec", nodeOf('a', { unschedulable: true }), ['Update Node']],
    ["a node's labels", nodeOf('a', {}, { zone: '1' }), ['Update Node']],
    ["a node's annotations", { ...nodeOf('a'), metadata: { ...nodeOf('a').metadata, annotations: { a: 'b' } } }, ['Update Node']],
    ["a node's capacity", withStatus(nodeOf('a'), { allocatable: {} }), ['Update Node']],
    ["a node's heartbeat", withStatus(nodeOf('a'), { conditions: [] }), []],
    ['a new pod on a node', podOf('new', { nodeName: 'a' }), ['Add AssignedPod']],
    ['a binding', podOf('foreign', { schedulerName: 'other', nodeName: 'a' }), ['Add AssignedPod']],
    ["a pod's labels", big({}, RELABELED), ['Update AssignedPod']],
    ['a resize', big(requests('1')), ['Update AssignedPod']],
    ["a pod's start", withStatus(big(), { phase: 'Running' }), []],
    ["a pod's end", withStatus(big(), { phase: 'Succeeded' }), ['Delete AssignedPod']],
    ['a new volume', { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'v' } }, ['Add PersistentVolume']],
  ])('is told about %s only if that could help it', async (_title, object, expected) => {
    expect(await seen((api) => api.put(object))).toEqual(expected);
  });

  it('is told about deletions', async () => {
    expect(await seen((api) => api.remove('nodes', 'a'))).toEqual(['Delete Node']);
    expect(await seen((api) => api.remove('pods', 'default/big'))).toEqual(['Delete AssignedPod']);
  });

  it.each([
    ['another pod has finished', [nodeOf('a'), big()], withStatus(big(), { phase: 'Succeeded' })],
    ['the node is uncordoned', [nodeOf('a', { unschedulable: true })], nodeOf('a')],
  ])('is bound after %s', async (_title, objects, change) => {
    const { put, nodeOfPod } = await runScheduler([...objects, podOf('web', requests('1'))]);
    await put(change);
    expect(nodeOfPod('web')).toBe('a');
  });
});

it("doesn't use a deleted node", async () => {
  const { api, put, nodeOfPod } = await runScheduler([nodeOf('a')]);
  api.remove('nodes', 'a');
  await put();
  await put(podOf('web'));
  expect(nodeOfPod('web')).toBeUndefined();
});

it('schedules nothing after it has stopped', async () => {
  const { stop, put, attempts } = await runScheduler([podOf('web'), nodeOf('a')], {
    preBind: async () => ({ code: 'Error', reasons: ['no'] }),
  });
  stop();
  await put();
  expect(attempts).toHaveLength(1);
});
