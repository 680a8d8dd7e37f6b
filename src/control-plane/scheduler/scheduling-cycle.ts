/**
 * Schedules one pod, like kube-scheduler's schedule_one.go. The scheduling cycle filters, scores and assumes, one pod at a time. The
 * binding cycle then runs concurrently with the next pod's scheduling cycle.
 */
import type { Node, Pod } from '#api';
import { formatTime } from '#apimachinery';
import { NO_DEVICES_NOTICE, observedGenerationOf, resources, type RestClient, type SeriesEventRecorder } from '#client';
import type { Clock, Histogram, Counter, Random, Telemetry } from '#host';
import { errorMessage } from '#stdlib';
import type { SchedulerCache } from './cache.ts';
import { fitMessage } from './fit-message.ts';
import type { CycleState, PluginStatus, QueuedPod } from './framework.ts';
import type { Nominator } from './nominator.ts';
import type { NodeScore, Profile } from './profile.ts';
import type { SchedulingQueue } from './queue.ts';
import type { decisions } from '#contracts';
import type { Release } from '#releases';
import { podSums, type NodeInfo } from './node-info.ts';
import { seenNodes } from './seen-nodes.ts';

export interface SchedulerState {
  readonly release: Release;
  readonly client: RestClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly telemetry: Telemetry;
  readonly events: SeriesEventRecorder;
  readonly cache: SchedulerCache;
  readonly queue: SchedulingQueue;
  readonly nominator: Nominator;
  readonly profile: Profile;
  /** The newest version of a pod, undefined once it is deleted. */
  readonly currentPod: (pod: Pod) => Pod | undefined;
  readonly metrics: { readonly attempts: Counter; readonly duration: Histogram; readonly e2e: Histogram };
}

/** The chosen node, or the reasons that no node fits. */
export type Decision =
  | { readonly nodeName: string; readonly scores: readonly NodeScore[]; readonly rejected: ReadonlyMap<string, PluginStatus> }
  | {
      readonly nodeName: undefined;
      readonly rejected: ReadonlyMap<string, PluginStatus>;
      readonly preFilterMessage: string;
      readonly rejectedBy: ReadonlySet<string>;
    };

/**
 * Picks one of the highest-scoring nodes at random, by reservoir sampling: the Nth tied node replaces the current choice with probability
 * 1/N. Don't change how it draws random numbers, or the same seed would place pods on other nodes.
 */
export function pickBestNode(scores: readonly NodeScore[], random: Random): string {
  const seen = new Map<number, number>([[scores[0]!.total, 1]]);
  return scores.reduce((leader, node) => {
    const nth = (seen.get(node.total) ?? 0) + 1;
    seen.set(node.total, nth);
    const takesLead = node.total === leader.total ? random.below(nth) === 0 : node.total > leader.total;
    return takesLead ? node : leader;
  }).name;
}

/** Filters and scores the nodes, and breaks ties at random. */
function decide(profile: Profile, state: CycleState, pod: Pod, nodes: ReturnType<SchedulerCache['nodes']>, random: Random): Decision {
  const outcome = profile.filter(state, pod, nodes);
  if (!outcome.feasible.length)
    return { nodeName: undefined, rejected: outcome.rejected, preFilterMessage: outcome.preFilterMessage, rejectedBy: outcome.rejectedBy };
  // Skip scoring if only one node is feasible.
  const scores =
    outcome.feasible.length === 1
      ? [{ name: outcome.feasible[0]!.name, total: 0, byPlugin: {} }]
      : profile.score(state, pod, outcome.feasible, nodes);
  return { nodeName: pickBestNode(scores, random), scores, rejected: outcome.rejected };
}

