/** All texts of the page by region, as types: what a complete language has to say. English is the pattern. */
import type { english as address } from './en/address.ts';
import type { english as compare } from './en/compare.ts';
import type { english as explanations } from './en/explanations.ts';
import type { english as etcd } from './en/etcd.ts';
import type { english as faults } from './en/faults.ts';
import type { english as dashboard } from './en/dashboard.ts';
import type { english as dashboardActions } from './en/dashboard-actions.ts';
import type { english as dashboardObjects } from './en/dashboard-objects.ts';
import type { english as frame } from './en/frame.ts';
import type { english as happenings } from './en/happenings.ts';
import type { english as help } from './en/help.ts';
import type { english as lab } from './en/lab.ts';
import type { english as learn } from './en/learn.ts';
import type { english as map } from './en/map.ts';
import type { english as offline } from './en/offline.ts';
import type { english as panel } from './en/panel.ts';
import type { english as states } from './en/states.ts';
import type { english as status } from './en/status.ts';
import type { english as teach } from './en/teach.ts';
import type { english as terminal } from './en/terminal.ts';
import type { english as story } from './en/story.ts';
import type { english as time } from './en/time.ts';
import type { english as topology } from './en/topology.ts';
import type { english as trace } from './en/trace.ts';
import type { english as reasons } from './en/reasons.ts';
import type { english as without } from './en/without.ts';
import type { english as work } from './en/work.ts';

/** Each region's texts. A missing one does not pass the type checker. */
export interface Catalogue {
  readonly address: typeof address;
  readonly compare: typeof compare;
  readonly explanations: typeof explanations;
  readonly etcd: typeof etcd;
  readonly faults: typeof faults;
  readonly dashboard: typeof dashboard;
  readonly dashboardActions: typeof dashboardActions;
  readonly dashboardObjects: typeof dashboardObjects;
  readonly frame: typeof frame;
  readonly happenings: typeof happenings;
  readonly help: typeof help;
  readonly lab: typeof lab;
  readonly learn: typeof learn;
  readonly map: typeof map;
  readonly offline: typeof offline;
  readonly panel: typeof panel;
  readonly states: typeof states;
  readonly status: typeof status;
  readonly teach: typeof teach;
  readonly terminal: typeof terminal;
  readonly story: typeof story;
  readonly time: typeof time;
  readonly topology: typeof topology;
  readonly trace: typeof trace;
  readonly reasons: typeof reasons;
  readonly without: typeof without;
  readonly work: typeof work;
}
