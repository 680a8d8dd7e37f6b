/** How two levels with 50 seats each, of which they may lend 40, divide them. */
import { expect, it } from 'vitest';
import { currentLimits } from '../../../../../src/control-plane/apiserver/flowcontrol/borrowing.ts';

it.each([
  ['both are idle', [0, 0, 0], [0, 50, 50]],
  ['one is flooded', [0, 500, 0], [0, 90, 10]],
  ['the lender needs some again', [0, 500, 30], [0, 70, 30]],
  ['both are flooded', [0, 500, 60], [0, 50, 50]],
  ['exempt requests take some', [40, 500, 60], [40, 30, 30]],
  ['exempt requests take all', [200, 500, 60], [200, 10, 10]],
])('when %s', (_, demands, limits) => {
  const claims = demands.map((seats, index) => ({
    isExempt: index === 0,
    bounds: index === 0 ? { nominal: 0, lower: 0, upper: 100 } : { nominal: 50, lower: 10, upper: 150 },
    demand: { peak: seats, average: seats, deviation: 0, smoothed: seats },
  }));
  expect(currentLimits(claims)).toEqual(limits);
});
