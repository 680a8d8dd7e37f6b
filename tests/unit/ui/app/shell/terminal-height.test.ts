import { expect, test } from 'vitest';
import { showsStrip, stepTerminal } from '../../../../../src/ui/app/shell/terminal-height.ts';
import { pageAt } from '../../state/router/fixtures.ts';

test.each([
  [3, 344],
  [-1, 152],
  [Infinity, 800],
  [-Infinity, 30],
])('%d steps from 200 px make the terminal of a page of 1,000 px %i px high', (steps, heightPx) => {
  const views = pageAt('');
  stepTerminal(views, steps, 200, 1_000);
  expect([views.terminals.heightPx, showsStrip(views)]).toEqual([heightPx, false]);
});

test('in a lesson, the strip replaces a scene that has no room, and one step down brings the scene back', () => {
  const views = pageAt('', 'lesson');
  views.layout.startStep('scene');
  const hasStripAfter = (steps: number): boolean => {
    stepTerminal(views, steps, 700, 1_000);
    return showsStrip(views);
  };
  expect([1, 2, 1, -1].map(hasStripAfter)).toEqual([false, true, true, false]);
});
