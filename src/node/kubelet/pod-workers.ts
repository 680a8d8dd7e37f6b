/**
 * Each pod has one worker, which handles one change at a time. The pod's state machine decides whether it syncs, cleans up or terminates
 * the pod.
 */
import type { Pod } from '#api';
import { RpcError, type Stop } from '#host';
import { errorMessage } from '#stdlib';
import type { KubeletContext } from './context.ts';
import type { RuntimePod } from './cri-client.ts';
import type { Rejection } from './eviction/thresholds.ts';
import { gracePeriodOf, killPod } from './pod-kill.ts';
import { PodLifecycle } from './pod-lifecycle.ts';
import { savePodRecord, type PodRecord, type SavedPodRecord } from './pod-record.ts';
import type { PodSync } from './pod-sync.ts';
import { fullName } from './static-pods.ts';

export interface PodWorkersOptions {
  readonly context: KubeletContext;
  readonly sync: PodSync;
  readonly report: (record: PodRecord, runtime: RuntimePod | undefined) => void;
  /** Called after the containers of a pod that has succeeded or failed have stopped. */
  readonly onFinished: (uid: string) => void;
  /** Called before a terminating pod's containers are stopped. */
  readonly onTerminating: (uid: string) => void;
  /**
   * Called after all containers have stopped, to report the final status and remove the pod's files. Resolves once any API writes are done.
   */
  readonly onTerminated: (record: PodRecord, runtime: RuntimePod | undefined) => Promise<void>;
  /** Called when the worker has ended. The same UID can return, for example when a static pod's manifest is restored. */
  readonly onEnded: (uid: string) => void;
}

export interface PodWorkers {
  /** Adds or updates a pod, and triggers a sync. */
  update(pod: Pod): void;
  /** Stores a status-only update, usually the kubelet's own, without a sync. */
  note(pod: Pod): void;
  /** Terminates a pod that its source no longer lists. `graceSeconds` overrides the pod's grace period. */
  remove(pod: Pod, graceSeconds?: number): void;
  /** Triggers a sync, for example after a change in the runtime. */
  wake(uid: string): void;
  /** Called when a probe's result changes. It updates the pod's status even while the worker is waiting for a container to stop. */
  noteProbe(uid: string): void;
  wakeAll(): void;
  /**
   * Called when the runtime creates or starts one of the pod's containers. If the current sync makes the pod ready, no further sync is
   * needed.
   */
  noteStart(uid: string): void;
  /** Fails a pod permanently with the given reason, and stops its containers. */
  evict(uid: string, rejection: Rejection): void;
  has(uid: string): boolean;
}

/** In every state but `idle`, exactly one call of `work` is in progress. */
type Activity =
  | 'idle'
  | 'syncing'
  /** The runtime has reported a container start during this sync. */
  | 'saw-start'
  /** Something has changed during this sync, so another one follows. */
  | 'outdated';

interface Worker {
  readonly record: PodRecord;
  graceSeconds: number | undefined;
  activity: Activity;
  stopTimer: Stop;
}

const RUNTIME_RETRY_MS = 1_000;

async function reportWhileStopping({ context, report }: PodWorkersOptions, record: PodRecord): Promise<void> {
  if (!record.lifecycle.isStoppingContainers) return;
  try {
    const runtime = await context.cri.pod(record.pod.metadata.uid!);
    if (runtime?.containers.some(({ id, state }) => id in record.stopping && state === 'CONTAINER_RUNNING')) report(record, runtime);
  } catch (error) {
    context.process.telemetry.log('error', `Failed to report a probe's result: ${errorMessage(error)}`);
  }
}

const graceOf = (worker: Worker): number => worker.graceSeconds ?? gracePeriodOf(worker.record.pod);

/** Whether a sync that has just ended must be repeated. A container's start needs none if this sync has made the pod ready. */
function needsAnotherSync({ activity, record }: Worker, wasPending: boolean): boolean {
  const hasBecomeReady = wasPending && record.lifecycle.state === 'running.ready';
  return activity === 'outdated' || (activity === 'saw-start' && !hasBecomeReady);
}

/** Stops the sandbox and any running containers of a finished pod. The containers are kept for their logs until the pod is deleted. */
async function stopFinishedPod(options: PodWorkersOptions, worker: Worker, uid: string): Promise<void> {
  const { context } = options;
  const runtime = await context.cri.pod(uid);
  worker.record.lifecycle.observe(worker.record.pod, runtime);
  if (runtime && runtime.sandboxes.some((sandbox) => sandbox.state === 'SANDBOX_READY')) await killPod(context, worker.record, runtime, 0);
  options.report(worker.record, await context.cri.pod(uid));
  options.onFinished(uid);
}

/** Applies a shortened grace period at once to containers that are already being stopped. */
function shortenGracePeriod(context: KubeletContext, worker: Worker): void {
  const { lifecycle } = worker.record;
  if (lifecycle.state !== 'terminating' || !lifecycle.isStoppingContainers) return;
  const seconds = graceOf(worker);
  void context.cri
    .pod(worker.record.pod.metadata.uid!)
    .then((runtime) =>
      Promise.all(
        (runtime?.containers ?? [])
          .filter((status) => status.state === 'CONTAINER_RUNNING')
          .map((status) => context.cri.stopContainer(status.id, seconds)),
      ),
    )
    .catch((error: unknown) => context.process.telemetry.log('error', `cannot shorten the grace period: ${String(error)}`));
}

