/** What the node lifecycle controller logs when its zones change. */
import { describe, expect, it } from 'vitest';
import type { Node } from '#api';
import {
  evictionRate,
  planTaints,
  unknownConditions,
  zoneChangeLines,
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
  [['Normal'], ['PartialDisruption'], ['newState="PartialDisruption"']],
  [['Normal', 'Normal'], ['Normal', 'FullDisruption'], ['zone="z1" newState="FullDisruption"']],
  [['Normal'], ['FullDisruption'], ['Entering master disruption mode']],
  [['FullDisruption'], ['FullDisruption'], []],
  [['FullDisruption'], ['Normal'], ['Exiting master disruption mode']],
])('a change from %j to %j logs %j', (before, now, parts) => {
  expect(zoneChangeLines(zones(before), zones(now))).toEqual(parts.map((part): unknown => expect.stringContaining(part)));
});
