import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import {
  daemonPod,
  daemonsetStatus,
  daemonTolerations,
  nodeShouldRun,
  planDaemons,
  planRollingUpdate,
} from '../../../../../src/control-plane/controllers/daemonset/plan.ts';
import { ago, namesOf, NOW, templateOf, terminating } from '../workloads/bench.ts';
import { daemonOf, daemonSetOf, HASH, nodeOf, rolling } from './fixtures.ts';

const withPodSpec = (spec: object) => daemonSetOf({ template: templateOf('agent', spec) });
const standard = (name: string, effect = 'NoSchedule') => ({ key: `node.kubernetes.io/${name}`, operator: 'Exists', effect });
const justReady = { status: { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: ago(1) }] } };
const young = { creationTimestamp: ago(1) };

describe('a daemon pod', () => {
  const required = (...nodeSelectorTerms: object[]) => ({
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
  });
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['a'] }];

  it('selects its node by affinity, and has its revision, generation and tolerations', () => {
    const { metadata, spec } = daemonPod(
      daemonSetOf({}, { annotations: { 'deprecated.daemonset.template.generation': '3' } }),
      'a',
      'hash',
    );
    expect(metadata.labels).toEqual({ app: 'web', 'controller-revision-hash': 'hash', 'pod-template-generation': '3' });
    expect(spec?.affinity).toEqual(required({ matchFields }));
    expect(spec?.tolerations).toEqual([
      ...['not-ready', 'unreachable'].map((name) => standard(name, 'NoExecute')),
      ...['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable'].map((name) => standard(name)),
    ]);
  });

  it("has only its node in place of the template's required node affinity", () => {
    const affinity = { ...required({ matchExpressions: [{ key: 'disk', operator: 'Exists' }] }), podAffinity: {} };
    expect(daemonPod(withPodSpec({ affinity }), 'a', 'hash').spec?.affinity).toEqual({ ...required({ matchFields }), podAffinity: {} });
  });

  it('tolerates a missing network if it uses the host network', () => {
    expect(daemonTolerations(templateOf('agent', { hostNetwork: true }))).toContainEqual(standard('network-unavailable'));
  });

  it.each([
    [standard('unschedulable'), 6],
    [standard('unschedulable', 'NoExecute'), 7],
    [{ ...standard('unschedulable'), operator: 'Equal' }, 7],
    [standard('other'), 7],
  ])('with the toleration %j has %i in all', (toleration, count) => {
    expect(daemonTolerations(templateOf('agent', { tolerations: [toleration] }))).toHaveLength(count);
  });
});

it.each([
  [{}, nodeOf('a'), true, true],
  [{}, nodeOf('a', 'NoSchedule'), false, true],
  [{}, nodeOf('a', 'NoExecute'), false, false],
  [{}, nodeOf('a', 'PreferNoSchedule'), true, true],
  [
    {},
    nodeOf('a', '', { spec: { unschedulable: true, taints: [standard('unschedulable'), standard('not-ready', 'NoExecute')] } }),
    true,
    true,
  ],
  [{ tolerations: [{ operator: 'Exists' }] }, nodeOf('a', 'NoExecute'), true, true],
  [{ nodeSelector: { disk: 'ssd' } }, nodeOf('a'), false, false],
  [{ nodeName: 'a' }, nodeOf('a'), true, true],
  [{ nodeName: 'b' }, nodeOf('a'), false, false],
])('decides whether a pod with %j may start and stay on a node (case %#)', (spec, node, run, stay) => {
  expect(nodeShouldRun(withPodSpec(spec), node)).toEqual({ run, stay });
});

