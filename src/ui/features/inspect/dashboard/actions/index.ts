/** Every action of the dashboard, in the order of its buttons. A new one is a line here. */
import type { Action } from './action.ts';
import { remove } from './general.ts';
import { cordon, drain, uncordon } from './nodes.ts';
import { logs, shell } from './pods.ts';
import { pause, restart, resume, rollBack, runNow, scale, suspend, unsuspend } from './workloads.ts';

/** All of them; the page test tries each. */
export const ACTIONS: readonly Action[] = [
  scale,
  restart,
  pause,
  resume,
  rollBack,
  runNow,
  suspend,
  unsuspend,
  cordon,
  uncordon,
  drain,
  logs,
  shell,
  remove,
];

/** The actions for a kind. */
export const actionsFor = (kind: string): readonly Action[] => ACTIONS.filter(({ kinds }) => kinds === 'all' || kinds.includes(kind));
