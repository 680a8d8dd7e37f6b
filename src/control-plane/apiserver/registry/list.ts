/**
 * Serves LIST requests. It reads from the watch cache if the request's resourceVersion allows that. An exact revision, and so every page
 * after the first, comes from etcd.
 */
import { apiVersionOf, storagePrefixOf, type Kind } from '#api';
import {
  badRequest,
  expired,
  failure,
  formatJson,
  isResourceVersionTooLarge,
  isTooManyRequests,
  type KubeObject,
  type ListMeta,
  resourceVersionTooLarge,
} from '#apimachinery';
import { isEtcdError } from '#etcd/errors';
import { ignoreFailure } from '#stdlib';
import type { Core, Exchange } from '../core.ts';
import { prefixEnd } from '../store/etcd.ts';
import type { StoredPage } from '../store/object-store.ts';
import type { Version } from '../watch-cache/version.ts';
import { formatContinueToken, parseContinueToken } from './continue-token.ts';
import { listOptionsOf, type ListOptions } from './list-options.ts';
import { selectionOf, type Selection } from './selection.ts';

/** A list, not yet rendered. */
export interface ListResult {
  readonly kind: Kind;
  readonly metadata: ListMeta;
  readonly items: readonly Version[];
}

const continueExpired =
  'The provided continue parameter is too old to display a consistent list result. You can start a new list without ' +
  'the continue parameter, or use the continue token in this response to retrieve the remainder of the results. ' +
  'Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted ' +
  'between the time the first chunk was returned and now may show up in the list.';

async function listFromCache(core: Core, kind: Kind, selection: Selection, minRevision: number, limit = 0): Promise<ListResult> {
  const cache = core.caches.of(kind);
  await cache.waitFor(minRevision);
  const { revision } = cache;
  const candidates = cache.list(selection.scope);
  core.work?.scanned(candidates.length);
  const items = candidates.filter((version) => selection.matches(version.trimmed));
  const metadata: ListMeta = { resourceVersion: String(revision) };
  const last = items[limit - 1];
  if (!last || last === candidates.at(-1)) return { kind, metadata, items };
  const prefix = storagePrefixOf(kind, selection.scope.namespace);
  metadata.continue = formatContinueToken({ revision, start: `${last.key.slice(prefix.length)}\0` });
  if (!selection.hasSelector) metadata.remainingItemCount = items.length - limit;
  return { kind, metadata, items: items.slice(0, limit) };
}

/** The most etcd pages to read while filling one page of matching objects. */
const READ_PAGES_MAX = 10_000;

async function listFromEtcd(
  core: Core,
  kind: Kind,
  selection: Selection,
  options: ListOptions,
  revision: number,
  start: string,
): Promise<ListResult> {
  const prefix = storagePrefixOf(kind, selection.scope.namespace);
  const end = prefixEnd(prefix);
  const items: Version[] = [];
  let from = prefix + start;
  let at = revision;
  let page: StoredPage | undefined;
  let taken = 0;
  for (let pages = 0; pages < READ_PAGES_MAX; pages++) {
    page = await core.store.list(kind, from, end, { limit: options.limit, revision: at });
    at ||= page.revision;
    taken = 0;
    for (const stored of page.items) {
      if (options.limit > 0 && items.length >= options.limit) break;
      taken++;
      from = `${stored.key}\0`;
      if (selection.matches(stored.trimmed)) items.push(stored);
    }
    if (!page.more || options.limit === 0 || items.length >= options.limit) break;
  }
  const hasMore = page !== undefined && (page.more || taken < page.items.length);
  const metadata: ListMeta = { resourceVersion: String(at) };
  if (hasMore && page) {
    metadata.continue = formatContinueToken({ revision: at, start: from.slice(prefix.length) });
    if (!selection.hasSelector) metadata.remainingItemCount = page.count - taken;
  }
  return { kind, metadata, items };
}

/** Builds the 410 for an expired continue token. It includes a new token, which continues the list at the latest revision. */
function expiredContinue(start: string): Error {
  const error = failure(410, 'Expired', continueExpired);
  error.status.metadata = { continue: formatContinueToken({ revision: -1, start }) };
  return error;
}

