/** Lets the first copy settle, finds out what can be measured on it, and takes the snapshot that every trial starts from. */
import { drillError, hasBeenServed, type ClusterSnapshot, type DrillOptions, type DrillStart, type PlannedTrial } from '#lab';
import { isSystemObject } from '#rules';
import { nodeOf } from '#diagnoses';
import type { Copy } from './copy.ts';
import { isNodePending, isStuck, unsettledPods, type ApiState } from './pending.ts';
import { planTrials } from './plan.ts';
import { LOOK_EVERY_MS, readState, requireAnswer } from './reading.ts';
import { listNotes } from './remarks.ts';
import { isServed } from './results.ts';
import type { Autoscaler, Controller, Ingress, Routes, Service } from './services.ts';
import { holdAutoscalers, listControllers, listSubjects, type Subject } from './subjects.ts';
import { HEALTHY_FOR_MS, Targets, textOf, unmeasuredLine } from './targets.ts';
import { listWebhooks, type Webhook } from './webhooks.ts';
import { ownerKey } from './workloads.ts';

/** How long a node that was lost before the drill gets to lose its pods. It's enough for the default toleration. */
const LOST_NODE_LIMIT_MS = 420_000;
/** How long pods that are starting get to become ready. */
const SETTLE_LIMIT_MS = 180_000;
/** How long visits may keep failing when no pod is starting. It's enough for a lost node to be marked NotReady. */
const FAILING_LIMIT_MS = 60_000;
/** How long pods may be stuck before the drill goes ahead without them. It's enough to provision a volume. */
const STUCK_LIMIT_MS = 20_000;
/** The lab starts a pod at once, so a replacement could be ready before a drained pod has stopped serving. A real node takes longer. */
const POD_START_MS = 1_000;

/** What every trial needs to know about the cluster. */
export interface Scene extends Routes {
  readonly subjects: readonly Subject[];
  /** The Services that are judged by their pods instead of by visits. */
  readonly peers: readonly Service[];
  readonly webhooks: readonly Webhook[];
  readonly controllers: readonly Controller[];
  readonly autoscalers: readonly Autoscaler[];
  readonly hasChosenTargets: boolean;
}

export interface Baseline extends DrillStart {
  readonly planned: readonly PlannedTrial[];
  readonly scene: Scene;
}

/** Waits for what is already under way, such as the evictions from `offNodes`, so that no trial gets the blame for it. */
async function settle(copy: Copy, offNodes: readonly string[]): Promise<ApiState> {
  const lostUntilMs = copy.nowMs + LOST_NODE_LIMIT_MS;
  let beganMs = copy.nowMs;
  let startingAtMs = beganMs;
  let unstuckAtMs = beganMs;
  for (;;) {
    await copy.stepTo(copy.nowMs + LOOK_EVERY_MS);
    const state = await requireAnswer(copy, () => readState(copy));
    const { visits, changes } = copy.lab.visitors.record();
    const isLosingNode = copy.nowMs < lostUntilMs && isNodePending(state, offNodes);
    if (isLosingNode) beganMs = copy.nowMs;
    if (isLosingNode || unsettledPods(state).length > 0) startingAtMs = copy.nowMs;
    if (isLosingNode || !isStuck(state)) unstuckAtMs = copy.nowMs;
    if (copy.nowMs - unstuckAtMs >= STUCK_LIMIT_MS) return state;
    const isHealthy = [changes, ...visits.map(({ periods }) => periods)].every((periods) => hasBeenServed(periods, HEALTHY_FOR_MS));
    const quietMs = copy.nowMs - startingAtMs;
    if (quietMs >= (isHealthy ? HEALTHY_FOR_MS : FAILING_LIMIT_MS) || copy.nowMs - beganMs >= SETTLE_LIMIT_MS) return state;
  }
}

function problemOf(subject: Subject): string[] {
  const finding = [subject.unmeasured, ...subject.warnings].find((each) => each?.what === 'notRunning' || each?.what === 'partlyReady');
  return finding ? [`${ownerKey(subject)}: ${textOf(finding)}`] : [];
}

const withPodStartTime = ({ state, ...snapshot }: ClusterSnapshot): ClusterSnapshot => ({
  ...snapshot,
  state: { ...state, spec: { podStartMs: POD_START_MS, ...state.spec } },
});

export async function takeBaseline(copy: Copy, options: DrillOptions): Promise<Baseline> {
  const first = await requireAnswer(copy, () => readState(copy));
  const machines = await copy.machines();
  const planned = planTrials(machines, first.nodes, options);
  const routes = {
    services: await requireAnswer(copy, () => copy.list<Service>('Service')),
    ingresses: await requireAnswer(copy, () => copy.list<Ingress>('Ingress')),
  };
  const autoscalers = await requireAnswer(copy, () => copy.list<Autoscaler>('HorizontalPodAutoscaler'));
  const minimums = await holdAutoscalers(copy, autoscalers);
  const targets = new Targets(copy, routes, options.targets);
  await targets.start(first.pods, await listControllers(copy));
  const lost = machines.filter(({ power, state }) => power === 'off' || state === 'frozen');
  const offNodes = lost.flatMap((machine) => nodeOf(machine, first.nodes)?.metadata.name ?? []);
  const { pods } = await settle(copy, offNodes);
  const { changes } = copy.lab.visitors.record();
  if (!isServed(changes)) throw drillError('no-api', `the cluster's API doesn't accept writes: ${changes.at(-1)?.error ?? 'no response'}`);
  const controllers = await listControllers(copy);
  const subjects = await listSubjects(copy, pods, routes, controllers, minimums);
  const { peers, ...measured } = await targets.keepWorking(pods);
  const unhealthy = measured.unmeasured.filter(({ isUnhealthy }) => isUnhealthy).map(unmeasuredLine);
  const ownProblems = [...unhealthy, ...subjects.filter((subject) => !isSystemObject(subject)).flatMap(problemOf)];
  if (options.requireHealthy && ownProblems.length > 0)
    throw drillError('unhealthy', ["the application isn't healthy to begin with", ...ownProblems].join('\n'));
  const problems = [...unhealthy, ...subjects.flatMap(problemOf)];
  const hasChosenTargets = options.targets !== undefined;
  const notes = [...(await listNotes(copy, pods, controllers, hasChosenTargets ? [] : routes.services)), ...(measured.notes ?? [])];
  const scene = { ...routes, subjects, peers, controllers, autoscalers, webhooks: await listWebhooks(copy, routes), hasChosenTargets };
  return { snapshot: withPodStartTime(await copy.snapshot()), ...measured, ...(notes.length > 0 && { notes }), problems, planned, scene };
}
