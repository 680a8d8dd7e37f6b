import { expect, test } from 'vitest';
import { visitorPath } from '../../../../../../src/ui/features/cluster/map/visitor-paths.ts';

const target = { x: 200, y: 0, width: 100, height: 20 };
const card = (x: number, y = 200) => ({ x, y, width: 100, height: 60 });
const obstacle = (x: number, width: number) => ({ x, y: 80, width, height: 60 });

test.each([
  ['below the target', card(200), [], 'M250 20v2H250V200', 250],
  ['on the left', card(0), [], 'M216 20v2H50V200', 50],
  ['on the right', card(400), [], 'M300 10H450V200', 450],
  ['that reaches just beyond the target', card(232), [], 'M300 10H316V200', 316],
  ['whose middle is behind another box', card(400), [obstacle(400, 60)], 'M300 10H484V200', 484],
  ['with other boxes beside it and below it', card(400), [card(300), card(400, 300)], 'M300 10H450V200', 450],
])('the line reaches the top of a card %s', (_, to, others, line, x) => {
  expect(visitorPath(target, to, [target, to, ...others])).toEqual({ line, x, y: 200 });
});

test('there is no line to a card that is wholly behind another box', () => {
  expect(visitorPath(target, card(400), [obstacle(400, 100)])).toBeUndefined();
});
