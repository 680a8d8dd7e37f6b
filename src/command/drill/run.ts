/** Installs the application on a new cluster, runs the drill, and puts the report together. */
import type { DrillOptions, DrillReport, DrillStart, DrillWorkload } from '#lab';
import { jobNote, rowKey, unmeasuredLine, workloadKeyOf, type Batch } from '#lab/drill';
import { isPodReady, isPodTerminal, isSystemObject } from '#rules';
import { errorMessage, withoutNulls } from '#stdlib';
import { keyOf, type PodObject } from '#diagnoses';
import { installApplication, listPods, type Application } from './application.ts';
import { Cluster } from './cluster.ts';
import { ignoreObjects } from './ignore.ts';
import type { Input } from './input.ts';
import { fieldOf, InputError, labelOf, listAt, nameOf, textAt, type Entry, type Manifest } from './manifests.ts';
import { NodeSizer } from './node-size.ts';
import type { Options } from './options.ts';
import { installPlatform, planPlatform } from './platform.ts';
import { problemText } from './problems.ts';
import { renderInput } from './render.ts';
import { concernsOf, failuresOf, limitsOf, plainRow, titleOf, type Report, type Row } from './report.ts';
import { hasPods, isJob, isWorkload, REASONS, selectObjects, selectsPodsOf, type InertObject, type Selection } from './selection.ts';
import { supplyObjects } from './supplies.ts';
import { byReason } from './text.ts';

export type ShowProgress = (text: string) => void;

const OWN_PODS = "The cluster's own pods, such as CoreDNS, run on one control plane node, which is tainted as by kubeadm and never fails.";

/** The lists that have the cluster's own objects of the kinds that the drill supplies. */
const SUPPLIED_LISTS = {
  Secret: '/api/v1/secrets',
  ConfigMap: '/api/v1/configmaps',
  ServiceAccount: '/api/v1/serviceaccounts',
  PriorityClass: '/apis/scheduling.k8s.io/v1/priorityclasses',
};

function nothingToTest(why: string, { skippedFiles }: Input, inert: readonly InertObject[] = []): InputError {
  const files = byReason(skippedFiles, ({ path }) => path).map((line) => `Skipped as ${line}`);
  return new InputError([`There's nothing to test: ${why}.`, ...byReason(inert, rowKey), ...files].join('\n'));
}

/** A drill skips what is named like the cluster's own Services, unless it has visitors already. Returns what can't have any. */
async function visitSystemObjects({ lab }: Cluster, entries: readonly Entry[]): Promise<Report['unmeasured']> {
  const unmeasured = [];
  for (const { object } of entries) {
    const { kind, metadata } = object;
    if ((kind !== 'Service' && kind !== 'Ingress') || !isSystemObject(metadata)) continue;
    try {
      await lab.visitors.start({ kind, namespace: metadata.namespace, name: metadata.name ?? '' });
    } catch (error) {
      unmeasured.push({ kind, name: nameOf(object), reason: errorMessage(error) });
    }
  }
  return unmeasured;
}

function drillOptions({ actions, nodes }: Options, show: ShowProgress): DrillOptions {
  return {
    actions,
    machines: nodes,
    roles: ['worker'],
    onProgress({ planned, trials, labSeconds }) {
      const running = planned[trials.length];
      if (running) show(`Trial ${trials.length + 1} of ${planned.length}: ${titleOf(running)}, ${labSeconds} s of lab time`);
    },
  };
}

async function existingLabels(cluster: Cluster): Promise<string[]> {
  const labels: string[] = [];
  for (const [kind, path] of Object.entries(SUPPLIED_LISTS))
    for (const object of await cluster.list<Manifest>(path)) labels.push(labelOf({ ...object, kind }));
  return labels;
}

/** Returns the Services that select no pod of the manifests, and the Ingresses that lead to one. */
function podlessTargets(objects: readonly Manifest[]): string[] {
  const workloads = objects.filter(isWorkload);
  const services = objects.filter((each) => each.kind === 'Service' && !workloads.some((workload) => selectsPodsOf(each, workload)));
  const leadsThere = (ingress: Manifest): boolean => {
    const paths = listAt(ingress, 'spec', 'rules').flatMap((rule) => listAt(rule, 'http', 'paths'));
    const backend = fieldOf(paths[0], 'backend') ?? fieldOf(ingress, 'spec', 'defaultBackend');
    return services.some((each) => nameOf(each) === `${ingress.metadata.namespace}/${textAt(backend, 'service', 'name')}`);
  };
  return [...services, ...objects.filter((each) => each.kind === 'Ingress' && leadsThere(each))].map(labelOf);
}

