/** Optional: the lab stores itself for offline use, and this service worker does the same for the site's pages and live.js. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

function serviceWorker(files) {
  const urls = files.map((file) => new URL(file, location).href);
  const openCache = () => caches.open(`pages ${location.pathname}`);
  async function store() {
    const cache = await openCache();
    await cache.addAll(urls);
    for (const request of await cache.keys()) if (!urls.includes(request.url)) await cache.delete(request);
    await self.skipWaiting();
  }
  addEventListener('install', (event) => event.waitUntil(store()));
  addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
  addEventListener('fetch', (event) => {
    const url = event.request.url.split(/[?#]/)[0].replace(/\/$/, '/index.html');
    if (urls.includes(url)) event.respondWith(fetch(event.request).catch(async () => (await openCache()).match(url)));
  });
}

export function writeServiceWorker({ outDir }) {
  const paths = readdirSync(outDir, { recursive: true }).map((path) => path.replaceAll('\\', '/'));
  const files = paths.filter((path) => path === 'lab/live.js' || /^(?!lab\/|404).*\.\w+$/.test(path));
  writeFileSync(join(outDir, 'offline.js'), `(${serviceWorker})(${JSON.stringify(files)});`);
}
