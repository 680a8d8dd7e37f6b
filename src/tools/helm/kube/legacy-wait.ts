/** `--wait=legacy`, which polls for the kinds that Helm 3 knew (pkg/kube/wait.go). */
import type { Pod } from '#api';
import type { KubeObject } from '#apimachinery';
import { waitFor, type Session } from '#kubectl';
import { HelmError } from '../command.ts';
import { performAll } from '../errors.ts';
import { logLine } from '../log.ts';
import { AbortError, isOutage, withDeadline } from './abort.ts';
import { findCondition, isReady, type WithConditions } from './ready.ts';
import { getLive, type Resource } from './resources.ts';

const POLL_MS = 2_000;
/** How many readiness checks in a row may end in an error before the wait fails. This lets the wait survive an API server restart. */
const RETRIES_MAX = 30;

/** A timeout of 0 means no limit. */
const poll = (session: Session, timeoutMs: number, isDone: (session: Session) => Promise<boolean>): Promise<void> =>
  withDeadline(session, timeoutMs || Infinity, async (guarded, signal) => {
    while (!(await isDone(guarded))) await session.process.clock.sleep(POLL_MS, signal);
  });

const isRetryable = (error: unknown): boolean => isOutage(error) || (error instanceof HelmError && !(error instanceof AbortError));

/** Waits until all the objects are ready at once. */
export function pollUntilReady(session: Session, resources: readonly Resource[], timeoutMs: number, checksJobs: boolean): Promise<void> {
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

export function pollUntilDeleted(session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> {
  return poll(session, timeoutMs, async (guarded) => {
    for (const resource of resources) if (await getLive(guarded, resource)) return false;
    return true;
  });
}

/** The log line and the error for a hook's Job or pod that has failed. */
function failureOf(kind: string, live: KubeObject): { line: string; message: string } | undefined {
  const { name } = live.metadata;
  if ((live as Pod).status?.phase === 'Failed')
    return { line: logLine('ERROR', 'pod failed', { pod: name }), message: `pod ${name} failed` };
  const failed = kind === 'Job' ? findCondition(live as WithConditions, 'Failed') : undefined;
  const reason = failed?.reason ?? '';
  return failed && { line: logLine('ERROR', 'job failed', { job: name, reason }), message: `job ${name} failed: ${reason}` };
}

const hasSucceeded = (live: KubeObject): boolean =>
  (live as Pod).status?.phase === 'Succeeded' || findCondition(live as WithConditions, 'Complete') !== undefined;

/** Watches the Jobs and pods of a hook until they finish or are deleted. A timeout of 0 means no limit. Throws MultiError. */
export async function waitForHook(session: Session, resources: readonly Resource[], timeoutMs: number): Promise<void> {
  const running = resources.filter(({ api }) => api.kind === 'Job' || api.kind === 'Pod');
  await performAll(running, async ({ api, object: { metadata } }) => {
    const awaited = { resource: api, namespace: metadata.namespace, name: metadata.name };
    let failure: ReturnType<typeof failureOf>;
    const hasEnded = await waitFor(session, awaited, timeoutMs || Infinity, (live) => {
      failure = live && failureOf(api.kind, live);
      return !live || failure !== undefined || hasSucceeded(live);
    });
    if (!hasEnded) throw new HelmError('timed out waiting for the condition');
    if (!failure) return;
    await session.err(failure.line);
    throw new HelmError(failure.message);
  });
}
