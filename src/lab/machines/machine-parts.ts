/** Builds the parts that a lab needs to run its machines: the stored state, the clock, the machines and their power switches. */
import { createEvents, type Events } from '../api/events.ts';
import { freshWallMs, type LabOptions } from '../api/lab-options.ts';
import { FaultList } from '../state/fault-list.ts';
import { createLabState, type LabState } from '../state/lab-state.ts';
import { createLabTime, latestWallMs, type LabTime } from '../state/lab-time.ts';
import { Listeners } from '../state/listeners.ts';
import type { StoredLab } from '../storage/lab-store.ts';
import { describeCourse } from '../workstation/course.ts';
import { BootStatus } from './boot-status.ts';
import { CertificateChecks } from './certificate-checks.ts';
import type { LabMachine } from './lab-machine.ts';
import { Power } from './power.ts';
import { createProvisioning } from './provisioning.ts';
import { createRoster, type Roster } from './roster.ts';
import { createStuckCalls } from './stuck-calls.ts';

export interface MachineParts {
  readonly options: LabOptions;
  readonly events: Events;
  readonly faults: FaultList;
  readonly state: LabState;
  readonly time: LabTime;
  readonly bootStatus: BootStatus;
  readonly certificateChecks: CertificateChecks;
  readonly roster: Roster;
  readonly power: Power;
}

/** Builds the parts from the stored state. No machine is powered on yet. */
export function createMachineParts(options: LabOptions, stored: StoredLab): MachineParts {
  const { dataCentre, course, realWallMs } = options;
  const events = createEvents();
  const state = createLabState(options.store, stored, events);
  const machines = new Map<string, LabMachine>();
  const stuck = createStuckCalls(machines);
  const time = createLabTime({
    keeper: dataCentre.time,
    events,
    state,
    wallMs: options.from ? stored.lastWallMs : Math.max(latestWallMs(stored, realWallMs()), freshWallMs(options)),
    realWallMs,
    rate: options.paused ? 0 : (options.rate ?? 1),
    untilAnyStuck: (step) => (dataCentre.onSilence ? stuck.untilAnyStuck(step) : step),
  });
  const provisioning = createProvisioning(state, course && describeCourse(course));
  const shared = {
    options,
    events,
    state,
    time,
    bootStatus: new BootStatus(options),
    certificateChecks: new CertificateChecks(options, state, time),
  };
  const roster = createRoster(machines, { ...shared, stuck, provisioning, onMachineBooted: new Listeners(), onPowerCut: new Listeners() });
  roster.replace(stored.plan);
  return { ...shared, faults: new FaultList(events), roster, power: new Power(state, roster, provisioning) };
}
