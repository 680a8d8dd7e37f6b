/**
 * Compares each watch cache with etcd every few minutes (the feature gate DetectCacheInconsistency). A difference is only logged: as on a
 * real server, the cache keeps serving its contents until the server restarts.
 */
import { storagePrefixOf } from '#api';
import { isEtcdError } from '#etcd/errors';
import type { Stop } from '#host';
import { errorMessage, fnv1a } from '#stdlib';
import type { Core } from '../core.ts';
import { prefixEnd } from '../store/etcd.ts';
import type { WatchCache } from './cache.ts';

const PAUSE_MS_MIN = 5 * 60_000;
const PAUSE_JITTER_MS = PAUSE_MS_MIN / 2;
const SOURCE = 'delegator.go:337';

const digestOf = (versions: readonly string[]): string => fnv1a(versions.join()).toString(16);

async function check({ etcd, store, log }: Core, cache: WatchCache): Promise<void> {
  const { kind, revision } = cache;
  const names = `group="${kind.group}" resource="${kind.plural}"`;
  const cacheDigest = digestOf(cache.list().map((version) => `${version.key}@${version.revision}`));
  const prefix = storagePrefixOf(kind);
  try {
    const { kvs } = await etcd.range({ key: prefix, rangeEnd: prefixEnd(prefix), revision, keysOnly: true });
    const etcdDigest = digestOf(kvs.map(({ key, modRevision }) => `${key}@${modRevision}`));
    if (etcdDigest === cacheDigest) return;
    const details = `resourceVersion="${revision}" etcdDigest="${etcdDigest}" cacheDigest="${cacheDigest}"`;
    log('error', `"Cache consistency check failed" ${names} ${details}`, SOURCE);
  } catch (error) {
    const reason = isEtcdError(error, 'futureRevision')
      ? await store.currentRevision().then((now) => `Timeout: Too large resource version: ${revision}, current: ${now}`, errorMessage)
      : errorMessage(error);
    log('error', `"Cache consistency check error" err=${JSON.stringify(`failed calculating etcd digest: ${reason}`)} ${names}`, SOURCE);
  }
}

export function startConsistencyCheck(core: Core): Stop {
  if (!core.config.release.has('DetectCacheInconsistency')) return () => undefined;
  const random = core.random.fork('consistency-check');
  let isStopped = false;
  let cancel: Stop;
  const schedule = (): void => {
    cancel = core.clock.after(PAUSE_MS_MIN + random.below(PAUSE_JITTER_MS), () => void checkAll());
  };
  const checkAll = async (): Promise<void> => {
    for (const cache of core.caches.synced()) if (!isStopped && !cache.refusal) await check(core, cache);
    if (!isStopped) schedule();
  };
  schedule();
  return () => {
    isStopped = true;
    cancel();
  };
}
