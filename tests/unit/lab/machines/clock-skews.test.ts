import { describe, expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { faultText, groupFaults } from '../../../../src/ui/model/fault-groups.ts';
import { DAY_MS, openOnDay } from './open-on-day.ts';

describe('the faults', () => {
  it.each([
    [400 * DAY_MS, 'worker-1: clock 400 days ahead'],
    [-600_000, 'worker-1: clock 10 min behind'],
  ])('a skew of %i ms is listed until the machine loses its power', async (ms, text) => {
    const { lab } = await openOnDay(0, memoryStore());
    const counts: number[] = [];
    lab.on('faults', (faults) => counts.push(faults.length));
    await lab.machines.skew('worker-1', ms);
    expect(groupFaults([], lab.faults.list()).map(faultText)).toEqual([text]);
    await lab.machines.powerOff('worker-1');
    expect(counts).toEqual([1, 0]);
  });

  it('refuses a skew without a machine or beyond the calendar', async () => {
    const { lab } = await openOnDay(0, memoryStore());
    await expect(lab.faults.begin('skew-clock')).rejects.toThrow('skew-clock needs a place');
    await expect(lab.machines.skew('worker-1', 1e18)).rejects.toThrow('100,000 years at most');
  });
});
