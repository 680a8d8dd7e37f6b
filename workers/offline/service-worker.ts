/**
 * The service worker. The page comes from the server while that answers, so each load takes the newest build. It names its files by their
 * hashes, and older builds are kept while a lab is open, so nothing is swapped under a running one.
 * Whatever is neither the build's nor the teacher's passes by: the bridge, and the rest of the site.
 */
import { dropOtherBuilds, isHashed, isOfBuild, keepBuild, keptFile } from './kept-builds.ts';

declare const self: ServiceWorkerGlobalScope;

const { scope } = self.registration;
const OWN_FILES = `tabernetes ${scope} own files`;
const OWN_FILES_MAX = 200;
/** For a browser in which some lab is always open. */
const OLDER_BUILDS_MAX = 8;
/** A network in a train often neither answers nor fails. */
const ANSWERS_WITHIN_MS = 2_000;

/** Below the lab's folder, without the query; empty for what lies elsewhere. */
function pathOf(address: string): string {
  if (!address.startsWith(scope)) return '';
  return address
    .slice(scope.length)
    .replace(/[?#].*/, '')
    .replace(/(^|\/)$/, '$1index.html');
}

/** What a teacher changes without building. An object behind the bridge may be named like a lesson. */
const isOwnFile = (path: string): boolean =>
  path.startsWith('downloads/') ? !isOfBuild(path) : path === 'embed.json' || (/\.md$/i.test(path) && !/^apis?\//.test(path));

const keptOr = (kept: Promise<Response | undefined>, instead: () => Promise<Response>): Promise<Response> =>
  kept.then((copy) => copy ?? instead(), instead);

/** The server's answer; the copy where the server is away, broken or slow. */
async function newest(request: Request, path: string): Promise<Response> {
  const fetching = fetch(request, { cache: 'no-cache' });
  const isAnswered = await new Promise((resolve) => {
    AbortSignal.timeout(ANSWERS_WITHIN_MS).addEventListener('abort', () => resolve(false));
    fetching.then(
      ({ status }) => resolve(status < 500),
      () => resolve(false),
    );
  });
  return isAnswered ? fetching : keptOr(keptFile(path), () => fetching);
}

async function remember(path: string, response: Response): Promise<void> {
  const cache = await caches.open(OWN_FILES);
  if (response.ok) await cache.put(scope + path, response);
  else if (response.status < 500) await cache.delete(scope + path, { ignoreVary: true });
  for (const oldest of (await cache.keys()).slice(0, -OWN_FILES_MAX)) await cache.delete(oldest);
}

/** Always the server's answer, however long it takes; only without one what it said last. */
function ownFile(event: FetchEvent, path: string): Promise<Response> {
  const fetching = fetch(event.request);
  return fetching.then(
    (response) => {
      event.waitUntil(remember(path, response.clone()));
      return response;
    },
    () => keptOr(caches.match(scope + path, { cacheName: OWN_FILES, ignoreVary: true }), () => fetching),
  );
}

/** A lab names one of its scripts, and what it may have fetched before this worker was there. Gives whether it runs this build. */
async function greet({ script, fetched }: { readonly script: string; readonly fetched: readonly string[] }): Promise<boolean> {
  // Other pages of the site may have emptied the caches.
  await keepBuild();
  const own = fetched.map(pathOf).filter(isOwnFile);
  // Without a network the copies stay as they are.
  await Promise.allSettled(own.map(async (path) => remember(path, await fetch(scope + path, { cache: 'no-cache', mode: 'same-origin' }))));
  const isSameBuild = isOfBuild(pathOf(script));
  const labs = (await self.clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => pathOf(url) === 'index.html');
  await dropOtherBuilds(isSameBuild && labs.length === 1 ? 0 : OLDER_BUILDS_MAX);
  return isSameBuild;
}

self.addEventListener('install', (event) => event.waitUntil(keepBuild().then(() => self.skipWaiting())));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('message', (event) => {
  const answer = (message: object): void => event.ports[0]?.postMessage(message);
  event.waitUntil(
    greet(event.data).then(
      (isSameBuild) => answer({ isSameBuild }),
      (error: unknown) => answer({ problem: String(error) }),
    ),
  );
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const path = pathOf(request.url);
  if (isOwnFile(path)) event.respondWith(ownFile(event, path));
  else if (isHashed(path)) event.respondWith(keptOr(keptFile(path), () => fetch(request)));
  else if (isOfBuild(path)) event.respondWith(newest(request, path));
});
