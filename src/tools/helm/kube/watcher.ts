/**
 * `--wait=watcher`, which waits until every object has the wanted status. Helm watches all of them at once. The lab watches the first one
 * that is still open, and reads the others between watches.
 */
import type { Deployment, Pod, StatefulSet } from '#api';
import type { KubeObject } from '#apimachinery';
import { waitFor, type Session } from '#kubectl';
import { HelmError } from '../command.ts';
import { DeadlineError, isOutage, withDeadline } from './abort.ts';
import { listSelected } from './ready.ts';
import { getLive, type Resource } from './resources.ts';
import {
  crashStatus,
  failsWithItsPods,
  readHookStatus,
  readStatus,
  readStatusWithJobs,
  type ObjectStatus,
  type StatusReader,
} from './status.ts';

/** The longest time between two readings of all objects. */
const READ_EVERY_MS = 2_000;
/** The timeout that `--timeout 0` stands for. */
const DEFAULT_TIMEOUT_MS = 30_000;

const UNKNOWN: ObjectStatus = { state: 'Unknown', message: '' };
const NOT_FOUND: ObjectStatus = { state: 'NotFound', message: 'Resource not found' };

interface Goal {
  readonly read: StatusReader;
  readonly wanted: ObjectStatus['state'];
  /** The states in which an object is no longer waited for. */
  readonly final: readonly ObjectStatus['state'][];
  /** What the error says about an object that doesn't have the wanted state. */
  readonly complaint: string;
}

const readiness = (read: StatusReader): Goal => ({ read, wanted: 'Current', final: ['Current', 'Failed'], complaint: 'not ready' });
const ABSENCE: Goal = { read: readStatus, wanted: 'NotFound', final: ['NotFound'], complaint: 'still exists' };

const statusOf = (session: Session, { read }: Goal, { api }: Resource, live: KubeObject | undefined): ObjectStatus =>
  live ? read(api, live, session.nowMs()) : NOT_FOUND;

async function fetchStatus(session: Session, goal: Goal, resource: Resource): Promise<ObjectStatus> {
  const live = await getLive(session, resource);
  const status = statusOf(session, goal, resource, live);
  if (status.state !== 'InProgress' || !failsWithItsPods(resource.api)) return status;
  const owner = live as StatefulSet;
  return crashStatus(await listSelected<Pod>(session, 'pods', owner, owner.spec?.selector)) ?? status;
}

/** Reads all statuses. If an object is still open, it watches that one for a while and returns false. */
async function advance(session: Session, goal: Goal, statuses: Map<Resource, ObjectStatus>): Promise<boolean> {
  for (const resource of statuses.keys()) statuses.set(resource, await fetchStatus(session, goal, resource));
  const [open] = [...statuses].find(([, { state }]) => !goal.final.includes(state)) ?? [];
  if (!open) return true;
  const { namespace, name } = open.object.metadata;
  await waitFor(session, { resource: open.api, namespace, name }, READ_EVERY_MS, (live) =>
    goal.final.includes(statusOf(session, goal, open, live).state),
  );
  return false;
}

/** Throws HelmError with a line for each object that hasn't reached the goal. */
async function watchUntil(goal: Goal, session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> {
  const statuses = new Map(resources.map((resource) => [resource, UNKNOWN]));
  const timeout: string[] = [];
  try {
    await withDeadline(session, timeoutMs || DEFAULT_TIMEOUT_MS, async (guarded, signal) => {
      for (;;) {
        try {
          if (await advance(guarded, goal, statuses)) return;
        } catch (error) {
          if (!isOutage(error)) throw error;
          await session.process.clock.sleep(READ_EVERY_MS, signal);
        }
      }
    });
  } catch (error) {
    if (!(error instanceof DeadlineError)) throw error;
    timeout.push(error.message);
  }
  const lines = [...statuses]
    .filter(([, { state }]) => state !== goal.wanted)
    .map(([{ api, object }, { state, message }]) => {
      const what = `${api.kind}/${object.metadata.namespace ?? ''}/${object.metadata.name}`;
      return `resource ${what} ${goal.complaint}. status: ${state}, message: ${message}`;
    });
  if (lines.length + timeout.length > 0) throw new HelmError([...lines, ...timeout].join('\n'));
}

const isPausedDeployment = ({ api, object }: Resource): boolean =>
  api.kind === 'Deployment' && (object as Deployment).spec?.paused === true;

export function watchUntilReady(session: Session, resources: readonly Resource[], timeoutMs: number, checksJobs: boolean): Promise<void> {
  const awaited = resources.filter((resource) => !isPausedDeployment(resource));
  return watchUntil(readiness(checksJobs ? readStatusWithJobs : readStatus), session, awaited, timeoutMs);
}

export const watchUntilDeleted = (session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> =>
  watchUntil(ABSENCE, session, resources, timeoutMs);

export const watchHook = (session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> =>
  watchUntil(readiness(readHookStatus), session, resources, timeoutMs);
