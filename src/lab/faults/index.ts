/**
 * All faults, in teaching order. The page's menus, `lab.faults.begin` and randomized simulations use this list.
 * Start reading at fault.ts.
 */
import { cutAllPower } from './cut-all-power.ts';
import { cutOneWay } from './cut-one-way.ts';
import { damagedDisk } from './damaged-disk.ts';
import { expireCertificates, expireControlPlaneCertificates } from './expire-certificates.ts';
import type { FaultPlace, Lab } from '../api/lab.ts';
import type { Fault } from './fault.ts';
import { freezeMachine } from './freeze-machine.ts';
import { freeze } from './freeze.ts';
import { fullDisk } from './full-disk.ts';
import { isolate } from './isolate.ts';
import { kill } from './kill.ts';
import { lossyLinks } from './lossy-links.ts';
import { noisyClient } from './noisy-client.ts';
import { powerOff } from './power-off.ts';
import { readOnlyDisk } from './read-only-disk.ts';
import { skewClock } from './skew-clock.ts';
import { slowDisk } from './slow-disk.ts';
import { slowLinks } from './slow-links.ts';
import { stop } from './stop.ts';

export type { Fault, FaultAction, FaultContext } from './fault.ts';
export { isolateMachines } from './link-faults.ts';
export { SLOW_DISK_MS } from '../storage/disk-latency.ts';

export const faults: readonly Fault[] = [
  powerOff,
  cutAllPower,
  freezeMachine,
  kill,
  stop,
  freeze,
  isolate,
  cutOneWay,
  slowLinks,
  lossyLinks,
  slowDisk,
  fullDisk,
  readOnlyDisk,
  damagedDisk,
  skewClock,
  expireControlPlaneCertificates,
  expireCertificates,
  noisyClient,
];

/** The target for faults that affect the whole cluster. */
const EVERYWHERE: FaultPlace = { machine: '' };

function faultNamed(name: string, place: FaultPlace): Fault {
  const found = faults.find((fault) => fault.name === name);
  if (!found) throw new Error(`there is no fault "${name}"; the faults are ${faults.map((fault) => fault.name).join(', ')}`);
  if (found.of !== 'cluster' && place === EVERYWHERE) throw new Error(`${name} needs a place, such as { machine: "worker-1" }`);
  if (found.of === 'component' && place.component === undefined)
    throw new Error(`${name} affects a component, so it needs both a machine and a component`);
  if (place.latencyMs !== undefined && !found.maxLatencyMs) throw new Error(`${name} doesn't take latencyMs`);
  return found;
}

/** Implements `lab.faults.begin` and `lab.faults.end`. `lab` returns the lab that they belong to. */
export const faultActions = (lab: () => Lab): Pick<Lab['faults'], 'begin' | 'end'> => ({
  begin: async (name, place = EVERYWHERE) => faultNamed(name, place).act(lab(), place),
  async end(name, place = EVERYWHERE) {
    const { remedy } = faultNamed(name, place);
    if (!remedy) throw new Error(`${name} is a one-time action, so there is nothing to end`);
    await remedy.act(lab(), place);
  },
});
