/** Deploys another build over a copy of the site. */
import { readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeServiceWorker } from '../../scripts/offline.mjs';

/** As a new build does it: the page's scripts get other names, and the old ones are gone. */
export async function publishNewVersion(site: string): Promise<void> {
  const scripts = readdirSync(join(site, 'page')).filter((name) => name.endsWith('.js'));
  const renamed = (name: string): string => (scripts.includes(name) ? `new-${name}` : name);
  for (const path of ['index.html', ...scripts.map((name) => `page/${name}`)].map((name) => join(site, name)))
    writeFileSync(path, readFileSync(path, 'utf8').replace(/(?<=\/)[\w.~-]+\.js\b/g, renamed));
  for (const name of scripts) renameSync(join(site, 'page', name), join(site, 'page', renamed(name)));
  await writeServiceWorker(site);
}
