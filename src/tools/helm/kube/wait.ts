/** Waits for objects to become ready, to disappear, or to finish as hooks (pkg/kube/wait.go). */
import type { Pod } from '#api';
import { StatusError, type KubeObject } from '#apimachinery';
import { RequestError } from '#client';
import { waitFor, type Session } from '#kubectl';
import { HelmError } from '../command.ts';
import { abortable, AbortError } from './abort.ts';
import { performAll } from '../errors.ts';
import { findCondition, isReady, type WithConditions } from './ready.ts';
import { getLive, type Resource } from './resources.ts';

const POLL_MS = 2_000;
/** How many readiness checks in a row may end in an error before the wait fails. This lets the wait survive an API server restart. */
const RETRIES_MAX = 30;

async function poll(session: Session, timeoutMs: number, isDone: (session: Session) => Promise<boolean>): Promise<void> {
  const { clock } = session.process;
  const deadline = new AbortController();
  const stop = clock.after(Math.max(0, timeoutMs), () => deadline.abort(new AbortError('context deadline exceeded')));
  try {
    await abortable(session, deadline.signal, async (guarded) => {
      while (!(await isDone(guarded))) await clock.sleep(POLL_MS, deadline.signal);
    });
  } finally {
    stop();
  }
}

function isRetryable(error: unknown): boolean {
  if (!(error instanceof StatusError))
    return error instanceof RequestError || (error instanceof HelmError && !(error instanceof AbortError));
  const { code = 0 } = error.status;
  return code === 429 || (code >= 500 && code !== 501);
}

/** Waits until all the objects are ready at once. */
export function waitUntilReady(session: Session, resources: readonly Resource[], timeoutMs: number, checksJobs = false): Promise<void> {
  let failures = 0;
  return poll(session, timeoutMs, async (guarded) => {
    try {
      let isEachReady = true;
      for (const resource of resources) isEachReady &&= await isReady(guarded, resource, checksJobs);
      failures = 0;
      return isEachReady;
    } catch (error) {
      if (!isRetryable(error) || ++failures > RETRIES_MAX) throw error;
      return false;
    }
  });
}

export function waitUntilDeleted(session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> {
  return poll(session, timeoutMs, async (guarded) => {
    for (const resource of resources) if (await getLive(guarded, resource)) return false;
    return true;
  });
}

/** Whether a hook's Job or pod has succeeded or was deleted. Throws HelmError if it has failed. */
function hasFinished(kind: string, live: KubeObject | undefined): boolean {
  if (!live) return true;
  if (kind === 'Pod') {
    const phase = (live as Pod).status?.phase;
    if (phase === 'Failed') throw new HelmError(`pod ${live.metadata.name} failed`);
    return phase === 'Succeeded';
  }
  const failed = findCondition(live as WithConditions, 'Failed');
  if (failed) throw new HelmError(`job ${live.metadata.name} failed: ${failed.reason ?? ''}`);
  return findCondition(live as WithConditions, 'Complete') !== undefined;
}

/** Watches the Jobs and pods of a hook until they finish. A timeout of 0 means no limit. Throws MultiError. */
export async function waitForHook(session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> {
  const running = resources.filter(({ api }) => api.kind === 'Job' || api.kind === 'Pod');
  await performAll(running, async ({ api, object: { metadata } }) => {
    const awaited = { resource: api, namespace: metadata.namespace, name: metadata.name };
    if (!(await waitFor(session, awaited, timeoutMs || Infinity, (live) => hasFinished(api.kind, live))))
      throw new HelmError('timed out waiting for the condition');
  });
}
