/** The parts of one lab, as its boots, resets and snapshots use them. Types only. */
import type { Certificates } from './certificates.ts';
import type { ClockSkews } from './clock-skews.ts';
import type { PlannedMachine } from '../spec/cluster-spec.ts';
import type { Events } from '../api/events.ts';
import type { LabOptions } from '../api/lab-options.ts';
import type { LabState } from '../state/lab-state.ts';
import type { LabTime } from '../state/lab-time.ts';
import type { Power } from './power.ts';
import type { Roster } from './roster.ts';
import type { Terminals } from '../workstation/terminals.ts';

export interface ClusterParts {
  readonly options: LabOptions;
  readonly state: LabState;
  readonly time: LabTime;
  readonly events: Events;
  readonly roster: Roster;
  readonly power: Power;
  readonly certificates: Certificates;
  readonly skews: ClockSkews;
  readonly terminals: Terminals;
  /** It's empty while one cluster is replacing another. */
  readonly plan: () => readonly PlannedMachine[];
  readonly setPlan: (plan: readonly PlannedMachine[]) => void;
  /** When the boot that is in progress began. */
  readonly bootWallMs: () => number | undefined;
  readonly onFaults: () => void;
  readonly isClosed: () => boolean;
}
