/** Rolls a release back, which deploys an earlier revision's manifest as a new revision (pkg/action/rollback.go). */
import type { Session } from '#kubectl';
import { HelmError } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { deleteResources, updateResources } from '../kube/changes.ts';
import { messageOf, withContext, wrapError } from '../errors.ts';
import { withOwner } from '../kube/ownership.ts';
import { buildResources, type Resource } from '../kube/resources.ts';
import { waitUntilReady } from '../kube/wait.ts';
import { runHooks } from './hooks.ts';
import { checkReleaseName } from './name.ts';
import type { ApplyOptions } from './options.ts';
import { setStatus, type Release } from './record.ts';
import { createRevision, NOT_FOUND, readHistory, recordRevision, trimHistory, updateRevision } from './storage.ts';
import { storedTime } from './time.ts';

/** Deletes the objects that a failed operation created. `original` is that failure's message, repeated if the cleanup fails too. */
export async function cleanUp(session: Session, created: readonly Resource[], original: string): Promise<void> {
  const messages = await deleteResources(session, created);
  if (messages.length > 0)
    throw new HelmError(`an error occurred while cleaning up resources. ${original}: unable to cleanup resources: ${messages.join(', ')}`);
}

/** Returns the release's history, and a new pending revision copied from revision `version`. Version 0 means the second-latest revision. */
export async function planRollback(session: Session, name: string, version: number): Promise<{ history: Release[]; release: Release }> {
  await checkReachable(session);
  checkReleaseName(name, 'prepareRollback');
  if (version < 0) throw new HelmError('invalid release revision');
  const history = await readHistory(session, name);
  const current = history.at(-1);
  if (!current) throw new HelmError(NOT_FOUND);
  const wanted = version || current.version - 1;
  const earlier = history.find((one) => one.version === wanted);
  if (!earlier) throw new HelmError(`release has no ${wanted} version`);
  const info: Release['info'] = {
    ...earlier.info,
    first_deployed: current.info.first_deployed,
    last_deployed: storedTime(session.nowMs()),
    deleted: '',
    description: `Rollback to ${wanted}`,
    status: 'pending-rollback',
  };
  return { history, release: { ...earlier, info, version: current.version + 1 } };
}

/** Rolls a release back. As in Helm, a failed hook or Ctrl-C leaves the new revision as `pending-rollback`, until another rollback. */
export async function rollBack(session: Session, name: string, version: number, options: ApplyOptions): Promise<void> {
  const { history, release } = await planRollback(session, name, version);
  const current = history.at(-1)!;
  await trimHistory(session, history, options.historyMax);
  await createRevision(session, release);
  const build = (which: string, { manifest }: Release): Promise<Resource[]> =>
    withContext(`unable to build kubernetes objects from ${which} release manifest`, () => buildResources(session, manifest));
  const originals = await build('current', current);
  const targets = withOwner(await build('new', release), release);
  await runHooks(session, release, 'pre-rollback', options);

  const created: Resource[] = [];
  try {
    await updateResources(session, originals, targets, { isForced: options.isForced, created });
  } catch (error) {
    setStatus(current, 'superseded');
    setStatus(release, 'failed', `Rollback "${name}" failed: ${messageOf(error)}`);
    await recordRevision(session, current);
    await recordRevision(session, release);
    if (options.cleansUp) await cleanUp(session, created, `original rollback error: ${messageOf(error)}`);
    throw error;
  }
  try {
    if (options.waits) await waitUntilReady(session, targets, options.timeoutMs, options.waitsForJobs);
  } catch (error) {
    setStatus(release, 'failed', `Release "${name}" failed: ${messageOf(error)}`);
    await recordRevision(session, release);
    throw wrapError(`release ${name} failed`, error);
  }
  await runHooks(session, release, 'post-rollback', options);

  for (const replaced of (await readHistory(session, name)).filter(({ info }) => info.status === 'deployed')) {
    setStatus(replaced, 'superseded');
    await recordRevision(session, replaced);
  }
  setStatus(release, 'deployed');
  await updateRevision(session, release);
}
