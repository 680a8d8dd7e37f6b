/** Upgrades a release to a new chart or new values (pkg/action/upgrade.go). */
import { withWarnings, type Warn } from '../chart/warnings.ts';
import { HelmError, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { updateResources } from '../kube/changes.ts';
import { messageOf, withContext, wrapError } from '../errors.ts';
import { findAdoptable, withOwner } from '../kube/ownership.ts';
import { buildResources, resourceKey, type Resource } from '../kube/resources.ts';
import { waitUntilReady } from '../kube/wait.ts';
import { coalesceTables } from '../values/coalesce.ts';
import { CanceledError, catchInterrupt, renderRevision, type Request } from './deploy.ts';
import { runHooks } from './hooks.ts';
import { checkReleaseName } from './name.ts';
import { applyOptions, dryRunMode, userLabels } from './options.ts';
import { computedValues, DRY_RUN_DESCRIPTION, setStatus, type Release } from './record.ts';
import { cleanUp, rollBack } from './rollback.ts';
import { createRevision, readHistory, recordRevision, trimHistory, updateRevision } from './storage.ts';

/** Returns the revision to upgrade from: the deployed one, or else the latest if it's failed or superseded. Throws HelmError. */
function findCurrent(name: string, history: readonly Release[]): Release {
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending-')) throw new HelmError('another operation (install/upgrade/rollback) is in progress');
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  if (deployed) return deployed;
  if (last?.info.status === 'failed' || last?.info.status === 'superseded') return last;
  throw new HelmError(`"${name}" has no deployed releases`);
}

/**
 * Applies --reset-values, --reuse-values and --reset-then-reuse-values. Without them, the previous values are reused only if none are
 * given.
 */
function reuseValues({ flags }: Invocation, request: Request, current: Release, warn: Warn): Request {
  if (flags.on('reset-values')) return request;
  if (!flags.on('reuse-values') && !flags.on('reset-then-reuse-values'))
    return Object.keys(request.config).length > 0 ? request : { ...request, config: current.config };
  const chart = flags.on('reuse-values') ? { ...request.chart, values: computedValues(current) } : request.chart;
  return { ...request, chart, config: coalesceTables(request.config, current.config, warn) };
}

/** Marks the revision as failed, and applies --cleanup-on-fail and --atomic. Returns the error to report. */
async function handleFailure(invocation: Invocation, release: Release, created: readonly Resource[], error: unknown): Promise<unknown> {
  const { session, flags } = invocation;
  const options = applyOptions(invocation);
  const original = `original upgrade error: ${messageOf(error)}`;
  setStatus(release, 'failed', `Upgrade "${release.name}" failed: ${messageOf(error)}`);
  await recordRevision(session, release);
  if (options.cleansUp && !(error instanceof CanceledError)) await cleanUp(session, created, original);
  if (!flags.on('atomic')) return error;
  const history = await withContext(`an error occurred while finding last successful release. ${original}`, () =>
    readHistory(session, release.name),
  );
  const good = history.findLast(({ info }) => info.status === 'deployed' || info.status === 'superseded');
  if (!good) return new HelmError(`unable to find a previously successful release when attempting to rollback. ${original}`);
  await withContext(`an error occurred while rolling back the release. ${original}`, () =>
    rollBack(session, release.name, good.version, { ...options, cleansUp: false, historyMax: 0 }),
  );
  return wrapError(`release ${release.name} failed, and has been rolled back due to atomic being set`, error);
}

async function perform(
  invocation: Invocation,
  release: Release,
  originals: readonly Resource[],
  targets: readonly Resource[],
): Promise<void> {
  const options = applyOptions(invocation);
  const created: Resource[] = [];
  const untilInterrupted = catchInterrupt(invocation);
  await createRevision(invocation.session, release);
  try {
    await untilInterrupted(async (session) => {
      await withContext('pre-upgrade hooks failed', () => runHooks(session, release, 'pre-upgrade', options));
      await updateResources(session, originals, targets, { isForced: options.isForced, created });
      if (options.waits) await waitUntilReady(session, targets, options.timeoutMs, options.waitsForJobs);
      await withContext('post-upgrade hooks failed', () => runHooks(session, release, 'post-upgrade', options));
    });
  } catch (error) {
    throw await handleFailure(invocation, release, created, error);
  }
}

/** Upgrades a release as the command's flags say, and returns the new revision. */
export async function upgradeRelease(invocation: Invocation, request: Request): Promise<Release> {
  const { session, flags } = invocation;
  await checkReachable(session);
  checkReleaseName(request.name);
  const history = await readHistory(session, request.name);
  const current = findCurrent(request.name, history);
  const last = history.at(-1)!;
  const labels = Object.fromEntries(Object.entries({ ...last.labels, ...userLabels(invocation) }).filter(([, value]) => value !== 'null'));
  const merged = await withWarnings(invocation.process, (warn) => reuseValues(invocation, request, current, warn));
  const release = await renderRevision(invocation, merged, { version: last.version + 1, labels, current });

  const targets = withOwner(await buildResources(session, release.manifest), release);
  const originals = await withContext('unable to build kubernetes objects from current release manifest', () =>
    buildResources(session, current.manifest),
  );
  const known = new Set(originals.map(resourceKey));
  const added = targets.filter((target) => !known.has(resourceKey(target)));
  const adopted = await withContext('Unable to continue with update', () =>
    findAdoptable(session, added, release, flags.on('take-ownership')),
  );
  if (dryRunMode(invocation) !== 'none') {
    setStatus(release, 'pending-upgrade', flags.text('description') || DRY_RUN_DESCRIPTION);
    return release;
  }

  await trimHistory(session, history, applyOptions(invocation).historyMax);
  await perform(invocation, release, [...originals, ...adopted], targets);
  setStatus(current, 'superseded');
  await recordRevision(session, current);
  setStatus(release, 'deployed', flags.text('description') || 'Upgrade complete');
  await updateRevision(session, release);
  return release;
}