function recordOf(decision: Decision, { filters }: Profile, pod: Pod, nodes: readonly NodeInfo[]): decisions.Scheduling {
  const sums = podSums(pod);
  const requests = Object.entries(sums.requested);
  const rejected = nodes.flatMap(({ name, requested, allocatable }) => {
    const { plugin = '', reasons } = decision.rejected.get(name) ?? {};
    const shortages = requests
      .filter(([resource]) => reasons?.includes(`Insufficient ${resource}`))
      .map(([resource, wanted]) => ({ resource, wanted, requested: requested[resource] ?? 0, allocatable: allocatable[resource] ?? 0 }));
    return reasons ? [[name, { plugin, reasons, ...(shortages.length > 0 && { shortages }) }] as const] : [];
  });
  const outcome =
    decision.nodeName === undefined
      ? !decision.preFilterMessage && { filters }
      : { node: decision.nodeName, scores: decision.scores, filters };
  return { ...outcome, ...seenNodes(pod, sums, nodes), rejected: Object.fromEntries(rejected) };
}

/** Patches the pod's PodScheduled condition and nominated node, unless they're unchanged. */
async function patchCondition(
  scheduler: SchedulerState,
  pod: Pod,
  reason: string,
  message: string,
  nominatedNodeName: string | undefined,
): Promise<void> {
  const old = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  const observed = observedGenerationOf(scheduler.release, pod);
  const isSame = old?.status === 'False' && old.reason === reason && old.message === message;
  const isNominated = nominatedNodeName !== undefined && nominatedNodeName !== pod.status?.nominatedNodeName;
  if (isSame && !isNominated) return;
  const lastTransitionTime = old?.status === 'False' ? old.lastTransitionTime : formatTime(scheduler.clock.wallMs());
  const condition = { type: 'PodScheduled', ...observed, status: 'False', reason, message, lastProbeTime: null, lastTransitionTime };
  const status = { conditions: [condition], ...(isNominated && { nominatedNodeName }) };
  await scheduler.client.patch(
    resources.pods,
    pod.metadata.name,
    pod.metadata.namespace,
    'strategic',
    { status },
    { subresource: 'status' },
  );
}

async function handleFailure(
  scheduler: SchedulerState,
  queued: QueuedPod,
  reason: 'Unschedulable' | 'SchedulerError',
  message: string,
  rejectedBy: ReadonlySet<string>,
  nominatedNodeName?: string,
): Promise<void> {
  const { queue, events, telemetry } = scheduler;
  const pod = scheduler.currentPod(queued.pod);
  if (!pod || pod.spec?.nodeName) return queue.done(queued.pod);
  scheduler.nominator.note(pod, nominatedNodeName);
  queue.addUnschedulable({ ...queued, pod }, rejectedBy);
  events.event(pod, undefined, 'Warning', 'FailedScheduling', 'Scheduling', message);
  if (pod.spec?.resourceClaims?.length) events.event(pod, undefined, 'Warning', 'LabLimitation', 'Scheduling', NO_DEVICES_NOTICE);
  try {
    await patchCondition(scheduler, pod, reason, message, nominatedNodeName);
  } catch (error) {
    telemetry.log('error', `Error updating pod pod="${pod.metadata.namespace}/${pod.metadata.name}" err="${errorMessage(error)}"`);
  }
}

async function bindingCycle(scheduler: SchedulerState, state: CycleState, queued: QueuedPod, assumed: Pod, node: Node): Promise<void> {
  const { profile, cache, queue, events, clock, metrics } = scheduler;
  const nodeName = node.metadata.name;
  const failed = await profile.bind(state, queued.pod, nodeName);
  if (failed) {
    profile.unreserve(state, queued.pod, nodeName);
    cache.forget(assumed);
    queue.handleEvent({ resource: 'AssignedPod', action: 'Delete', object: assumed });
    metrics.attempts.add(1, 'error', profile.schedulerName);
    return handleFailure(
      scheduler,
      queued,
      'SchedulerError',
      `running Bind plugin "${failed.plugin}": ${failed.reasons.join(', ')}`,
      new Set(),
    );
  }
  queue.done(queued.pod);
  metrics.attempts.add(1, 'scheduled', profile.schedulerName);
  metrics.e2e.observe((clock.monotonicMs() - queued.initialMs) / 1000, String(queued.attempts));
  const { namespace, name } = queued.pod.metadata;
  events.event(queued.pod, undefined, 'Normal', 'Scheduled', 'Binding', `Successfully assigned ${namespace ?? ''}/${name} to ${nodeName}`);
}

