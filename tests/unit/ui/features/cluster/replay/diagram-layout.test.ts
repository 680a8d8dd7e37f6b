import { describe, expect, test } from 'vitest';
import { layOutDiagram, layOutRow } from '../../../../../../src/ui/features/cluster/replay/diagram-layout.ts';
import { election, recordingOf } from './fixtures.ts';

describe('the diagram', () => {
  const recording = recordingOf(election(), 2_000);

  test("shows only the current phase's messages and lanes if not all lanes fit", () => {
    expect(layOutDiagram(recording, 4, 800).indexes).toEqual([0, 1, 2, 3, 4]);
    const narrow = layOutDiagram(recording, 4, 200);
    expect([narrow.indexes, narrow.lanes.map(({ id }) => id), narrow.width]).toEqual([[4], ['b', 'c'], 200]);
  });

  test.each([300, 800])('keeps all words inside its %i pixels', (width) => {
    const diagram = layOutDiagram(recording, 0, width);
    const rows = recording.steps.map((step) => layOutRow(step, diagram, 'not delivered', (text) => text.length * 7));
    for (const { x, width: own } of rows.flatMap(({ label, asides, marks }) => [...(label ? [label] : []), ...asides, ...marks])) {
      expect(x - own / 2).toBeGreaterThanOrEqual(diagram.gutter - 0.01);
      expect(x + own / 2).toBeLessThanOrEqual(width + 0.01);
    }
  });
});
