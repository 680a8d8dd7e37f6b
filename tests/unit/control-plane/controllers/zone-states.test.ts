/** What the node lifecycle controller logs when its zones change. */
import { expect, it } from 'vitest';
import { zoneChangeLines, type ZoneState } from '../../../../src/control-plane/controllers/node-lifecycle/health.ts';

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
