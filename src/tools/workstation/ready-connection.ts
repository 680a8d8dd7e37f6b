/**
 * Keeps the page's connection on an API server that works. A load balancer leaves the connections to a failed server open, and client-go
 * takes 45 s to give up on a silent one, or stays on one that has lost its etcd. The page would show old data for all that time.
 */
import type { RestClient } from '#client';
import type { Clock, Stop } from '#host';
import { ignoreFailure } from '#stdlib';

const CHECK_EVERY_MS = 2_000;
/** An API server gives its own check of etcd 2 s. */
const CHECK_TIMEOUT_MS = 2_500;

/** Returns how a client reaches its API server, or undefined if that server isn't ready. */
function pathOf(client: RestClient): Promise<'direct' | 'balanced' | undefined> {
  const ask = async (): ReturnType<typeof pathOf> => {
    // Use the page's user agent, so that lessons don't mistake this request for the learner's.
    const headers = [['user-agent', 'tabernetes-page']] as const;
    const response = await client.request({ method: 'GET', path: '/readyz', headers, timeoutMs: CHECK_TIMEOUT_MS, repeats: false });
    await response.text();
    if (response.status >= 500) return undefined;
    return response.peer?.backend === response.peer?.address ? 'direct' : 'balanced';
  };
  return ignoreFailure(ask(), "a server that doesn't respond isn't ready");
}

/**
 * Replaces `holder.client` when its API server isn't ready and a new connection reaches one that is. Closing the old client ends its
 * watches, which then start again. Without a load balancer there's no other server to reach, so the checks stop.
 */
export function keepOnReadyServer(clock: Clock, holder: { client: RestClient }, connect: () => RestClient): Stop {
  let isStopped = false;
  let isChecking = false;
  const stop = (): void => {
    isStopped = true;
    stopTimer();
  };
  const check = async (): Promise<void> => {
    const path = await pathOf(holder.client);
    if (path === 'direct') stop();
    if (path || isStopped) return;
    let spare = connect();
    if ((await pathOf(spare)) && !isStopped) [holder.client, spare] = [spare, holder.client];
    spare.close();
  };
  const tick = (): void => {
    if (isChecking) return;
    isChecking = true;
    void check().finally(() => (isChecking = false));
  };
  const stopTimer = clock.every(CHECK_EVERY_MS, tick, { isAligned: () => true });
  return stop;
}