async function listNextPage(core: Core, kind: Kind, selection: Selection, options: ListOptions, floor: number): Promise<ListResult> {
  const { revision, start } = parseContinueToken(options.continueToken);
  if (options.resourceVersion && options.resourceVersion !== '0')
    throw badRequest('specifying resource version is not allowed when using continue');
  if (revision > 0 && revision < floor) throw expiredContinue(start);
  try {
    return await listFromEtcd(core, kind, selection, options, Math.max(0, revision), start);
  } catch (error) {
    if (isEtcdError(error, 'compacted')) throw expiredContinue(start);
    if (isEtcdError(error, 'futureRevision')) throw resourceVersionTooLarge(String(revision), String(await core.store.currentRevision()));
    throw error;
  }
}

const listExpired = (): Error => expired('The resourceVersion for the provided list is too old.');

async function listAtRevision(core: Core, kind: Kind, selection: Selection, options: ListOptions): Promise<ListResult> {
  try {
    return await listFromEtcd(core, kind, selection, options, Number(options.resourceVersion), '');
  } catch (error) {
    if (isEtcdError(error, 'compacted')) throw listExpired();
    if (isEtcdError(error, 'futureRevision')) {
      throw resourceVersionTooLarge(options.resourceVersion, String(await core.store.currentRevision()));
    }
    throw error;
  }
}

/** Serves a list. Throws StatusError. */
export async function listObjects(core: Core, exchange: Exchange, kind: Kind): Promise<ListResult> {
  const selection = selectionOf(kind, exchange.info);
  const options = listOptionsOf(exchange.info, false, core.config.release);
  const { resourceVersion, resourceVersionMatch, limit } = options;
  const { revisionFloor } = exchange;
  if (options.continueToken) return listNextPage(core, kind, selection, options, revisionFloor);
  if (revisionFloor > 0 && resourceVersion !== '')
    await ignoreFailure(core.caches.of(kind).waitFor(revisionFloor), 'the cache serves what it has while etcd is unavailable');
  if (resourceVersion === '0') {
    // One page without a selector is cheap enough for etcd to stand in for the cache.
    const usesEtcd = limit > 0 && !selection.hasSelector && core.caches.of(kind).refusal;
    return usesEtcd ? listFromEtcd(core, kind, selection, options, 0, '') : listFromCache(core, kind, selection, 0);
  }
  const isExact = resourceVersionMatch === 'Exact' || (resourceVersionMatch === '' && limit > 0 && resourceVersion !== '');
  if (isExact && Number(resourceVersion) < revisionFloor) throw listExpired();
  if (isExact) return listAtRevision(core, kind, selection, options);
  if (resourceVersion !== '') return listFromCache(core, kind, selection, Number(resourceVersion));
  // `of` starts the kind's watch cache if it isn't running. Do that before listing, so that a watch can resume from the list's revision.
  const cache = core.caches.of(kind);
  if (limit > 0 && (!cache.isSynced || cache.refusal)) return listFromEtcd(core, kind, selection, options, 0, '');
  // ConsistentListFromCache: get the current revision from etcd, then wait for the cache to reach it.
  try {
    return await listFromCache(core, kind, selection, await core.store.currentRevision(), limit);
  } catch (error) {
    // The cache is lagging or isn't ready, so read from etcd.
    if (!isResourceVersionTooLarge(error) && !isTooManyRequests(error)) throw error;
    return listFromEtcd(core, kind, selection, options, 0, '');
  }
}

/** Builds the list from the items' cached JSON. As on a real server, only a custom resource's items have their kind and apiVersion. */
export function listJson({ kind, metadata, items }: ListResult): string {
  const head = `{"kind":"${kind.kind}","apiVersion":"${apiVersionOf(kind)}",`;
  const parts = items.map((version) => {
    const json = version.json();
    if (kind.ownSchema) return json;
    return json.startsWith(head)
      ? `{${json.slice(head.length)}`
      : formatJson({ ...(version.object as KubeObject), kind: undefined, apiVersion: undefined });
  });
  return `{"kind":"${kind.listKind}","apiVersion":"${apiVersionOf(kind)}","metadata":${formatJson(metadata)},"items":[${parts.join(',')}]}`;
}
