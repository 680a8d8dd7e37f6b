/** Upgrades a release to a new chart or new values (pkg/action/upgrade.go). */
import { withWarnings, type Warn } from '../chart/warnings.ts';
import { HelmError, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { coalesceTables } from '../values/coalesce.ts';
import { applyChange, planChange } from './change.ts';
import { renderRevision, type Request } from './deploy.ts';
import { applyMethodFor, dryRunMode } from './modes.ts';
import { checkReleaseName } from './name.ts';
import { HIDE_SECRET_PROBLEM, userLabels } from './options.ts';
import { computedValues, DRY_RUN_DESCRIPTION, setStatus, type Release } from './record.ts';
import { readHistory, recordStatus, trimHistory, updateRevision } from './storage.ts';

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

/** Upgrades a release as the command's flags say, and returns the new revision. */
export async function upgradeRelease(invocation: Invocation, request: Request): Promise<Release> {
  const { session, flags } = invocation;
  await checkReachable(session);
  checkReleaseName(request.name);
  const isDryRun = dryRunMode(invocation) !== 'none';
  if (!isDryRun && flags.on('hide-secret')) throw new HelmError(HIDE_SECRET_PROBLEM);
  const history = await readHistory(session, request.name);
  const current = findCurrent(request.name, history);
  const last = history.at(-1)!;
  const labels = Object.fromEntries(Object.entries({ ...last.labels, ...userLabels(invocation) }).filter(([, value]) => value !== 'null'));
  const merged = await withWarnings(invocation.process, (warn) => reuseValues(invocation, request, current, warn));
  const apply_method = applyMethodFor(flags.text('server-side'), last.apply_method);
  const release = await renderRevision(invocation, merged, { version: last.version + 1, labels, apply_method, current });
  const change = await planChange(invocation, release, current);
  if (isDryRun) {
    setStatus(release, 'pending-upgrade', flags.text('description') || DRY_RUN_DESCRIPTION);
    return release;
  }

  await trimHistory(session, history, change.options.historyMax);
  await applyChange(invocation, change);
  await recordStatus(session, current, 'superseded');
  setStatus(release, 'deployed', flags.text('description') || 'Upgrade complete');
  await updateRevision(session, release);
  return release;
}
