/** Detects that etcd's revision has gone backward, which means that it was restored from a snapshot. */
import type { Etcd } from './etcd.ts';

/**
 * Wraps an etcd client, and calls `onRestore` once if a linearizable read or a transaction returns a lower revision than was seen
 * before it was sent. The watch caches then no longer match etcd's history.
 */
export function withRestoreDetection(etcd: Etcd, onRestore: (seen: number, now: number) => void): Etcd {
  let newest = 0;
  let isRestored = false;
  const check = <T extends { readonly header: { readonly revision: number } }>(seen: number, answer: T): T => {
    const { revision } = answer.header;
    if (revision < seen && !isRestored) {
      isRestored = true;
      onRestore(seen, revision);
    }
    newest = Math.max(newest, revision);
    return answer;
  };
  return {
    ...etcd,
    async range(request, options) {
      const seen = request.serializable ? 0 : newest;
      return check(seen, await etcd.range(request, options));
    },
    async txn(request, options) {
      const seen = newest;
      return check(seen, await etcd.txn(request, options));
    },
  };
}
