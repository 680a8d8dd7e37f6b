/** Installs a chart as a new release (pkg/action/install.go). */
import { isAlreadyExists } from '#apimachinery';
import type { Session } from '#kubectl';
import type { ChartFile } from '../chart/chart.ts';
import { chartCrds } from '../chart/prepare.ts';
import { HelmError, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { createResources, type CreateOptions } from '../kube/changes.ts';
import { messageOf, MultiError, withContext, wrapError } from '../errors.ts';
import { buildResources, type Resource } from '../kube/resources.ts';
import { watchUntilReady } from '../kube/watcher.ts';
import { logLine, withLoggedContext } from '../log.ts';
import { applyChange, planChange } from './change.ts';
import { renderRevision, type Request } from './deploy.ts';
import { dryRunMode, type DryRunMode } from './modes.ts';
import { checkInstallable, releaseNameProblem } from './name.ts';
import { HIDE_SECRET_PROBLEM, userLabels } from './options.ts';
import { DRY_RUN_DESCRIPTION, setStatus, type Release } from './record.ts';
import { readHistory, recordStatus, updateRevision } from './storage.ts';

const CRD_TIMEOUT_MS = 60_000;

/** Creates the objects of a manifest. If one exists, client-side apply skips it, while server-side apply updates it. */
async function ensureObjects(session: Session, manifest: string, options: CreateOptions): Promise<Resource[]> {
  const resources = await buildResources(session, manifest);
  await createResources(session, resources, options).catch((error: unknown) => {
    if (!(error instanceof MultiError && error.errors.every(isAlreadyExists))) throw error;
  });
  return resources;
}

/** Installs the CRDs from `crds/`. They aren't part of the release, so an upgrade or an uninstallation leaves them as they are. */
async function installCrds(session: Session, files: readonly ChartFile[], options: CreateOptions): Promise<void> {
  const definitions: Resource[] = [];
  for (const { name, data } of files) {
    const manifest = new TextDecoder().decode(data);
    definitions.push(...(await withContext(`failed to install CRD ${name}`, () => ensureObjects(session, manifest, options))));
  }
  await watchUntilReady(session, definitions, CRD_TIMEOUT_MS, false);
}

/** Returns the last revision that had this name, if `--replace` can reuse it. Throws HelmError if the name is in use. */
async function findReplaced(session: Session, name: string, replaces: boolean): Promise<Release | undefined> {
  const last = (await readHistory(session, name)).at(-1);
  if (!last || (replaces && ['uninstalled', 'failed'].includes(last.info.status))) return last;
  throw new HelmError('cannot reuse a name that is still in use');
}

async function checkCluster({ session, err }: Invocation): Promise<void> {
  await checkReachable(session).catch(async (error: unknown) => {
    const failure = wrapError('cluster reachability check failed', error);
    await err(logLine('ERROR', messageOf(failure)));
    throw failure;
  });
}

/** What the checks before an installation have found. */
interface Preflight {
  /** The last revision of the release whose name is reused. */
  readonly replaced: Release | undefined;
  /** The CRDs to install. */
  readonly crds: readonly ChartFile[];
}

/** Makes the checks that come before the templates are rendered. `helm template` is a dry run, and shares them. Throws HelmError. */
export async function checkInstallation(invocation: Invocation, request: Request, mode: DryRunMode, replaces = false): Promise<Preflight> {
  const { flags, err } = invocation;
  const { name, chart, config } = request;
  checkInstallable(request);
  if (mode !== 'client') await checkCluster(invocation);
  if (mode === 'none' && flags.on('hide-secret')) {
    await err(logLine('ERROR', HIDE_SECRET_PROBLEM));
    throw new HelmError(HIDE_SECRET_PROBLEM);
  }
  const replaced = await withLoggedContext(invocation, 'release name check failed', () => {
    const problem = releaseNameProblem(name);
    if (problem) throw new HelmError(`release name "${name}": ${problem}`);
    return mode === 'none' ? findReplaced(invocation.session, name, replaces) : undefined;
  });
  const found = await withLoggedContext(invocation, 'chart dependencies processing failed', () => chartCrds(chart, config));
  const crds = flags.on('skip-crds') ? [] : found;
  if (mode === 'server' && crds.length > 0)
    await err(logLine('WARN', 'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.'));
  return { replaced, crds };
}

/** Installs a chart as the command's flags say. With `replaces`, it can reuse the name of a failed or uninstalled release. */
export async function installRelease(
  invocation: Invocation,
  request: Request,
  { replaces, isServerSide }: { readonly replaces: boolean; readonly isServerSide: boolean },
): Promise<Release> {
  const { flags, namespace } = invocation;
  const mode = dryRunMode(invocation);
  const { replaced, crds } = await checkInstallation(invocation, request, mode, replaces);
  const labels = userLabels(invocation);
  if (mode === 'none') await installCrds(invocation.session, crds, { isServerSide, forcesConflicts: flags.on('force-conflicts') });

  // Render the templates as revision 1, even when --replace continues an older release's history.
  const rendered = await renderRevision(invocation, request, { version: 1, labels, apply_method: isServerSide ? 'ssa' : 'csa' });
  const release = { ...rendered, version: (replaced?.version ?? 0) + 1 };
  const change = mode === 'client' ? undefined : await planChange(invocation, release);
  if (!change || mode === 'server') {
    setStatus(release, 'pending-install', DRY_RUN_DESCRIPTION);
    return release;
  }

  const { session } = invocation;
  if (flags.on('create-namespace')) {
    const metadata = { name: namespace, labels: { name: namespace } };
    await ensureObjects(session, JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata }), { isServerSide });
  }
  if (replaced?.info.status === 'uninstalled') {
    setStatus(replaced, 'superseded', 'superseded by new release');
    await updateRevision(session, replaced);
  }
  await applyChange(invocation, change);
  await recordStatus(session, release, 'deployed', flags.text('description') || 'Install complete');
  return release;
}
