/**
 * Expires the resource versions that a client outside the lab still holds from a cluster that has since been restored or replaced. Such a
 * client's requests carry a "floor", a revision above all its old ones (see src/lab/snapshots/revision-floor.ts). etcd's revision skips
 * ahead to the floor, and every version below it counts as expired.
 */
import { header, type HeaderPairs, type HttpAnswer } from '#host';
import { errorMessage } from '#stdlib';
import { maySendLabHeaders } from './authentication/bridge.ts';
import type { User } from './authentication/user.ts';
import type { Core } from './core.ts';
import { withTimeout } from './limits.ts';
import type { RequestInfo } from './request-info.ts';

const SKIP_TIMEOUT_MS = 2_000;

/**
 * Reads the X-Revision-Floor header. Returns undefined for a client inside the lab, and for a request whose response has no resource
 * version.
 */
export function revisionFloorOf(headers: HeaderPairs, { isResource, subresource }: RequestInfo): number | undefined {
  const text = header(headers, 'x-revision-floor');
  return text && isResource && subresource !== 'proxy' && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/**
 * Adds X-Lab-Revision, the newest revision that the client may have seen, to the response for a client outside the lab. An existing header
 * of that name is removed, so that a pod behind the proxy subresource can't forge it.
 */
export function withRevision({ caches }: Core, sent: HeaderPairs, info: RequestInfo, answer: HttpAnswer): HttpAnswer {
  if (header(sent, 'x-revision-floor') === undefined) return answer;
  const headers = answer.headers.filter(([name]) => name !== 'x-lab-revision');
  if (revisionFloorOf(sent, info) !== undefined) headers.push(['x-lab-revision', String(caches.revision)]);
  return { ...answer, headers };
}

/**
 * Makes etcd's revision skip ahead to `floor`, and returns the floor to apply to the request. Only an administrator can cause the skip: for
 * other senders it returns 0, unless etcd has already reached `floor`.
 *
 * An etcd error is only logged, because a cache may still serve the request. The next request tries again.
 */
export async function reachFloor(core: Core, floor: number, sender: User): Promise<number> {
  const { etcd, store, clock, log } = core;
  try {
    if (!maySendLabHeaders(core, sender)) return (await withTimeout(clock, SKIP_TIMEOUT_MS, store.currentRevision())) < floor ? 0 : floor;
    await withTimeout(clock, SKIP_TIMEOUT_MS, etcd.txn({ compare: [], success: [], failure: [], skipToRevision: floor }));
  } catch (error) {
    log('warning', `The lab couldn't raise etcd's revision after a restore: ${errorMessage(error)}`);
  }
  return floor;
}