/** Separates the targets that fail because the manifests have no pod for them from the other problems. */
function splitProblems({ problems, unmeasured }: DrillStart, objects: readonly Manifest[]): { podless: string[]; unhealthy: string[] } {
  const failing = unmeasured.filter(({ isUnhealthy }) => isUnhealthy);
  const podless = podlessTargets(objects).flatMap((key) => failing.filter((target) => rowKey(target) === key));
  const theirLines = podless.map(unmeasuredLine);
  return { podless: podless.map(rowKey), unhealthy: problems.filter((line) => !theirLines.includes(line)) };
}

/** Returns a row for each workload that was never created. */
function uncreatedRows({ inert }: Selection, { rejected }: Application): Row[] {
  const rowOf = (object: Manifest, summary: string): Row => {
    const nothing = { seconds: 0, trial: null, cause: null, cure: null, warnings: [] };
    return { kind: object.kind, name: nameOf(object), verdict: 'unmeasured', summary, ...nothing };
  };
  const custom = inert.filter(
    ({ reason, object }) => hasPods(object) && (reason === REASONS.unknownKind || reason === REASONS.customResource),
  );
  return [
    ...[...rejected.keys()]
      .filter((object) => isWorkload(object) && !isJob(object))
      .map((each) => rowOf(each, 'The API server rejected it.')),
    ...custom.map(({ object }) => rowOf(object, 'No controller for its kind runs here.')),
  ];
}

/** Returns the trials and the rows, without the cluster's `own` workloads and the data that only the page needs. */
function resultsIn(drilled: DrillReport, own: ReadonlySet<string>): Pick<Report, 'trials' | 'workloads'> {
  const rowsOf = (rows: readonly DrillWorkload[]): Row[] => rows.filter((row) => !own.has(rowKey(row))).map(plainRow);
  const trials = drilled.trials.map(({ finding: _finding, foldKey: _foldKey, workloads, ...trial }) => ({
    ...trial,
    workloads: rowsOf(workloads),
  }));
  return { trials, workloads: rowsOf(drilled.workloads) };
}

/** Adds the Jobs that were deleted before the drill began, and the pods that had ended. */
function notesOf(
  { notes = [] }: DrillReport,
  { entries, inert }: Selection,
  { rejected, pods }: Application,
  ignored: readonly string[],
): Report['notes'] {
  const jobs = entries.map(({ object }) => object).filter((object) => isJob(object) && object.metadata.name && !rejected.has(object));
  const gone = jobs.filter((job) => !notes.some((note) => rowKey(note) === labelOf(job)));
  const all = [...notes, ...gone.map((job) => jobNote(withoutNulls(job) as unknown as Batch))];
  const lacksPods = ignored.length > 0 || inert.some(({ reason }) => reason === REASONS.unknownKind || reason === REASONS.customResource);
  const reservation = lacksPods ? " It may be meant for pods that didn't run here." : '';
  const ended = pods.filter((pod) => isPodTerminal(pod) && !pod.metadata.ownerReferences);
  return [
    ...all.map(({ kind, name, text, finding }) => ({ kind, name, text: finding.what === 'idleBudget' ? text + reservation : text })),
    ...ended.map((pod) => ({ kind: 'Pod', name: keyOf(pod), text: "It wasn't tried, because its stand-in ends at once, like a Job's." })),
  ];
}

