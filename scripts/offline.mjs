/** Gives a build its service worker, which knows every file of it. Any change of a file changes the worker, and so browsers learn of it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { plainScript } from './plain-script.mjs';
import { filesOf, SERVICE_WORKER } from './site-files.mjs';
import { serviceWorkerOf } from './site-variants.mjs';

/** Writes the worker for the files that are in `folder` now. */
export async function writeServiceWorker(folder) {
  writeFileSync(join(folder, SERVICE_WORKER), serviceWorkerOf(filesOf(folder), await plainScript('workers/offline/service-worker.ts')));
}

/** Links the manifest, by which a page knows that it has a worker. */
export function worksOffline() {
  return {
    name: 'works-offline',
    apply: (config, { command }) => command === 'build' && config.build?.write !== false,
    transformIndexHtml: () => [{ tag: 'link', attrs: { rel: 'manifest', href: './manifest.webmanifest' }, injectTo: 'head' }],
  };
}
