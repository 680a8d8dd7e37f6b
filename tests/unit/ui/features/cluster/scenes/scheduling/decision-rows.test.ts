import { expect, test } from 'vitest';
import type { decisions } from '#lab';
import { filterTableOf, scoreTableOf } from '../../../../../../../src/ui/features/cluster/scenes/scheduling/decision-rows.ts';

const score = (name: string, total: number, NodeAffinity: number) => ({
  name,
  total,
  byPlugin: { TaintToleration: 300, NodeAffinity, NodeResourcesFit: 80 },
});
const DECISION: decisions.Scheduling = {
  node: 'worker-10',
  wanted: [0, 0],
  nodes: {},
  filters: ['NodeUnschedulable', 'TaintToleration', 'NodePorts', 'NodeResourcesFit'],
  scores: [score('worker-1', 380, 0), score('worker-10', 580, 200), score('worker-3', 480, 100)],
  rejected: { 'worker-2': { plugin: 'NodePorts', reasons: ['no free ports'] } },
};

test('the filters are the usual ones and those that rejected a node, with a row for each node', () => {
  const { columns, rows } = filterTableOf(DECISION);
  expect(columns).toEqual(['TaintToleration', 'NodePorts', 'NodeResourcesFit']);
  expect(rows.map(({ nodes, rejection }) => `${nodes.join()} ${rejection?.plugin ?? 'fits'}`)).toEqual([
    'worker-1 fits',
    'worker-2 NodePorts',
    'worker-3 fits',
    'worker-10 fits',
  ]);
});

test('the best node comes first, a plugin that tells nodes apart has a column, and each row adds up', () => {
  expect(scoreTableOf(DECISION)).toEqual({
    columns: ['NodeAffinity', 'NodeResourcesFit'],
    rows: [
      { name: 'worker-10', points: [200, 80], other: 300, total: 580 },
      { name: 'worker-3', points: [100, 80], other: 300, total: 480 },
      { name: 'worker-1', points: [0, 80], other: 300, total: 380 },
    ],
  });
});