async function unschedulablePod(
  scheduler: SchedulerState,
  state: CycleState,
  queued: QueuedPod,
  decision: Extract<Decision, { nodeName: undefined }>,
): Promise<void> {
  const nodes = scheduler.cache.nodes().length;
  scheduler.metrics.attempts.add(1, 'unschedulable', scheduler.profile.schedulerName);
  if (nodes === 0)
    return handleFailure(
      scheduler,
      queued,
      'Unschedulable',
      'no nodes available to schedule pods',
      new Set(['NodeName', 'NodeUnschedulable', 'TaintToleration', 'NodeAffinity', 'NodeResourcesFit']),
    );
  const freed = await scheduler.profile.postFilter(state, queued.pod, decision.rejected);
  const message = fitMessage(nodes, decision.rejected, decision.preFilterMessage, freed.message);
  const rejectedBy = new Set([...decision.rejectedBy, ...(freed.nominatedNodeName ? ['DefaultPreemption'] : [])]);
  return handleFailure(scheduler, queued, 'Unschedulable', message, rejectedBy, freed.nominatedNodeName);
}

/** Runs one pod's scheduling cycle, and resolves when that ends. Binding continues in the background. */
export async function scheduleOne(scheduler: SchedulerState, queued: QueuedPod): Promise<void> {
  const { cache, queue, profile, telemetry, clock, metrics } = scheduler;
  const pod = scheduler.currentPod(queued.pod);
  if (!pod || pod.metadata.deletionTimestamp || pod.spec?.nodeName || cache.isAssumed(pod)) return queue.done(queued.pod);
  const key = `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`;
  const span = telemetry.span('schedule', {
    'k8s.pod.name': pod.metadata.name,
    'k8s.pod.uid': pod.metadata.uid ?? '',
    'k8s.namespace.name': pod.metadata.namespace ?? '',
  });
  const startedMs = clock.monotonicMs();
  const current: QueuedPod = { ...queued, pod };
  const state: CycleState = new Map();
  try {
    const decision = decide(profile, state, pod, cache.nodes(), scheduler.random);
    metrics.duration.observe(
      (clock.monotonicMs() - startedMs) / 1000,
      decision.nodeName ? 'scheduled' : 'unschedulable',
      profile.schedulerName,
    );
    span.end({ 'scheduler.decision': JSON.stringify(recordOf(decision, profile, pod, cache.nodes())) });
    if (decision.nodeName === undefined) return await unschedulablePod(scheduler, state, current, decision);
    const node = cache.nodes().find(({ name }) => name === decision.nodeName)!.node;
    const assumed: Pod = { ...pod, spec: Object.assign({}, pod.spec, { nodeName: decision.nodeName }) };
    cache.assume(assumed, decision.nodeName);
    scheduler.nominator.forget(pod);
    const refused = profile.reserve(state, pod, decision.nodeName) ?? profile.permit(state, pod, decision.nodeName);
    if (refused) {
      profile.unreserve(state, pod, decision.nodeName);
      cache.forget(assumed);
      return await handleFailure(
        scheduler,
        current,
        'Unschedulable',
        fitMessage(1, new Map([[decision.nodeName, refused]])),
        new Set([refused.plugin ?? '']),
      );
    }
    bindingCycle(scheduler, state, current, assumed, node).catch((error: unknown) =>
      telemetry.log('error', `binding cycle of pod "${key}" failed: ${String(error)}`),
    );
  } catch (error) {
    const text = errorMessage(error);
    telemetry.log('error', `Error scheduling pod; retrying pod="${key}" err="${text}"`);
    metrics.attempts.add(1, 'error', profile.schedulerName);
    await handleFailure(scheduler, current, 'SchedulerError', text, new Set());
  }
}
