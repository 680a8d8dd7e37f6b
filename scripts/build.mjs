/**
 * `npm run build`: builds the page and its workers into dist/, then holds the result against the build's rules.
 * `--site URL` names the address at which it will stand, and adds a page to share for each lesson.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'vite';
import { checkBuild, printReport } from './check-build.mjs';
import { disableInlining } from './engine-flags.mjs';
import { writeServiceWorker } from './offline.mjs';
import { root } from './paths.mjs';
import { readSite, writeLessonPages } from './site.mjs';

function askedSite() {
  try {
    const { site } = parseArgs({ options: { site: { type: 'string' } } }).values;
    return site === undefined ? undefined : readSite(site);
  } catch (error) {
    console.error(error.message);
    process.exit(2);
  }
}

const site = askedSite();
disableInlining();
await build({ root, logLevel: 'warn' });
if (site) console.log(`${await writeLessonPages(join(root, 'dist'), site)} pages to share, as ${site}lessons/ID/`);
// A shared link has to open without a network, too.
if (site) await writeServiceWorker(join(root, 'dist'));
const report = checkBuild();
printReport(report);
process.exitCode = report.problems.length === 0 ? 0 : 1;