/** Installs the platform and the application. */
async function install(cluster: Cluster, input: Input, options: Options, show: ShowProgress) {
  await cluster.lab.ready;
  const kinds = await cluster.kinds();
  const { entries, ignored } = ignoreObjects(await renderInput(cluster, input, options, kinds), options.ignored, options.namespace);
  const selection = selectObjects(entries, kinds, options.namespace);
  const objects = selection.entries.map(({ object }) => object);
  if (!objects.some(isWorkload)) {
    if (selection.rejections.length > 0) throw new InputError(selection.rejections.join('\n'));
    throw nothingToTest('the input has no Deployment, StatefulSet, DaemonSet or other workload', input, selection.inert);
  }
  show('Installing the application');
  const supplies = supplyObjects(objects, await existingLabels(cluster));
  const namespaces = (await cluster.list<Manifest>('/api/v1/namespaces')).map(({ metadata }) => metadata.name!);
  const platform = planPlatform([...selection.entries, ...supplies.entries], namespaces, options);
  await installPlatform(cluster, platform);
  const ownPods = await listPods(cluster);
  const application = await installApplication(cluster, platform.entries, ownPods);
  const own = new Set(ownPods.map((pod) => workloadKeyOf(pod as PodObject)));
  return { selection, platform, application, own, ignored, supplied: [...supplies.supplied, ...application.supplied] };
}

async function drillOn(cluster: Cluster, input: Input, options: Options, show: ShowProgress): Promise<Report> {
  const { selection, platform, application, own, ignored, supplied } = await install(cluster, input, options, show);
  const { pods, rejected } = application;
  const rejections = [...selection.rejections, ...rejected.values()];
  const missing = options.allowsMissing ? [] : supplied.filter(({ isExpected }) => !isExpected);
  if (pods.length === 0 && rejections.length > 0) throw new InputError(problemText({ rejections, unhealthy: [], missing, podless: [] }));
  const unvisited = await visitSystemObjects(cluster, platform.entries);
  const sizer = await NodeSizer.read(cluster, options.cluster);
  const nodeAdvice = sizer.adviceForStart();
  let error: string | undefined;
  const onStart = (start: DrillStart): void => {
    const { problems } = start;
    const objects = platform.entries.map(({ object }) => object);
    const { podless, unhealthy } = splitProblems(start, objects);
    error = problemText({ rejections, unhealthy, missing, podless: options.allowsMissing ? [] : podless, nodeAdvice });
    if (pods.some((pod) => (problems.length > 0 ? isPodReady(pod) : !isPodTerminal(pod)))) return;
    throw error === undefined ? nothingToTest('the application has no running pod', input, selection.inert) : new InputError(error);
  };
  const drilled = sizer.addToCures(await cluster.lab.drill({ ...drillOptions(options, show), onStart }));
  const { trials, workloads: measured } = resultsIn(drilled, own);
  const withDropped = (row: Row): Row => ({
    ...row,
    warnings: [...row.warnings, ...(application.dropped.get(rowKey(row)) ?? [])],
  });
  const workloads = [...measured.map(withDropped), ...uncreatedRows(selection, application)];
  const unmeasured = [...drilled.unmeasured.map(({ finding: _finding, isUnhealthy: _isUnhealthy, ...each }) => each), ...unvisited];
  const skippedWebhooks = application.skippedWebhooks.map((object) => ({
    kind: object.kind,
    name: nameOf(object),
    reason: REASONS.webhook,
  }));
  const concerns = concernsOf({ workloads, trials, unmeasured: [...unmeasured, ...skippedWebhooks] });
  const failures = [
    ...trials.flatMap((trial) => failuresOf(trial, options.maxOutageSeconds)),
    ...(options.isStrict ? concerns.map(({ text }) => text) : []),
  ];
  return {
    workloads,
    trials,
    passed: failures.length === 0 && error === undefined,
    error,
    failures,
    concerns,
    cluster: options.cluster,
    unmeasured,
    notes: notesOf(drilled, selection, application, ignored),
    supplied,
    ignored,
    standInImages: application.images,
    inertObjects: [...selection.inert.map(({ object: _object, ...inert }) => inert), ...skippedWebhooks],
    storage: platform.storage,
    assumptions: [...platform.assumptions, OWN_PODS],
    limits: limitsOf(workloads),
    skippedFiles: input.skippedFiles,
    warnings: [...selection.warnings, ...application.warnings],
  };
}

export async function runCommand(input: Input, options: Options, show: ShowProgress): Promise<Report> {
  if (input.sources.length === 0) throw nothingToTest('the input has no Kubernetes objects', input);
  show('Starting the cluster');
  const cluster = await Cluster.start(options.cluster);
  try {
    return await drillOn(cluster, input, options, show);
  } finally {
    cluster.lab.close();
  }
}
