/** Gives a build its service worker, which knows every file of it. Any change of a file changes the worker, and so browsers learn of it. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inAscii } from './ascii.mjs';
import { plainScript } from './plain-script.mjs';
import { filesOf, isLinkPreview, mayBeMissing, SCORM_KIT, SERVICE_WORKER } from './site-files.mjs';

/** The worker compares the names with the paths of requests. */
const urlPathOf = (name) => encodeURI(name).replace(/[#?]/g, encodeURIComponent);

/** Writes the worker for the files that are in `folder` now. */
export async function writeServiceWorker(folder) {
  const site = filesOf(folder);
  const files = Object.keys(site).filter(
    (name) => name !== SERVICE_WORKER && name !== SCORM_KIT && !mayBeMissing(name) && !isLinkPreview(name),
  );
  const hash = createHash('sha256');
  for (const name of files) hash.update(name).update(site[name]);
  const entry = files.find((name) => /^page\/.*\.js$/.test(name) && site['index.html'].includes(name));
  if (!entry) throw new Error('index.html names no script of the build');
  const build = inAscii(JSON.stringify({ version: hash.digest('hex').slice(0, 16), entry, files: files.map(urlPathOf) }));
  writeFileSync(join(folder, SERVICE_WORKER), `const BUILD=${build};\n${await plainScript('workers/offline/service-worker.ts')}`);
}

/** Links the manifest, by which a page knows that it has a worker. */
export function worksOffline() {
  return {
    name: 'works-offline',
    apply: (config, { command }) => command === 'build' && config.build?.write !== false,
    transformIndexHtml: () => [{ tag: 'link', attrs: { rel: 'manifest', href: './manifest.webmanifest' }, injectTo: 'head' }],
  };
}
