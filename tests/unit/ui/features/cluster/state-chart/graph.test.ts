import { describe, expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { hasCountdown, readGraph } from '../../../../../../src/ui/features/cluster/state-chart/graph.ts';

describe('a graph', () => {
  const graph = readGraph(
    createMachine({
      id: 'door',
      initial: 'shut',
      states: {
        shut: { on: { OPEN: 'open', PUSH: 'open', KNOCK: {} } },
        open: { initial: 'ajar', states: { ajar: { on: { PUSH: 'wide' } }, wide: {} }, after: { 5: 'shut' } },
        broken: {},
      },
      on: { KICK: '.broken' },
    }),
  );

  test('has the states and transitions of the definition, including those of a parent and of the root', () => {
    expect(graph).toEqual({
      states: ['shut', 'open.ajar', 'open.wide', 'broken'],
      parents: ['open'],
      edges: [
        { from: 'shut', to: 'broken', events: ['KICK'] },
        { from: 'open', to: 'broken', events: ['KICK'] },
        { from: 'shut', to: 'open', events: ['OPEN', 'PUSH'] },
        { from: 'open', to: 'shut', events: ['DELAY_ELAPSED'] },
        { from: 'open.ajar', to: 'open.wide', events: ['PUSH'] },
      ],
    });
  });

  test('has a countdown only for a delay that ends the state', () => {
    const waiting = { kind: 'pod', name: '', transitions: [], delay: { ms: 5, remainingMs: 1 } } as const;
    expect(['open.wide', 'shut'].map((state) => hasCountdown(graph, { ...waiting, state }))).toEqual([true, false]);
  });
});
