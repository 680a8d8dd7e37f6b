import { expect, test } from 'vitest';
import { casesOf, LOSSES } from '../../../../../../src/ui/features/cluster/compare/cases.ts';
import { machinesOf, PAIRS, pairLabels, switchesOf, type ComparedShape } from '../../../../../../src/ui/features/cluster/compare/shapes.ts';

const shape = (topology: 'stacked' | 'external', controlPlanes: number, etcdMembers = controlPlanes): ComparedShape => ({
  topology,
  controlPlanes,
  etcdMembers,
  workers: 1,
});

test.each([
  ['three, stacked', shape('stacked', 3), 3, 'works noQuorum noQuorum works'],
  ['three, external', shape('external', 3), 6, 'works oneServer noQuorum works'],
  ['five, stacked', shape('stacked', 5), 5, 'works works works works'],
  ['four, stacked', shape('stacked', 4), 4, 'works noQuorum noQuorum noQuorum'],
  ['two, stacked', shape('stacked', 2), 2, 'noQuorum noQuorum noQuorum noQuorum'],
  ['one', shape('stacked', 1), 1, 'noQuorum noQuorum noQuorum noQuorum'],
  ['two with five hosts of etcd', shape('external', 2, 5), 7, 'works noServer works oneServer'],
  ['one with three hosts of etcd', shape('external', 1, 3), 4, 'noServer noServer noQuorum noServer'],
  ['three with one host of etcd', shape('external', 3, 1), 4, 'noQuorum oneServer noQuorum noQuorum'],
])('%s: machines, and what it survives', (_, compared, machines, outcomes) => {
  expect(machinesOf(compared).steering).toHaveLength(machines);
  expect(LOSSES.map((loss) => casesOf(compared)[loss].outcome).join(' ')).toBe(outcomes);
});

test('sides are named by what differs', () => {
  expect(pairLabels(PAIRS.topology).names).toEqual(['Stacked', 'External']);
  expect(pairLabels(PAIRS.members).names).toEqual(['3 members', '5 members']);
  expect(pairLabels([shape('external', 2, 3), shape('external', 3)]).names).toEqual(['Left', 'Right']);
});

test('an only control plane shares the switch of the first, and a switch of one side says so', () => {
  expect(switchesOf([shape('stacked', 2), shape('external', 1)])).toEqual([
    { name: 'control-plane-1' },
    { name: 'control-plane-2', only: 0 },
    { name: 'etcd-1', only: 1 },
  ]);
});