describe('keeping one pod on each node', () => {
  const unbound = (name: string, node: string, fields: object = {}) =>
    daemonOf(name, 'Pending', { spec: daemonPod(daemonSetOf(), node, HASH).spec!, ...fields });

  it.each<[string, string | undefined, Pod[], object]>([
    ['creates a missing pod', undefined, [], { create: ['a'] }],
    ['counts an unbound pod for its target node', undefined, [unbound('x', 'a')], {}],
    ['waits for a terminating pod', undefined, [daemonOf('a-1', 'Failed', terminating)], {}],
    [
      'deletes finished pods',
      undefined,
      [daemonOf('a-1', 'Failed'), daemonOf('a-2', 'Succeeded')],
      { remove: ['a-1', 'a-2'], failed: ['a-1'] },
    ],
    ['keeps the oldest of duplicates', undefined, [daemonOf('a-new', 'Ready', young), daemonOf('a-old')], { remove: ['a-new'] }],
    ['creates no pod on a NoSchedule node', 'NoSchedule', [], {}],
    ['keeps a pod on a NoSchedule node', 'NoSchedule', [daemonOf('a-1')], {}],
    ['deletes a pod on a NoExecute node', 'NoExecute', [daemonOf('a-1')], { remove: ['a-1'] }],
    [
      'deletes only the unbound pods of a node that is gone',
      'NoSchedule',
      [unbound('x', 'gone'), unbound('y', 'gone', terminating), daemonOf('gone-1')],
      { remove: ['x'] },
    ],
  ])('%s', (_title, effect, pods, expected) => {
    const { create, remove, failed } = planDaemons(daemonSetOf(), [nodeOf('a', effect)], pods);
    expect({ create, remove: namesOf(remove), failed: namesOf(failed) }).toEqual({ create: [], remove: [], failed: [], ...expected });
  });

  it('keeps one old and one new pod during a surge', () => {
    const pods = [daemonOf('a-new1'), daemonOf('a-new2', 'Ready', young), daemonOf('a-old1'), daemonOf('a-old2', 'Ready', young)];
    expect(namesOf(planDaemons(daemonSetOf(), [nodeOf('a')], pods, HASH).remove)).toEqual(['a-new2', 'a-old2']);
  });
});

it.each<[string, object, Pod[], string[]]>([
  ['one pod by default', {}, [daemonOf('c-old')], ['a-old']],
  ['as many pods as maxUnavailable allows', rolling({ maxUnavailable: 2 }), [daemonOf('c-old')], ['a-old', 'b-old']],
  ['a percentage, rounded up', rolling({ maxUnavailable: '34%' }), [daemonOf('c-old')], ['a-old', 'b-old']],
  ['unavailable pods first', rolling({ maxUnavailable: 2 }), [daemonOf('c-old', 'Running')], ['c-old', 'a-old']],
  ['no pod while a node has none', {}, [], []],
  ['no pod while one is terminating', {}, [daemonOf('c-old', 'Ready', terminating)], []],
  ["no pod while a new one isn't ready", {}, [daemonOf('c-new', 'Running')], []],
  ['no old pod while a new one waits for minReadySeconds', { minReadySeconds: 5 }, [daemonOf('c-new', 'Ready', justReady)], []],
  ['the next pod once a new one is available', { minReadySeconds: 1 }, [daemonOf('c-new', 'Ready', justReady)], ['a-old']],
  ['no pod under OnDelete', { updateStrategy: { type: 'OnDelete' } }, [daemonOf('c-old')], []],
])('a rolling update deletes %s', (_title, spec, ofThirdNode, expected) => {
  const nodes = [nodeOf('a'), nodeOf('b'), nodeOf('c'), nodeOf('tainted', 'NoSchedule')];
  expect(namesOf(planRollingUpdate(daemonSetOf(spec), nodes, [daemonOf('a-old'), daemonOf('b-old'), ...ofThirdNode], HASH, NOW))).toEqual(
    expected,
  );
});

describe('the status', () => {
  it('counts each eligible node by its oldest pod', () => {
    const longReady = { status: { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: ago(60) }] } };
    const pods = [
      daemonOf('a-new', 'Ready', longReady),
      daemonOf('b-new'),
      daemonOf('c-new'),
      daemonOf('d-new', 'Ready', young),
      daemonOf('d-old', 'Running'),
    ];
    const nodes = [...'abcde'].map((name) => nodeOf(name));
    expect(daemonsetStatus(daemonSetOf({ minReadySeconds: 30 }), nodes, pods, HASH, NOW)).toEqual({
      desiredNumberScheduled: 5,
      currentNumberScheduled: 4,
      updatedNumberScheduled: 3,
      numberReady: 3,
      numberAvailable: 1,
      numberUnavailable: 4,
      numberMisscheduled: 0,
      observedGeneration: 1,
    });
  });

  it('leaves out numberUnavailable if every pod is available', () => {
    expect(daemonsetStatus(daemonSetOf(), [nodeOf('a')], [daemonOf('a-new')], HASH, NOW)).not.toHaveProperty('numberUnavailable');
  });

  it.each(['NoSchedule', 'NoExecute'])('counts a pod on a node with an untolerated %s taint as misscheduled', (effect) => {
    expect(daemonsetStatus(daemonSetOf(), [nodeOf('a', effect), nodeOf('b', effect)], [daemonOf('a-new')], HASH, NOW)).toEqual({
      desiredNumberScheduled: 0,
      currentNumberScheduled: 0,
      numberReady: 0,
      numberMisscheduled: 1,
      observedGeneration: 1,
    });
  });
});
