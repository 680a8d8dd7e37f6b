/** The steps that installing and upgrading share: loading the chart, rendering a revision, and reacting to Ctrl-C. */
import type { Session } from '#kubectl';
import type { Chart, Values } from '../chart/chart.ts';
import { assumedCapabilities } from '../chart/capabilities.ts';
import { formatManifest, type Manifest } from '../chart/manifests.ts';
import { prepareRelease } from '../chart/prepare.ts';
import { HelmError, type Invocation } from '../command.ts';
import { abortable, AbortError } from '../kube/abort.ts';
import { clusterCapabilities, clusterLookup } from '../kube/capabilities.ts';
import { logLine } from '../log.ts';
import { missingDependencies } from '../repo/dependencies.ts';
import { locateChart } from '../repo/locate.ts';
import { userValues } from '../values/flags.ts';
import { dryRunMode } from './modes.ts';
import { storedChart, type Release } from './record.ts';
import { storedTime } from './time.ts';

export interface Request {
  readonly name: string;
  readonly chart: Chart;
  readonly config: Values;
}

/** Loads the chart and the user's values. Throws HelmError if a dependency is missing. */
export async function loadRequest(invocation: Invocation, name: string, reference: string): Promise<Request> {
  const chart = await locateChart(invocation, reference);
  const config = await userValues(invocation.process, invocation.flags);
  if (chart.metadata.deprecated) await invocation.err(logLine('WARN', 'this chart is deprecated'));
  const missing = missingDependencies(chart);
  if (missing.length > 0) {
    const advice = "You may need to run 'helm dependency build' to fetch missing dependencies";
    const cause = `found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`;
    throw new HelmError(`an error occurred while checking for chart dependencies. ${advice}: ${cause}`);
  }
  if (chart.metadata.apiVersion === 'v3') throw new HelmError('invalid chart apiVersion');
  return { name, chart, config };
}

const hideSecret = (one: Manifest): Manifest =>
  one.apiVersion === 'v1' && one.kind === 'Secret' ? { ...one, manifest: '# HIDDEN: The Secret output has been suppressed' } : one;

/** Renders the record of a pending revision. `current` is the revision that an upgrade starts from. */
export async function renderRevision(
  invocation: Invocation,
  { name, chart, config }: Request,
  {
    version,
    labels,
    apply_method,
    current,
  }: Required<Pick<Release, 'version' | 'labels' | 'apply_method'>> & { readonly current?: Release },
): Promise<Release> {
  const { process, flags, namespace } = invocation;
  const isClientOnly = dryRunMode(invocation) === 'client';
  const prepared = await prepareRelease(chart, config, {
    process,
    release: { name, namespace, revision: version, isInstall: !current, isUpgrade: current !== undefined },
    // An upgrade needs the cluster for the release's history anyway.
    capabilities: isClientOnly && !current ? assumedCapabilities(flags) : await clusterCapabilities(invocation),
    ...(!isClientOnly && { lookup: clusterLookup(invocation) }),
    skipSchema: flags.on('skip-schema-validation'),
    subNotes: flags.on('render-subchart-notes'),
  });
  const now = storedTime(process.clock.wallMs());
  return {
    name,
    info: {
      first_deployed: current?.info.first_deployed ?? now,
      last_deployed: now,
      description: current ? 'Preparing upgrade' : 'Initial install underway',
      status: current ? 'pending-upgrade' : 'pending-install',
      notes: prepared.notes,
    },
    chart: storedChart(prepared.chart),
    config,
    manifest: flags.on('hide-secret') ? prepared.manifests.map(hideSecret).map(formatManifest).join('') : prepared.manifest,
    hooks: prepared.hooks,
    version,
    namespace,
    apply_method,
    labels,
  };
}

/** Ctrl-C ended an operation. */
export class CanceledError extends AbortError {}

/**
 * Starts catching Ctrl-C, so that the command can mark its revision as failed instead of leaving it pending. The returned function runs a
 * task, and rejects with CanceledError when Ctrl-C is pressed.
 */
export function catchInterrupt(invocation: Invocation): (task: (session: Session) => Promise<void>) => Promise<void> {
  const { process, session, args } = invocation;
  const interrupt = new AbortController();
  for (const signal of ['INT', 'TERM'] as const) process.onSignal(signal, () => interrupt.abort(new CanceledError('context canceled')));
  return async (task) => {
    try {
      await abortable(session, interrupt.signal, task);
    } catch (error) {
      if (error instanceof CanceledError) await invocation.out(`Release ${args[0]} has been cancelled.\n`);
      throw error;
    }
  };
}
