/** Runs one trial on a copy, and records what happens until nothing is pending or the time is up. */
import { hasBeenServed, machinesOf, OK, TRIAL_SECONDS_MAX, type DrillResult, type MachineInfo, type PlannedTrial } from '#lab';
import { isActive, nodeOf, type PodObject } from '#diagnoses';
import { Canary, isCanary, LEADER_COMPONENTS } from './canary.ts';
import type { Copy } from './copy.ts';
import { Drain } from './drain.ts';
import { isAnythingPending, unsettledPods, type ApiState } from './pending.ts';
import { LOOK_EVERY_MS, readPodsDirectly, readState, requireAnswer } from './reading.ts';
import { isServed, resultOf, type AvailabilityRecord } from './results.ts';
import { isDnsTarget, type Target } from './services.ts';
import { WebhookTest, type Webhook } from './webhooks.ts';
import { Workloads, type Workload } from './workloads.ts';

/** How long nothing may be pending before a trial ends. A default readiness probe takes 30 s to notice a failure. */
const STABLE_FOR_MS = 35_000;
/** How long a power-off is watched in any case. A kubelet that lost its API server with it would be NotReady by then. */
const POWER_OFF_MIN_MS = 70_000;
/** A resume holds elections, so a trial waits until everything has worked for a moment. */
const WARM_UP = { servedForMs: 3_000, limitMs: 60_000 } as const;

export interface ObservedWorkload extends Workload {
  /** Whether its lost pods were replaced, and whether any of its pods kept serving. */
  readonly healing: DrillResult;
  readonly own: DrillResult;
  /** The admission webhook that refused new pods while this workload had none. */
  readonly refusingWebhook?: string | undefined;
}

export interface ObservedVisit {
  readonly target: Target;
  /** The IP addresses of the pods that visitors connected to before the trial. */
  readonly backends: readonly string[];
  readonly result: DrillResult;
}

/** What happened in a trial. */
export interface Observed {
  readonly trial: PlannedTrial;
  /** The machines that were tried, and their Nodes. */
  readonly machineNames: readonly string[];
  readonly nodeNames: readonly string[];
  readonly startMs: number;
  readonly endMs: number;
  readonly before: ApiState & { readonly machines: readonly MachineInfo[] };
  /** The machines at the end, and the last state that the API returned. */
  readonly after: ApiState & { readonly machines: readonly MachineInfo[] };
  readonly workloads: readonly ObservedWorkload[];
  readonly visits: readonly ObservedVisit[];
  /** The lookups. It's missing if they failed even before the trial. */
  readonly dns?: ObservedVisit | undefined;
  readonly changes: DrillResult;
  readonly changesError: string;
  /** Whether the control plane replaced the canary's pod. It's `ok` in trials of worker nodes, which have no canary. */
  readonly canary: DrillResult;
  /** It's set if a drain didn't finish, and has kubectl's messages. */
  readonly drainError: string | undefined;
  /** The node that a rolling drain had reached at the end. */
  readonly lastDrained?: string | undefined;
  /** Whether the drill's own `limitSeconds` ended it, so that an eviction may still have been to come. */
  readonly isCutShort: boolean;
}

const periodsOf = ({ visits, changes }: AvailabilityRecord) => [changes, ...visits.map(({ periods }) => periods)];

async function warmUp(copy: Copy): Promise<void> {
  for (const untilMs = copy.nowMs + WARM_UP.limitMs; copy.nowMs < untilMs; await copy.stepTo(copy.nowMs + 1_000)) {
    const machines = await copy.machines();
    const isWorking = periodsOf(copy.lab.visitors.record()).every((periods) => hasBeenServed(periods, WARM_UP.servedForMs));
    if (isWorking && LEADER_COMPONENTS.every((name) => isActive(machines, name))) return;
  }
}

async function powerOff(copy: Copy, machines: readonly string[]): Promise<void> {
  await copy.settle(Promise.all(machines.map((name) => copy.lab.machines.powerOff(name))));
  copy.stopWatches();
  // With many targets, visitors come rarely until something changes, and the API won't report this for a while.
  await copy.settle(copy.lab.visitors.start());
}

const withoutCanary = (state: ApiState): ApiState => ({ ...state, pods: state.pods.filter((pod: PodObject) => !isCanary(pod)) });

/** Returns the state just before the action, with a canary running unless the machine is a worker node. */
async function prepare(copy: Copy, trial: PlannedTrial) {
  await warmUp(copy);
  const machineNames = machinesOf(trial);
  const { nodes } = await requireAnswer(copy, () => readState(copy));
  const machines = await copy.machines();
  const tried = machineNames.flatMap((name) => machines.find((machine) => machine.name === name) ?? []);
  const nodeNames = tried.flatMap((machine) => nodeOf(machine, nodes)?.metadata.name ?? []);
  const remaining = nodes.filter(({ metadata }) => !nodeNames.includes(metadata.name));
  const isWorkerOnly = trial.role === 'worker' && !tried.some(({ components }) => components.some(({ name }) => name === 'etcd'));
  const canary = isWorkerOnly || trial.action !== 'power-off' ? undefined : await Canary.start(copy, remaining);
  const state = withoutCanary(await requireAnswer(copy, () => readState(copy)));
  return { machineNames, nodeNames, canary, before: { ...state, machines: await copy.machines() } };
}

