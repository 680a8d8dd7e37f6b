/** Sends each pod's latest status to the API server when it changes, and retries failures. It also deletes terminated pods from the API. */
import type { Pod, PodStatus } from '#api';
import { isConflict, isNotFound, StatusError } from '#apimachinery';
import { resources, type RestClient } from '#client';
import { errorMessage } from '#stdlib';
import type { KubeletContext } from './context.ts';
import { mergedConditions } from './pod-status.ts';

export interface StatusManagerOptions {
  readonly context: KubeletContext;
  /** Returns the API object that receives the status, if it exists yet. For a static pod, that's its mirror. */
  readonly apiPod: (uid: string) => Pod | undefined;
}

export interface StatusManager {
  /** The newest status of a pod, sent or not. */
  get(uid: string): PodStatus | undefined;
  set(uid: string, status: PodStatus): void;
  /** Sends the status now, and retries until it's written or the pod is gone from the API. */
  flush(uid: string): Promise<void>;
  /** Deletes a terminated pod from the API with a grace period of 0. Retries on failure. */
  deletePod(pod: Pod): Promise<void>;
  /** Resends the status if the pod in the API has a different one. */
  reconcile(uid: string): void;
  forget(uid: string): void;
}

const RETRY_MS = 2_000;
/**
 * The most status writes in flight. Beyond that, other pods wait for the next response, and then send only their newest status. A pod that
 * starts in a large burst may therefore never report a short-lived state, as on a real kubelet, which writes one status at a time.
 */
const WRITES_IN_FLIGHT_MAX = 5;
const REPLACED_MAX = 8;
const TRIMMED = { isTrimmed: true };

const isBlank = (value: unknown): boolean => value === undefined || value === null || value === '';

/** Deep equality that ignores field order, nulls and empty strings, which serialization doesn't preserve. */
function isSameOnWire(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!a || !b || typeof a !== 'object' || typeof b !== 'object') return isBlank(a) && isBlank(b);
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, at) => isSameOnWire(item, b[at]));
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  for (const key in left) if (!isSameOnWire(left[key], right[key])) return false;
  for (const key in right) if (!(key in left) && !isBlank(right[key])) return false;
  return true;
}

const isSameStatus = (a: PodStatus | undefined, b: PodStatus | undefined): boolean => isSameOnWire(a ?? {}, b ?? {});

/** Merges the kubelet's status with the fields that other components own. */
const mergedStatus = (known: Pod, status: PodStatus): PodStatus => ({
  ...status,
  ...(known.status?.resourceClaimStatuses && { resourceClaimStatuses: known.status.resourceClaimStatuses }),
  conditions: mergedConditions(known.status?.conditions, status.conditions),
});

/** Updates the pod's status in the API. Returns the written pod, or undefined if the pod is gone. */
async function sendStatus(client: RestClient, known: Pod, status: PodStatus): Promise<Pod | undefined> {
  try {
    return await client.updateStatus(resources.pods, { ...known, status: mergedStatus(known, status) }, TRIMMED);
  } catch (error) {
    if (error instanceof StatusError && isNotFound(error)) return undefined;
    if (!(error instanceof StatusError) || !isConflict(error)) throw error;
    // The cached pod is stale, so retry with the latest version.
    const { name, namespace } = known.metadata;
    const fresh = await client.get(resources.pods, name, namespace);
    if (fresh.metadata.uid !== known.metadata.uid) return undefined;
    return client.updateStatus(resources.pods, { ...fresh, status: mergedStatus(fresh, status) }, TRIMMED);
  }
}

class WritesInFlight {
  private count = 0;
  private readonly waiting: (() => void)[] = [];

  get isBusy(): boolean {
    return this.count >= WRITES_IN_FLIGHT_MAX;
  }

  /** Resolves when the next write has succeeded or failed. */
  next(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  track<T>(write: Promise<T>): Promise<T> {
    this.count++;
    return write.finally(() => {
      this.count--;
      for (const resume of this.waiting.splice(0)) resume();
    });
  }
}

/**
 * The pod that the last status write returned, and the resource versions that this kubelet's writes have replaced. While the watch still
 * shows a replaced version, the next write is based on `pod`, which avoids a conflict.
 */
interface Written {
  readonly pod: Pod;
  readonly replaced: readonly (string | undefined)[];
}

export function createStatusManager({ context, apiPod }: StatusManagerOptions): StatusManager {
  const { client, process } = context;
  const { clock, telemetry } = process;
  const statuses = process.checkpoint.map<PodStatus>('statuses');
  const pending = new Set<string>();
  const sending = new Map<string, Promise<void>>();
  const writes = new WritesInFlight();
  const written = new Map<string, Written>();

  /** Makes one attempt to send a pod's status. Returns false if the pod isn't in the API. */
  const sendOnce = async (uid: string, status: PodStatus | undefined): Promise<boolean> => {
    const watched = apiPod(uid);
    if (!client || !status || !watched) return false;
    if (!written.get(uid)?.replaced.includes(watched.metadata.resourceVersion)) written.delete(uid);
    const { pod: known = watched, replaced = [] } = written.get(uid) ?? {};
    if (isSameStatus(known.status, mergedStatus(known, status))) return true;
    const pod = await writes.track(sendStatus(client, known, status));
    if (pod && statuses.has(uid)) written.set(uid, { pod, replaced: [...replaced, known.metadata.resourceVersion].slice(-REPLACED_MAX) });
    return pod !== undefined;
  };
  const run = async (uid: string): Promise<void> => {
    while (pending.has(uid)) {
      try {
        if (writes.isBusy) await writes.next();
        const status = statuses.get(uid);
        if (!(await sendOnce(uid, status)) || statuses.get(uid) === status) pending.delete(uid);
      } catch (error) {
        telemetry.log('warning', `Failed to update status for pod: ${errorMessage(error)}`, {
          podUID: uid,
        });
        await clock.sleep(RETRY_MS);
      }
    }
    sending.delete(uid);
  };
  const push = (uid: string): Promise<void> => {
    pending.add(uid);
    let running = sending.get(uid);
    if (!running) {
      running = run(uid);
      sending.set(uid, running);
    }
    return running;
  };
  return {
    get: (uid) => statuses.get(uid),
    set(uid, status) {
      if (isSameStatus(statuses.get(uid), status)) return;
      statuses.set(uid, status);
      void push(uid);
    },
    flush: push,
    async deletePod(pod) {
      if (!client) return;
      const { name, namespace, uid } = pod.metadata;
      for (;;) {
        try {
          await client.delete(resources.pods, name, namespace, { gracePeriodSeconds: 0, ...(uid && { preconditions: { uid } }) });
          return;
        } catch (error) {
          if (error instanceof StatusError && (isNotFound(error) || isConflict(error))) return;
          telemetry.log('warning', `Failed to delete status for pod: ${errorMessage(error)}`, {
            podUID: uid ?? '',
          });
          await clock.sleep(RETRY_MS);
        }
      }
    },
    reconcile(uid) {
      if (statuses.has(uid)) void push(uid);
    },
    forget(uid) {
      statuses.delete(uid);
      written.delete(uid);
      pending.delete(uid);
    },
  };
}