export function createPodWorkers(options: PodWorkersOptions): PodWorkers {
  const { context } = options;
  const { clock, telemetry } = context.process;
  const workers = new Map<string, Worker>();
  /** The lifecycle that telemetry shows for each pod name. A force-deleted pod may still be terminating when its successor arrives. */
  const listed = new Map<string, PodLifecycle>();
  /** Snapshot records whose workers haven't started yet. They're stored as JSON because records are mutable. */
  const resumed: Map<string, string> = new Map(
    context.process.checkpoint.keepEach('records', () => [
      ...resumed,
      ...[...workers].map(([uid, { record }]) => [uid, JSON.stringify(savePodRecord(record))] as const),
    ]),
  );

  const terminate = async (worker: Worker, uid: string): Promise<void> => {
    const { record } = worker;
    options.onTerminating(uid);
    const runtime = await context.cri.pod(uid);
    options.report(record, runtime);
    if (runtime) await killPod(context, record, runtime, graceOf(worker));
    await options.onTerminated(record, await context.cri.pod(uid));
    record.lifecycle.stop();
    if (listed.get(fullName(record.pod)) === record.lifecycle) listed.delete(fullName(record.pod));
    workers.delete(uid);
    options.onEnded(uid);
  };

  const work = async (uid: string, worker: Worker): Promise<void> => {
    let retryMs: number | undefined;
    let isDue = true;
    while (isDue && workers.get(uid) === worker) {
      worker.activity = 'syncing';
      worker.stopTimer();
      const { lifecycle } = worker.record;
      const wasPending = lifecycle.state.startsWith('pending.');
      try {
        if (lifecycle.isActive) retryMs = await options.sync(worker.record);
        else if (lifecycle.state === 'terminating') await terminate(worker, uid);
        else await stopFinishedPod(options, worker, uid);
      } catch (error) {
        // The sync failed because the runtime was unreachable, or a token request couldn't reach the API server. Retry later.
        const text = errorMessage(error);
        telemetry.log('error', `Error syncing pod, skipping: ${text}`, { podUID: uid });
        if (!(error instanceof RpcError)) telemetry.log('error', `unexpected: ${error instanceof Error ? (error.stack ?? text) : text}`);
        retryMs = RUNTIME_RETRY_MS;
      }
      isDue = needsAnotherSync(worker, wasPending);
    }
    worker.activity = 'idle';
    if (workers.get(uid) !== worker) return;
    worker.stopTimer = clock.after(retryMs ?? context.settings.syncFrequencyMs, () => wake(uid));
  };
  const wake = (uid: string): void => {
    const worker = workers.get(uid);
    if (!worker) return;
    if (worker.activity === 'idle') void work(uid, worker);
    else worker.activity = 'outdated';
  };
  const workerOf = (pod: Pod, isLeaving: boolean): Worker => {
    const uid = pod.metadata.uid!;
    const known = workers.get(uid);
    if (known) return known;
    const saved = resumed.has(uid) ? (JSON.parse(resumed.get(uid)!) as SavedPodRecord) : undefined;
    resumed.delete(uid);
    const lifecycle = new PodLifecycle(context.process, pod, () => wake(uid), saved?.lifecycle, context.settings.maxRestartDelayMs);
    const sameName = listed.get(fullName(pod));
    if (sameName && isLeaving) lifecycle.unlist();
    else {
      sameName?.unlist();
      listed.set(fullName(pod), lifecycle);
    }
    const record = { stopping: {}, ...saved, pod, lifecycle, waiting: new Map(saved?.waiting), retries: new Map(saved?.retries) };
    const worker: Worker = { record, graceSeconds: undefined, activity: 'idle', stopTimer: () => undefined };
    workers.set(uid, worker);
    return worker;
  };
  return {
    update(pod) {
      const isDeleted = pod.metadata.deletionTimestamp !== undefined;
      const worker = workerOf(pod, isDeleted);
      const before = graceOf(worker);
      worker.record.pod = pod;
      if (graceOf(worker) < before) shortenGracePeriod(context, worker);
      if (isDeleted) worker.record.lifecycle.send({ type: 'TERMINATE' });
      wake(pod.metadata.uid!);
    },
    note(pod) {
      const worker = workers.get(pod.metadata.uid!);
      if (worker) worker.record.pod = pod;
    },
    remove(pod, graceSeconds) {
      const worker = workerOf(pod, true);
      const before = graceOf(worker);
      if (graceSeconds !== undefined) worker.graceSeconds = graceSeconds;
      if (graceOf(worker) < before) shortenGracePeriod(context, worker);
      worker.record.lifecycle.send({ type: 'TERMINATE' });
      wake(pod.metadata.uid!);
    },
    wake,
    noteProbe(uid) {
      const record = workers.get(uid)?.record;
      if (record) void reportWhileStopping(options, record);
      wake(uid);
    },
    noteStart(uid) {
      const worker = workers.get(uid);
      if (worker?.activity === 'syncing') worker.activity = 'saw-start';
      else if (worker?.activity === 'idle') wake(uid);
    },
    wakeAll() {
      for (const uid of workers.keys()) wake(uid);
    },
    evict(uid, rejection) {
      const worker = workers.get(uid);
      if (!worker?.record.lifecycle.isActive) return;
      worker.record.lifecycle.fail(rejection);
      // Report the status from here, because the worker may be busy with a long pull.
      context.cri.pod(uid).then(
        (runtime) => {
          options.report(worker.record, runtime);
          wake(uid);
        },
        (error: unknown) => {
          telemetry.log('error', `Eviction manager: pod failed to evict: ${String(error)}`);
          // Wake the worker, which retries until the runtime is back.
          wake(uid);
        },
      );
    },
    has: (uid) => workers.has(uid),
  };
}
