import { describe, expect, test } from 'vitest';
import { layoutFor, naturalLayout, TILE_PX, zoomedInLayout, type RowNeeds } from '../../../../../../src/ui/features/cluster/map/layout.ts';

const NODE = { hasServer: false, hasEtcd: false, loops: 0, fronts: 0, agents: 3, mayHavePods: true, hasVersions: false, podLines: () => 0 };
const planes = (machines: number, hasEtcd = true): RowNeeds => ({
  ...NODE,
  role: 'control-plane',
  machines,
  hasServer: true,
  loops: 2,
  hasEtcd,
});
const stores = (machines: number): RowNeeds => ({ ...NODE, role: 'etcd', machines, hasEtcd: true, agents: 0, mayHavePods: false });
const workers = (machines: number, lines = 0): RowNeeds => ({ ...NODE, role: 'worker', machines, podLines: () => lines });

const LAB = { hasVisitors: true, hasSeats: true };
const CLUSTERS = [
  [planes(1), workers(1)],
  [planes(3), workers(3)],
  [planes(3, false), stores(3), workers(3)],
  [planes(5), workers(14)],
  [planes(5, false), stores(5), workers(47)],
];
const range = (from: number, to: number, step: number): number[] =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, at) => from + at * step);
const SIZES = [320, 360, 599, 600, 760, 979, 980, 1366, 1920, 3840].flatMap((width) =>
  range(60, 1_000, 47).map((height) => ({ width, height })),
);

describe('the layout of the map', () => {
  test('has large tiles and a margin for three and three machines in the Lab on a laptop', () => {
    const { sizes, marginPx, rows } = layoutFor({ width: 1366, height: 492 }, [planes(3), workers(3)], LAB);
    expect(sizes.tile).toBeGreaterThanOrEqual(36);
    expect(marginPx).toBeGreaterThan(0);
    expect(rows.map(({ columns }) => columns)).toEqual([3, 3]);
  });

  test('gives up system pods, the legend, the names of agents and logs, in that order', () => {
    const order = ['systemPods', 'legend', 'planeAgents', 'log'] as const;
    const seen = new Set<string>();
    for (let height = 800; height > 200; height--) {
      const layout = layoutFor({ width: 1280, height }, [planes(3), workers(3, 2)], { hasLogs: true });
      const kept = order.filter((detail) => layout[detail]);
      expect(kept, `at ${height} px`).toEqual(order.slice(order.length - kept.length));
      seen.add(kept[0] ?? 'none');
    }
    expect([...seen]).toEqual([...order, 'none']);
  });

  test('has logs and a legend only if they are asked for, and no legend on a phone', () => {
    const rows = [planes(3), workers(3)];
    expect(layoutFor({ width: 1028, height: 900 }, rows)).toMatchObject({ log: false, legend: false });
    expect(layoutFor({ width: 600, height: 900 }, rows, { hasLogs: true })).toMatchObject({ log: true, legend: true });
    expect(layoutFor({ width: 599, height: 900 }, rows, { hasLogs: true })).toMatchObject({ log: true, legend: false });
  });

  test("doesn't change when the first pods arrive", () => {
    for (const size of SIZES)
      for (const machines of [3, 14])
        expect(layoutFor(size, [planes(3), workers(machines, 1)], LAB)).toEqual(layoutFor(size, [planes(3), workers(machines, 0)], LAB));
  });

  test('gives spare height to the tiles of a few parts, and not to pods that may come', () => {
    const layoutOf = (isFew: boolean) => layoutFor({ width: 912, height: 560 }, [planes(3), workers(3)], { isFew });
    expect([layoutOf(false).rows[1]!.podLines, layoutOf(true).rows[1]!.podLines]).toEqual([2, 1]);
    expect(layoutOf(true).sizes.tile).toBeGreaterThan(layoutOf(false).sizes.tile);
  });

  test.each([
    ['the visitors', 912, { hasVisitors: true }, 34],
    ['the seats below their row', 912, { hasSeats: true }, 26],
    ['the seats in the margin', 1366, { hasSeats: true }, 0],
  ])('keeps the height that is needed for %s', (_, width, extras, addedPx) => {
    const rows = [planes(3), workers(3)];
    expect(naturalLayout(width, rows, extras, 32).heightPx - naturalLayout(width, rows, {}, 32).heightPx).toBe(addedPx);
  });

  test.each([
    ['a phone', 360, [3, 3], [planes(3), workers(3)]],
    ['external etcd', 760, [3, 3, 3], [planes(3, false), stores(3), workers(3)]],
    ['five control plane nodes on a phone', 360, [3, 3], [planes(5), workers(3)]],
    ['fourteen worker nodes', 892, [5, 7], [planes(5), workers(14)]],
  ])('wraps a row only if it has to, and into even lines: %s', (_, width, columns, rows) => {
    expect(layoutFor({ width, height: 494 }, rows).rows.map((row) => row.columns)).toEqual(columns);
  });

  test('is never wider than the space', () => {
    for (const size of SIZES)
      for (const cluster of CLUSTERS)
        for (const { rows, marginPx, contentPx } of [layoutFor(size, cluster, LAB), zoomedInLayout(size, cluster, LAB)]) {
          const widestPx = Math.max(...rows.map(({ columns, widthPx, gapPx }) => columns * widthPx + (columns - 1) * gapPx));
          expect(widestPx, `at ${size.width} px`).toBeLessThanOrEqual(contentPx);
          expect(marginPx + contentPx, `at ${size.width} px`).toBeLessThanOrEqual(size.width - 16);
        }
  });

  test('is taller than the space only with the smallest tiles and the fewest details', () => {
    const densest = { sizes: { tile: TILE_PX.least }, systemPods: false, legend: false, planeAgents: false, log: false };
    const tooTall = SIZES.flatMap((size) =>
      CLUSTERS.map((cluster) => layoutFor(size, cluster, { ...LAB, hasLogs: true })).filter(
        ({ heightPx, footPx }) => heightPx + footPx > size.height,
      ),
    );
    expect(tooTall.length).toBeGreaterThan(0);
    for (const layout of tooTall) expect(layout).toMatchObject(densest);
  });

  test("keeps every line of the learner's pods, however low the map is", () => {
    for (const width of [360, 892])
      for (const height of [60, 494, 2_000])
        for (const machines of [3, 55]) expect(layoutFor({ width, height }, [planes(3), workers(machines, 9)]).rows[1]!.podLines).toBe(9);
  });

  test('shows all parts on wide cards when zoomed in', () => {
    const near = zoomedInLayout({ width: 360, height: 300 }, [planes(3), workers(20, 4)], { hasLogs: true });
    expect(near).toMatchObject({ log: true, systemPods: true, planeAgents: true });
    expect(near.rows).toMatchObject([
      { columns: 1, widthPx: 344 },
      { columns: 1, widthPx: 344, podLines: 4 },
    ]);
  });
});
