/** Installs a chart as a new release (pkg/action/install.go). */
import { isAlreadyExists } from '#apimachinery';
import type { Session } from '#kubectl';
import type { ChartFile } from '../chart/chart.ts';
import { chartCrds } from '../chart/prepare.ts';
import { HelmError, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { createResources, updateResources } from '../kube/changes.ts';
import { messageOf, MultiError, withContext, wrapError } from '../errors.ts';
import { findAdoptable, withOwner } from '../kube/ownership.ts';
import { buildResources, type Resource } from '../kube/resources.ts';
import { waitUntilReady } from '../kube/wait.ts';
import { catchInterrupt, renderRevision, type Request } from './deploy.ts';
import { runHooks } from './hooks.ts';
import { checkInstallable, releaseNameProblem } from './name.ts';
import { applyOptions, dryRunMode, userLabels } from './options.ts';
import { DRY_RUN_DESCRIPTION, setStatus, type Release } from './record.ts';
import { createRevision, readHistory, recordRevision, updateRevision } from './storage.ts';
import { uninstallRelease } from './uninstall.ts';

const CRD_TIMEOUT_MS = 60_000;

/** Creates the objects of a manifest, skipping any that already exist. */
async function createMissing(session: Session, manifest: string): Promise<Resource[]> {
  const resources = await buildResources(session, manifest);
  await createResources(session, resources).catch((error: unknown) => {
    if (!(error instanceof MultiError && error.errors.every(isAlreadyExists))) throw error;
  });
  return resources;
}

/** Creates the missing CRDs from `crds/`. Helm never updates or deletes them, and they aren't part of the release. */
async function installCrds(session: Session, files: readonly ChartFile[]): Promise<void> {
  const definitions: Resource[] = [];
  for (const { name, data } of files)
    definitions.push(...(await withContext(`failed to install CRD ${name}`, () => createMissing(session, new TextDecoder().decode(data)))));
  await waitUntilReady(session, definitions, CRD_TIMEOUT_MS);
}

/** Returns the last revision that had this name, if `--replace` can reuse it. Throws HelmError if the name is in use. */
async function findReplaced(session: Session, name: string, replaces: boolean): Promise<Release | undefined> {
  const last = (await readHistory(session, name)).at(-1);
  if (!last || (replaces && ['uninstalled', 'failed'].includes(last.info.status))) return last;
  throw new HelmError('cannot re-use a name that is still in use');
}

/** Marks the release as failed and, with --atomic, uninstalls it. Returns the error to report. */
async function handleFailure(invocation: Invocation, release: Release, error: unknown): Promise<unknown> {
  const { session, flags } = invocation;
  setStatus(release, 'failed', `Release "${release.name}" failed: ${messageOf(error)}`);
  await recordRevision(session, release);
  if (!flags.on('atomic')) return error;
  const context = `an error occurred while uninstalling the release. original install error: ${messageOf(error)}`;
  await withContext(context, () => uninstallRelease(session, release.name, { ...applyOptions(invocation), waits: false }));
  return wrapError(`release ${release.name} failed, and has been uninstalled due to atomic being set`, error);
}

async function perform(
  invocation: Invocation,
  release: Release,
  resources: readonly Resource[],
  adopted: readonly Resource[],
): Promise<void> {
  const { flags } = invocation;
  const options = applyOptions(invocation);
  const untilInterrupted = catchInterrupt(invocation);
  await createRevision(invocation.session, release);
  try {
    await untilInterrupted(async (session) => {
      await withContext('failed pre-install', () => runHooks(session, release, 'pre-install', options));
      if (adopted.length === 0) await createResources(session, resources);
      else await updateResources(session, adopted, resources, { isForced: options.isForced, isThreeWay: flags.on('take-ownership') });
      if (options.waits) await waitUntilReady(session, resources, options.timeoutMs, options.waitsForJobs);
      await withContext('failed post-install', () => runHooks(session, release, 'post-install', options));
    });
  } catch (error) {
    throw await handleFailure(invocation, release, error);
  }
  setStatus(release, 'deployed', flags.text('description') || 'Install complete');
  await recordRevision(invocation.session, release);
}

/** Installs a chart as the command's flags say. With `replaces`, it can reuse the name of a failed or uninstalled release. */
export async function installRelease(invocation: Invocation, request: Request, replaces: boolean): Promise<Release> {
  const { session, flags, namespace } = invocation;
  const { name, chart, config } = request;
  checkInstallable(request);
  const isDryRun = dryRunMode(invocation) !== 'none';
  await checkReachable(session);
  const problem = releaseNameProblem(name);
  if (problem) throw new HelmError(`release name "${name}": ${problem}`);
  const labels = userLabels(invocation);
  const replaced = isDryRun ? undefined : await findReplaced(session, name, replaces);
  if (!isDryRun && !flags.on('skip-crds')) await installCrds(session, chartCrds(chart, config));

  // Render the templates as revision 1, even when --replace continues an older release's history.
  const release = { ...(await renderRevision(invocation, request, { version: 1, labels })), version: (replaced?.version ?? 0) + 1 };
  const built = await withContext('unable to build kubernetes objects from release manifest', () =>
    buildResources(session, release.manifest),
  );
  const resources = withOwner(built, release);
  const adopted = await withContext('Unable to continue with install', () =>
    findAdoptable(session, resources, release, flags.on('take-ownership')),
  );
  if (isDryRun) {
    setStatus(release, 'pending-install', DRY_RUN_DESCRIPTION);
    return release;
  }

  if (flags.on('create-namespace')) {
    const metadata = { name: namespace, labels: { name: namespace } };
    await createMissing(session, JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata }));
  }
  if (replaced?.info.status === 'uninstalled') {
    setStatus(replaced, 'superseded', 'superseded by new release');
    await updateRevision(session, replaced);
  }
  await perform(invocation, release, resources, adopted);
  return release;
}
