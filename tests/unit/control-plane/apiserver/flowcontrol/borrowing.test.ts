/** How two levels with 50 seats each, of which they may lend 40, divide them. */
import { expect, it } from 'vitest';
import { currentLimits, DemandMeter, seatBounds } from '../../../../../src/control-plane/apiserver/flowcontrol/borrowing.ts';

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

it('divides seats by shares, and bounds lending and borrowing by percentages', () => {
  const levels = [{ nominalConcurrencyShares: 1, lendablePercent: 50, borrowingLimitPercent: 10 }, { nominalConcurrencyShares: 2 }];
  expect(seatBounds(100, levels)).toEqual([
    { nominal: 34, lower: 17, upper: 37 },
    { nominal: 67, lower: 67, upper: 167 },
  ]);
});

it("measures each period's demand, and forgets a high one slowly", () => {
  const meter = new DemandMeter(1_000);
  meter.add(4, 1_000);
  meter.add(-4, 2_000);
  const first = meter.endPeriod({ peak: 0, average: 0, deviation: 0, smoothed: 0 }, 3_000);
  expect(first).toEqual({ peak: 4, average: 2, deviation: 2, smoothed: 4 });
  expect(meter.endPeriod(first, 3_000)).toBe(first);
  meter.add(1, 3_000);
  expect(meter.endPeriod(first, 4_000)).toEqual({ peak: 1, average: 1, deviation: 0, smoothed: expect.closeTo(3.931) });
});