export interface TrialSettings {
  readonly limitMs: number;
  readonly webhooks: readonly Webhook[];
  onTime(labSeconds: number): void;
}

/** Takes the trial's action, and lets time pass until it's over. */
async function play(copy: Copy, trial: PlannedTrial, prepared: Awaited<ReturnType<typeof prepare>>, settings: TrialSettings) {
  const { machineNames, nodeNames, canary, before } = prepared;
  const workloads = new Workloads(before.pods, nodeNames, trial.action);
  const webhookTest = new WebhookTest(copy, settings.webhooks, workloads.all);
  const excused = new Set(unsettledPods(before).map(({ metadata }) => metadata.uid));
  const startMs = copy.nowMs;
  const drain = trial.action === 'power-off' ? undefined : new Drain(copy, nodeNames, trial.action);
  if (!drain) await powerOff(copy, machineNames);
  const count = (pods: Iterable<PodObject>, nowMs = copy.nowMs): void => {
    workloads.count(pods, nowMs);
    webhookTest.look();
  };
  count(before.pods, startMs);
  workloads.observe(before.pods, startMs);
  copy.onPodChange = count;
  const deadlineMs = (): number => (drain?.sinceMs ?? startMs) + settings.limitMs;
  let latest: ApiState = before;
  // Most looks find the same objects, which needn't be judged again.
  let seen: ApiState | undefined;
  let isApiPending = false;
  let pendingAtMs = drain ? startMs : startMs + POWER_OFF_MIN_MS - STABLE_FOR_MS;
  while (copy.nowMs < deadlineMs() && (copy.nowMs - pendingAtMs < STABLE_FOR_MS || canary?.isWaiting)) {
    const askedMs = copy.nowMs;
    const state = await readState(copy);
    const isNew = state && (state.pods !== seen?.pods || state.nodes !== seen.nodes);
    if (isNew) count(state.pods);
    else if (state) webhookTest.look();
    await canary?.observe(state?.pods, await copy.machines(), askedMs);
    if (isNew) {
      seen = state;
      latest = withoutCanary(state);
      workloads.observe(latest.pods, askedMs);
      isApiPending = isAnythingPending(latest, drain ? [] : nodeNames, excused);
    }
    const isPending =
      !state ||
      (drain && drain.exitCode === undefined) ||
      canary?.isLate(askedMs) ||
      workloads.all.some(({ gaps, outages }) => gaps.isOpen || outages.isOpen) ||
      !periodsOf(copy.lab.visitors.record()).every(isServed) ||
      isApiPending;
    if (isPending) pendingAtMs = Math.max(pendingAtMs, copy.nowMs);
    await copy.stepTo(Math.min(askedMs + LOOK_EVERY_MS, deadlineMs() + 1));
    settings.onTime(Math.round((Math.min(copy.nowMs, deadlineMs()) - startMs) / 1_000));
  }
  copy.onPodChange = undefined;
  const endMs = Math.min(copy.nowMs, deadlineMs());
  return { workloads: workloads.all, refusals: webhookTest.refusals, drain, latest, startMs, endMs, isAtLimit: endMs === deadlineMs() };
}

export async function runTrial(copy: Copy, trial: PlannedTrial, settings: TrialSettings): Promise<Observed> {
  const prepared = await prepare(copy, trial);
  const { machineNames, nodeNames, canary, before } = prepared;
  const backends = copy.lab.visitors.record().visits.map((visit) => visit.backends.map(({ address }) => address));
  const { workloads, refusals, drain, latest, startMs, endMs, isAtLimit } = await play(copy, trial, prepared, settings);
  const isRolling = trial.action === 'rolling-drain';
  const { visits, changes } = copy.lab.visitors.record();
  const observed = visits.map(({ target, periods }, at) => ({
    target,
    backends: backends[at] ?? [],
    result: resultOf(periods, startMs, endMs, isRolling),
  }));
  const drainError = drain && drain.exitCode !== 0 ? drain.message : undefined;
  const results = workloads.map((each) => ({
    ...each,
    healing: each.gaps.result(startMs, endMs, isRolling),
    own: each.outages.result(startMs, endMs, isRolling),
    refusingWebhook: refusals.get(each.key),
  }));
  const machines = await copy.machines();
  const pods = isServed(changes) ? undefined : await readPodsDirectly(copy, machines);
  return {
    trial,
    machineNames,
    nodeNames,
    startMs,
    endMs,
    isCutShort: isAtLimit && settings.limitMs < TRIAL_SECONDS_MAX * 1_000,
    before,
    after: { ...withoutCanary({ ...latest, pods: pods ?? latest.pods }), machines },
    workloads: results,
    visits: observed.filter(({ target }) => !isDnsTarget(target)),
    dns: observed.find(({ target }) => isDnsTarget(target)),
    changes: resultOf(changes, startMs, endMs, isRolling),
    changesError: changes.findLast(({ error }) => error)?.error ?? '',
    canary: canary?.result(startMs, endMs) ?? OK,
    drainError,
    lastDrained: isRolling ? drain?.node : undefined,
  };
}
