/** The machines whose clocks are wrong. A skew lasts until the machine loses its power, so it isn't stored. */
import { ignoreFailure } from '#stdlib';
import type { Certificates } from './certificates.ts';
import type { MachineParts } from './machine-parts.ts';

/** A `Date` can't hold much more. */
const SKEW_MAX_MS = 100_000 * 365 * 24 * 60 * 60 * 1_000;

export interface ClockSkews {
  list(): (readonly [machine: string, skewMs: number])[];
  /** Implements `lab.machines.skew`. */
  set(machine: string, ms: number): Promise<void>;
  /** Follows a step of the lab's own clock on every running machine, as a time server would. That isn't a fault. */
  stepAll(ms: number): Promise<void>;
}

export function createClockSkews({ roster, power, faults }: MachineParts, certificates: Certificates): ClockSkews {
  const skews = new Map<string, number>();
  /** How far each machine's clock was stepped since it booted. */
  const steps = new Map<string, number>();
  faults.addSource(() => [...skews].map(([machine, skewMs]) => ({ kind: 'clock', machine, skewMs })));
  roster.onPowerCut.add((name) => {
    steps.delete(name);
    if (skews.delete(name)) faults.publish();
  });
  return {
    list: () => [...skews],
    async set(name, ms) {
      if (!Number.isFinite(ms)) throw new RangeError(`a clock is set ahead by a number of milliseconds, not ${ms}`);
      if (Math.abs(ms) > SKEW_MAX_MS) throw new RangeError('a clock can be off by 100,000 years at most');
      const machine = power.management(name);
      await Promise.all([
        machine.clockSkew(ms + (steps.get(name) ?? 0)),
        // A skewed clock issues certificates with wrong dates, so earlier certificate checks no longer count.
        ms !== 0 && ignoreFailure(certificates.forgetChecks(), 'the lab reports a failed save'),
      ]);
      if (power.running.get(name) !== machine) return;
      if (ms === 0) skews.delete(name);
      else skews.set(name, ms);
      faults.publish();
    },
    async stepAll(ms) {
      const stepped = [...power.running].map(([name, machine]) => {
        steps.set(name, (steps.get(name) ?? 0) + ms);
        return machine.clockSkew(steps.get(name)! + (skews.get(name) ?? 0));
      });
      await Promise.all(stepped);
    },
  };
}
