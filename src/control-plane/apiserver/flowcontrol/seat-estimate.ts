/**
 * Estimates how many seats a request takes. Only lists, and watches that start with a list, take more than one. As on a real server, the
 * estimate counts all objects of the kind, whatever the namespace and the selector. A write gets no extra seats for its watchers.
 */
import type { Core } from '../core.ts';
import { isSet, type RequestInfo } from '../request-info.ts';
import type { Level } from './level.ts';

const OBJECTS_PER_SEAT = 100;
const BYTES_PER_SEAT = 100_000;
const SEATS_MAX = 10;
/**
 * The most seats for a list from etcd, in releases that estimate lists by size. It's above SEATS_MAX because such a list isn't streamed.
 */
const BUFFERED_SEATS_MAX = 100;
/** The largest fraction of a level's seats that one request can take, if the level has queues. */
const LEVEL_PART_MAX = 0.15;

function listSeats({ served, caches, config }: Core, { verb, group, version, resource, name, query }: RequestInfo): number {
  const isBySize = config.release.has('estimatesListsBySize');
  const hasRevision = Number(query.get('resourceVersion')) > 0;
  const startsWithList = isSet(query, 'sendInitialEvents') ? isBySize : !hasRevision && config.release.has('estimatesWatchesAsLists');
  if (verb === 'watch' && !startsWithList) return 1;
  const kind = served.at(group, version, resource);
  if (!kind?.storagePrefix) return 1;
  const { size, bytes } = caches.of(kind);
  if (size === 0) return 1;
  const limit = Math.max(0, Number(query.get('limit')) || 0);
  const match = query.get('resourceVersionMatch');
  const isFromEtcd = verb === 'list' && (match ? match === 'Exact' : Boolean(query.get('continue')) || (hasRevision && limit > 0));
  const isScan = isFromEtcd && Boolean(query.get('labelSelector') || query.get('fieldSelector'));
  const returned = Math.min(size, limit || size);
  if (isBySize) {
    const held = name ? 1 : Math.max(returned, isScan ? size / 2 : 0);
    return Math.min(isFromEtcd ? BUFFERED_SEATS_MAX : SEATS_MAX, (held * bytes) / size / BYTES_PER_SEAT);
  }
  const handled = isFromEtcd ? returned + (isScan ? size : returned) : size;
  return name ? 1 : Math.min(SEATS_MAX, handled / OBJECTS_PER_SEAT);
}

export function estimateSeats(core: Core, info: RequestInfo, { queuing, bounds }: Level): number {
  if (info.verb !== 'list' && info.verb !== 'watch') return 1;
  const widest = queuing ? Math.min(bounds.nominal * LEVEL_PART_MAX, Math.floor(bounds.nominal / queuing.handSize)) : Infinity;
  return Math.max(1, Math.ceil(Math.min(widest, listSeats(core, info))));
}
