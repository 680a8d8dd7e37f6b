/** The change that a rendered revision makes to the cluster. An installation is a change from no objects, and differs mostly in wording. */
import type { Session } from '#kubectl';
import { HelmError, type Invocation } from '../command.ts';
import { messageOf, withContext, wrapError } from '../errors.ts';
import { createResources, updateResources } from '../kube/changes.ts';
import { findAdoptable, withOwner } from '../kube/ownership.ts';
import { buildResources, resourceKey, type Resource } from '../kube/resources.ts';
import { logLine } from '../log.ts';
import { CanceledError, catchInterrupt } from './deploy.ts';
import { applyOptions, type ApplyOptions } from './options.ts';
import type { Release } from './record.ts';
import { rollBack } from './rollback.ts';
import { cleanUp, originalError, rollOut, type Rollout } from './rollout.ts';
import { createRevision, readHistory, recordStatus } from './storage.ts';
import { uninstallRelease } from './uninstall.ts';

export type Change = Rollout & { readonly operation: 'install' | 'upgrade' };

/** Takes a failed change back, for --rollback-on-failure. `original` introduces that failure, in case this fails too. */
type Undo = (session: Session, name: string, options: ApplyOptions, original: string) => Promise<unknown>;

const undoInstall: Undo = (session, name, options, original) =>
  withContext(`an error occurred while uninstalling the release. ${original}`, () => uninstallRelease(session, name, options));

const undoUpgrade: Undo = async (session, name, options, original) => {
  const during = <T>(activity: string, task: () => Promise<T>): Promise<T> =>
    withContext(`an error occurred while ${activity}. ${original}`, task);
  const history = await during('finding last successful release', () => readHistory(session, name));
  const good = history.findLast(({ info }) => info.status === 'deployed' || info.status === 'superseded');
  if (!good) throw new HelmError(`unable to find a previously successful release when attempting to rollback. ${original}`);
  await during('rolling back the release', () => rollBack(session, name, good.version, { ...options, cleansUp: false, historyMax: 0 }));
};

const OPERATIONS = {
  install: { noun: 'install', subject: 'Release', undo: undoInstall, undone: 'uninstalled' },
  upgrade: { noun: 'update', subject: 'Upgrade', undo: undoUpgrade, undone: 'rolled back' },
} as const;

/** Works out the change from `current` to `release`, and writes nothing. Throws HelmError if an object belongs to someone else. */
export async function planChange(invocation: Invocation, release: Release, current?: Release): Promise<Change> {
  const { session, flags } = invocation;
  const operation = current ? 'upgrade' : 'install';
  const options = applyOptions(invocation);
  const takesOwnership = flags.on('take-ownership');
  const build = ({ manifest }: Release, title: string): Promise<Resource[]> =>
    withContext(`unable to build kubernetes objects from ${title}`, () => buildResources(session, manifest));
  const targets = withOwner(await (current ? buildResources(session, release.manifest) : build(release, 'release manifest')), release);
  const owned = current ? await build(current, 'current release manifest') : [];
  const ownedKeys = new Set(owned.map(resourceKey));
  const added = targets.filter((target) => !ownedKeys.has(resourceKey(target)));
  const adopted = await withContext(`unable to continue with ${OPERATIONS[operation].noun}`, () =>
    findAdoptable(session, added, release, takesOwnership),
  );
  const existing = [...owned, ...adopted];
  const isServerSide = release.apply_method === 'ssa';
  const update = { ...options, isServerSide, adoptsClientSideFields: current?.apply_method !== 'ssa' };
  const write: Change['write'] = (session, created) => {
    if (current) return updateResources(session, existing, targets, { ...update, created });
    if (existing.length === 0) return createResources(session, targets, { isServerSide });
    return updateResources(session, existing, targets, { ...update, isThreeWay: takesOwnership });
  };
  return { operation, release, options, targets, write };
}

/**
 * Stores the pending revision and rolls it out. If that fails, it marks the revision, applies --cleanup-on-fail and --rollback-on-failure,
 * and throws.
 */
export async function applyChange(invocation: Invocation, change: Change): Promise<void> {
  const { session } = invocation;
  const { operation, release, options } = change;
  const untilInterrupted = catchInterrupt(invocation);
  await createRevision(session, release);
  const failure = await rollOut(untilInterrupted, change);
  if (!failure) return;
  const { subject, undo, undone } = OPERATIONS[operation];
  if (operation === 'upgrade')
    await session.err(logLine('WARN', 'upgrade failed', { name: release.name, error: messageOf(failure.error) }));
  await recordStatus(session, release, 'failed', `${subject} "${release.name}" failed: ${messageOf(failure.error)}`);
  if (operation === 'upgrade' && options.cleansUp && !(failure.error instanceof CanceledError)) await cleanUp(session, operation, failure);
  if (!options.rollsBackOnFailure) throw failure.error;
  await undo(session, release.name, options, originalError(operation, failure));
  throw wrapError(`release ${release.name} failed, and has been ${undone} due to rollback-on-failure being set`, failure.error);
}
