/**
 * Decides when a failed container start is retried, and when the pod's status shows the failure.
 *
 * A real kubelet writes the status at the beginning of a sync, so a failure only appears with the next sync. That comes within a second if
 * the runtime or a probe reports a change, and otherwise with the pod's retry. This is why a crashed container shows `Error` for a while
 * before `CrashLoopBackOff`. The lab's kubelet syncs at different times, so to look the same, it holds a failure back until the real
 * kubelet's next sync would have come.
 */
import type { Container } from '#api';
import type { cri } from '#contracts';
import { hashText } from '#host';
import type { KubeletContext } from './context.ts';
import type { PodRecord } from './pod-record.ts';
import type { WaitingReason } from './pod-status.ts';

/** How often a real kubelet polls ("relists") the runtime's containers. */
export const RELIST_MS = 1_000;
const RETRY_MS = 10_000;

interface FailedStart {
  readonly container: Container;
  readonly failure: WaitingReason;
  /** The container's latest attempt before this start. */
  readonly last: cri.ContainerStatus | undefined;
  /** Whether the kubelet stopped the `last` attempt in the same sync. */
  readonly wasKilled: boolean;
}

function retryDelayMs({ pod, waiting }: PodRecord, { container, failure, last }: FailedStart): number {
  // Derive the jitter from a hash rather than a random number, so that it's the same after a resume from a snapshot.
  const jitter = (Math.abs(hashText(`${pod.metadata.uid}/${container.name}/${last?.metadata.attempt}`)) % 100) / 200;
  const jittered = (delayMs: number): number => Math.round(delayMs * (1 + jitter));
  if (failure.reason !== 'CrashLoopBackOff' || !last || waiting.get(container.name)?.reason === failure.reason) return jittered(RETRY_MS);
  // After two exits in quick succession, retry after one poll interval, because a real kubelet usually syncs once more by then.
  if (last.metadata.attempt === 1 && (!last.startedAt || last.finishedAt - last.startedAt < RELIST_MS)) return RELIST_MS;
  // Retry sooner if the container has a probe. A real probe that finds its container gone triggers a sync, on average after half of its
  // period.
  const probes = [container.livenessProbe, container.readinessProbe, container.startupProbe];
  return jittered(Math.min(RETRY_MS, ...probes.flatMap((probe) => (probe ? (probe.periodSeconds ?? 10) * 500 : []))));
}

/** Records a failed start, and returns in how many milliseconds to try again. */
export function recordFailedStart(context: KubeletContext, record: PodRecord, start: FailedStart): number {
  const { container, failure, wasKilled } = start;
  const shown = record.waiting.get(container.name)?.reason;
  const isBackOff = failure.reason.endsWith('BackOff');
  // Defer two kinds of failure: CrashLoopBackOff after a crash, and a change between ErrImagePull and ImagePullBackOff. Any other failure
  // is shown at once, because it follows a change in the runtime or repeats the previous failure.
  const isDeferred = failure.reason === 'CrashLoopBackOff' ? !wasKilled : /ImagePull/.test(failure.reason) && /ImagePull/.test(shown ?? '');
  if (!isDeferred) record.waiting.set(container.name, failure);
  if (!isDeferred && !isBackOff) return failure.reason === 'ErrImagePull' ? RELIST_MS : RETRY_MS;
  const delayMs = retryDelayMs(record, start);
  record.retries.set(container.name, { failure, dueMs: context.process.clock.monotonicMs() + delayMs });
  return delayMs;
}

/** Moves each delayed failure into the pod's status once its retry is due or its back-off has ended. */
export function releaseDueRetries({ retries, waiting, lifecycle }: PodRecord, nowMs: number): void {
  for (const [name, { failure, dueMs }] of retries) {
    if (nowMs < dueMs && lifecycle.container(name)?.isBackingOff) continue;
    waiting.set(name, failure);
    retries.delete(name);
  }
}
