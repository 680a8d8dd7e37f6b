/** What the node lifecycle controller logs when its zones change. */
import { describe, expect, it } from 'vitest';
import type { Lease, Node } from '#api';
import {
  evictionRate,
  observeNode,
  planTaints,
  unknownConditions,
  zoneChangeLines,
  zoneOf,
  zoneStateOf,
  type ZoneState,
} from '../../../../../src/control-plane/controllers/node-lifecycle/health.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';

describe('node health', () => {
  const node = (ready: string, taints: object[] = [], spec: object = {}) =>
    ({ ...nodeOf('n', { taints, ...spec }), status: { conditions: [{ type: 'Ready', status: ready }] } }) as unknown as Node;
  const keys = (planned: readonly { key: string; effect: string }[] | undefined) =>
    planned?.map(({ key, effect }) => `${key.replace('node.kubernetes.io/', '')}:${effect}`);

  it.each([
    ['a ready node', node('True'), true, undefined],
    ['a node that is not ready', node('False'), true, ['not-ready:NoSchedule', 'not-ready:NoExecute']],
    ['a silent node over the rate', node('Unknown'), false, ['unreachable:NoSchedule']],
    [
      'a node that fell silent',
      node('Unknown', [{ key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }]),
      false,
      ['unreachable:NoSchedule', 'unreachable:NoExecute'],
    ],
    [
      'a node that came back',
      node('True', [
        { key: 'own', effect: 'NoSchedule' },
        { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' },
      ]),
      false,
      ['own:NoSchedule'],
    ],
    ['a node with a NoExecute taint of its own', node('True', [{ key: 'own', effect: 'NoExecute' }]), true, undefined],
    ['an uncordoned node', node('True', [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }]), true, []],
    [
      'a node that has its taints',
      node(
        'False',
        ['NoSchedule', 'NoExecute'].map((effect) => ({ key: 'node.kubernetes.io/not-ready', effect })),
      ),
      true,
      undefined,
    ],
    ['a cordoned node', node('True', [], { unschedulable: true }), true, ['unschedulable:NoSchedule']],
  ] as const)('taints %s', (_name, given, mayEvict, expected) => expect(keys(planTaints(given, mayEvict, 'now'))).toEqual(expected));

  it('says whether a silent node ever spoke', () => {
    const conditions = unknownConditions(node('True'), 'now');
    expect(conditions.map(({ type, status, reason }) => `${type} ${status} ${reason}`)).toEqual([
      'Ready Unknown NodeStatusUnknown',
      'MemoryPressure Unknown NodeStatusNeverUpdated',
      'DiskPressure Unknown NodeStatusNeverUpdated',
      'PIDPressure Unknown NodeStatusNeverUpdated',
    ]);
    const again = { ...node('True'), status: { conditions: [...conditions] } } as Node;
    expect(unknownConditions(again, 'later')).toBe(again.status!.conditions);
  });

  it.each([
    [['True', 'True', 'False'], 'Normal', 0.1],
    [['False', 'False', 'True'], 'Normal', 0.1],
    [['False', 'Unknown', 'False', 'True', 'True'], 'PartialDisruption', 0],
    [['Unknown', 'False'], 'FullDisruption', 0.1],
  ] as const)('judges a zone of %j as %s', (states, state, rate) => {
    expect(zoneStateOf(states)).toBe(state);
    expect(evictionRate(state, states.length)).toBe(rate);
  });
});

const zones = (states: ZoneState[]): Map<string, ZoneState> => new Map(states.map((state, index) => [`z${index}`, state]));

it.each<[ZoneState[], ZoneState[], string[]]>([
  [[], ['Normal'], ['zone="z0" newState="Normal"']],
  [['Normal'], ['Normal'], []],
  [['FullDisruption'], [], []],
  [['Normal'], ['PartialDisruption'], ['newState="PartialDisruption"']],
  [['Normal', 'Normal'], ['Normal', 'FullDisruption'], ['zone="z1" newState="FullDisruption"']],
  [['Normal'], ['FullDisruption'], ['Entering master disruption mode']],
  [['FullDisruption'], ['FullDisruption'], []],
  [['FullDisruption'], ['Normal'], ['Exiting master disruption mode']],
])('a change from %j to %j logs %j', (before, now, parts) => {
  expect(zoneChangeLines(zones(before), zones(now))).toEqual(parts.map((part): unknown => expect.stringContaining(part)));
});

it.each([
  [0, 0, 'Normal'],
  [10, 20, 'Normal'],
  [11, 20, 'PartialDisruption'],
])('a zone with %i of %i nodes down is %s', (down, all, state) => {
  expect(zoneStateOf(Array.from({ length: all }, (_, at) => (at < down ? 'False' : 'True')))).toBe(state);
});

it('only a zone of more than 50 nodes still evicts in a partial disruption', () => {
  expect([50, 51].map((nodes) => evictionRate('PartialDisruption', nodes))).toEqual([0, 0.01]);
});

it.each([
  [{}, ''],
  [{ 'topology.kubernetes.io/zone': 'a' }, ':\0:a'],
  [{ 'topology.kubernetes.io/region': 'eu' }, 'eu:\0:'],
])('the labels %j give the zone %j', (labels, zone) => {
  expect(zoneOf({ metadata: { labels } } as Node)).toBe(zone);
});

it.each([
  ['nothing new', '2', 'a', 0],
  ['a renewed Lease', '3', 'a', 7],
  ['an older Lease', '1', 'a', 0],
  ['a new status heartbeat', '2', 'b', 7],
])('%s sets the probe time', (_, renewTime, lastHeartbeatTime, probedMs) => {
  const node = { status: { conditions: [{ type: 'Ready', lastHeartbeatTime }] } } as Node;
  const previous = { probedMs: 0, renewTime: '2', readyHeartbeat: 'a' };
  expect(observeNode(previous, node, { spec: { renewTime } } as Lease, 7).probedMs).toBe(probedMs);
});

it.each([
  ['are all missing', []],
  ['are all present', ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure']],
])('conditions that %s become Unknown', (_, types) => {
  const node = { metadata: {}, status: { conditions: types.map((type) => ({ type, status: 'False' })) } } as Node;
  expect(unknownConditions(node, 'now').map(({ status }) => status)).toEqual(['Unknown', 'Unknown', 'Unknown', 'Unknown']);
});
