import { expect, test } from 'vitest';
import { Zoom } from '../../../../../../src/ui/features/cluster/map/zoom.svelte.ts';

test('plus zooms in, minus and zero zoom out, and the browser keeps its own shortcut', () => {
  const zoom = new Zoom();
  const press = (key: string, ctrlKey = false) => {
    zoom.takeKey({ key, ctrlKey } as KeyboardEvent);
    return zoom.isNear;
  };
  expect([press('+'), press('-', true), press('a'), press('-'), press('='), press('0')]).toEqual([true, true, true, false, true, false]);
  zoom.step(1);
  zoom.fit();
  expect(zoom.isNear).toBe(false);
});
