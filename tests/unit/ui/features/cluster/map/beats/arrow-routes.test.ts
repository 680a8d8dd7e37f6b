import { expect, it } from 'vitest';
import { beside, COSTS, Terrain } from '../../../../../../../src/ui/features/cluster/map/beats/arrow-routes.ts';

const above = { x: 100, y: 20, width: 80, height: 24 };
const below = { x: 100, y: 160, width: 80, height: 24 };

it('draws a straight arrow between the middles of two tiles, with its label beside it', () => {
  const terrain = new Terrain(300, 200);
  for (const tile of [above, below]) terrain.add(tile, COSTS.tile);
  const path = terrain.route(above, below);
  expect(path.join(' ')).toBe('140,44 140,160');
  expect(beside(path, 4).join(' ')).toBe('136,44 136,160');
  expect(terrain.placeLabel(path, 60, 18, [140, 100], false)).toEqual({ x: 73, y: 91, width: 60, height: 18 });
  // A label may lie on the blank part of a tile, but not on its text.
  for (const tile of [above, below]) terrain.add(tile, COSTS.text);
  expect(terrain.placeLabel(path, 280, 24, [140, 100], false)).toBeUndefined();
});

it('leads an arrow around text', () => {
  const terrain = new Terrain(300, 200);
  terrain.add({ x: 0, y: 90, width: 220, height: 16 }, COSTS.text);
  const path = terrain.route(above, below);
  const crossings = path.filter(([, y], at) => y < 90 && (path[at + 1]?.[1] ?? 0) > 90);
  expect(crossings.map(([x]) => x > 220)).toEqual([true]);
});

it('puts a label on its arrow if it may, and the next one clear of it', () => {
  const terrain = new Terrain(300, 200);
  const path = terrain.route(above, below);
  expect(terrain.placeLabel(path, 60, 18, [140, 100], true)).toEqual({ x: 110, y: 91, width: 60, height: 18 });
  expect(Math.abs(terrain.placeLabel(path, 60, 18, [140, 100], true)!.y - 91)).toBeGreaterThanOrEqual(18);
});
