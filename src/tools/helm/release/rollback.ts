/** Rolls a release back, which deploys an earlier revision's manifest as a new revision (pkg/action/rollback.go). */
import type { Session } from '#kubectl';
import { HelmError } from '../command.ts';
import { messageOf, withContext, wrapError } from '../errors.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { updateResources } from '../kube/changes.ts';
import { withOwner } from '../kube/ownership.ts';
import { buildResources, type Resource } from '../kube/resources.ts';
import { logLine } from '../log.ts';
import { applyMethodFor } from './modes.ts';
import { checkReleaseName } from './name.ts';
import type { ApplyOptions } from './options.ts';
import { setStatus, type Release } from './record.ts';
import { cleanUp, rollOut, type Failure, type Stage } from './rollout.ts';
import { createRevision, NOT_FOUND, readHistory, recordStatus, trimHistory, updateRevision } from './storage.ts';
import { storedTime } from './time.ts';

interface Aftermath {
  /** The first word of the failed revision's description. */
  readonly subject: string;
  /** Whether the cluster is left between two revisions. Then neither is the deployed one, and --cleanup-on-fail applies. */
  readonly isHalfWritten: boolean;
}

/** What a failure means, by its stage. As in Helm, a failed hook is recorded nowhere, so the revision stays `pending-rollback`. */
const AFTERMATH: Partial<Record<Stage, Aftermath>> = {
  write: { subject: 'Rollback', isHalfWritten: true },
  wait: { subject: 'Release', isHalfWritten: false },
};

/** Returns a pending copy of an earlier revision, numbered to follow the latest one. */
function revive(earlier: Release, latest: Release, nowMs: number, serverSide: string): Release {
  const dates = { first_deployed: latest.info.first_deployed, last_deployed: storedTime(nowMs), deleted: '' };
  const apply_method = applyMethodFor(serverSide, earlier.apply_method);
  const copy = { ...earlier, apply_method, version: latest.version + 1, info: { ...earlier.info, ...dates } };
  setStatus(copy, 'pending-rollback', `Rollback to ${earlier.version}`);
  return copy;
}

/** Returns the release's history and the revision to return to, where 0 means the second-latest. A dry run does no more than this. */
export async function findRollbackTarget(
  session: Session,
  name: string,
  version: number,
): Promise<{ history: Release[]; target: Release }> {
  await checkReachable(session);
  checkReleaseName(name, 'prepareRollback');
  if (version < 0) throw new HelmError('invalid release revision');
  const history = await readHistory(session, name);
  const wanted = version || (history.at(-1)?.version ?? 0) - 1;
  const target = history.find((one) => one.version === wanted);
  if (target) return { history, target };
  throw new HelmError(history.length === 0 ? NOT_FOUND : `release has no ${wanted} version`);
}

const objectsOf = (session: Session, { manifest }: Release, which: 'current' | 'new'): Promise<Resource[]> =>
  withContext(`unable to build kubernetes objects from ${which} release manifest`, () => buildResources(session, manifest));

/** Records a failed rollback, and returns the error to report. */
async function recordFailure(session: Session, latest: Release, release: Release, failure: Failure, cleansUp: boolean): Promise<unknown> {
  const aftermath = AFTERMATH[failure.stage];
  if (!aftermath) return failure.error;
  const description = `${aftermath.subject} "${release.name}" failed: ${messageOf(failure.error)}`;
  if (aftermath.isHalfWritten) {
    await session.err(logLine('WARN', description));
    await recordStatus(session, latest, 'superseded');
  }
  await recordStatus(session, release, 'failed', description);
  if (!aftermath.isHalfWritten) return wrapError(`release ${release.name} failed`, failure.error);
  if (cleansUp) await cleanUp(session, 'rollback', failure);
  return failure.error;
}

/** Makes a revision the only deployed one. */
async function recordSuccess(session: Session, release: Release): Promise<void> {
  for (const other of await readHistory(session, release.name))
    if (other.info.status === 'deployed') await recordStatus(session, other, 'superseded');
  setStatus(release, 'deployed');
  await updateRevision(session, release);
}

/** Rolls a release back. It doesn't catch Ctrl-C, which leaves the new revision as `pending-rollback`, until another rollback. */
export async function rollBack(session: Session, name: string, version: number, options: ApplyOptions): Promise<void> {
  const { history, target } = await findRollbackTarget(session, name, version);
  const latest = history.at(-1)!;
  const release = revive(target, latest, session.nowMs(), options.serverSide);
  await trimHistory(session, history, options.historyMax);
  await createRevision(session, release);
  const originals = await objectsOf(session, latest, 'current');
  const targets = withOwner(await objectsOf(session, release, 'new'), release);
  const update = { ...options, isServerSide: release.apply_method === 'ssa', adoptsClientSideFields: true };
  const failure = await rollOut((task) => task(session), {
    operation: 'rollback',
    release,
    options,
    targets,
    write: (session, created) => updateResources(session, originals, targets, { ...update, created }),
  });
  if (failure) throw await recordFailure(session, latest, release, failure, options.cleansUp);
  await recordSuccess(session, release);
}
