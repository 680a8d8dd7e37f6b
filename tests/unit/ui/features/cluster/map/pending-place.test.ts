/** The card for pods without a node goes where it covers no machine or note. */
import { expect, test } from 'vitest';
import { pendingPlace } from '../../../../../../src/ui/features/cluster/map/pending-place.ts';

const card = (x: number, y: number) => ({ x, y, width: 340, height: 210 });
const placeOn = (cards: Record<string, ReturnType<typeof card>>, widthPx: number, hasNotes = false) =>
  pendingPlace({ boxes: new Map(Object.entries(cards)), row: ['cp'], widthPx, hasNotes });

test('it goes left of the control plane, unless the notes are there', () => {
  expect(placeOn({ cp: card(280, 100) }, 900)).toEqual({ x: 26, y: 100, width: 236 });
  expect(placeOn({ cp: card(280, 100) }, 900, true)).toEqual({ x: 638, y: 100, width: 236 });
  expect(placeOn({ cp: card(280, 100) }, 806, true)).toEqual({ x: 638, y: 100, width: 150 });
  expect(placeOn({ cp: card(280, 100) }, 805, true)).toBeUndefined();
});

test('it has no place on a narrow map, or before the machines are measured', () => {
  expect(placeOn({ cp: card(8, 100) }, 360)).toBeUndefined();
  expect(placeOn({}, 900)).toBeUndefined();
});
