import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { sitesIn, withSwitches } from '../../../../scripts/mutations/sites.mjs';

const CODE = `const isOn = true;
function clamp(n) {
  let limited = n;
  if (n > 5) limited = 5;
  return limited - 1;
}
[clamp(3), clamp(9)];`;

test('only the code inside functions is mutated', () => {
  expect(sitesIn(CODE).map(({ start, end, mutated }) => [CODE.slice(start, end), mutated])).toEqual([
    ['n > 5', 'false'],
    ['limited = 5', 'void 0'],
    ['limited - 1', '(limited) + (1)'],
  ]);
});

test.each([
  [undefined, [2, 4]],
  [0, [2, 8]],
  [1, [2, 8]],
  [2, [4, 6]],
])('switch %s turns on only its own mutation', (active, expected) => {
  const sites = sitesIn(CODE).map((site, id) => ({ ...site, id }));
  expect(runInNewContext(withSwitches(CODE, sites), { isMutated: (id: number) => id === active })).toEqual(expected);
});
