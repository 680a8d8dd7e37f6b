/**
 * Deploys each earlier release and this build in turn at one URL. This build must open what the release stored, and the release must then
 * neither change nor delete it, also once it has a newer format. The releases are built from the Git history, so this is a long test.
 */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import type { Page } from 'playwright';
import { buildOf } from '../../bench/build-of.ts';
import { serveFolder, type FileServer } from '../../src/command/serve/static-server.mjs';
import { STORED_FORMAT } from '../../src/lab/storage/stored-format.ts';
import { EARLIER_COMMITS } from '../releases.ts';
import { createProfile } from './chromium.ts';
import { UNVERSIONED_SMALL, storedValues, until, within } from './lab-page.ts';
import { storeAsFormat, storedDatabases } from './stored-databases.ts';

const RELEASES = [...EARLIER_COMMITS.keys()];
/** Earlier releases store no attempts. */
const WITH_ATTEMPTS = RELEASES.slice(RELEASES.indexOf('0.3.0'));
const TASK = '?task=deployment-with-probe';
const THIS_BUILD = resolve(process.env['LAB_DIST'] ?? 'dist');

const siteOf = (release: string): string => buildOf(EARLIER_COMMITS.get(release)!);

let server: FileServer | undefined;

async function visit(page: Page, folder: string, query: string = UNVERSIONED_SMALL): Promise<void> {
  await page.goto('about:blank');
  await server?.close();
  server = await serveFolder({ folder, port: server?.port ?? 0 });
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.goto(server.url + query);
  await page.waitForFunction(() => typeof window.lab?.run === 'function');
  await within(
    page.evaluate(() => lab.ready),
    'lab.ready',
  );
}

async function sh(page: Page, line: string): Promise<string> {
  const { stdout, stderr, exitCode } = await within(
    page.evaluate((text) => lab.run(text), line),
    line,
  );
  assert.equal(exitCode, 0, `${line}: ${stderr}`);
  return stdout;
}

async function expectWork(page: Page): Promise<void> {
  await visit(page, THIS_BUILD);
  const found = await sh(page, 'cat note.txt; kubectl get configmap work -o name; ssh control-plane kubectl get configmap work -o name');
  assert.equal(found, 'homework\nconfigmap/work\nconfigmap/work\n');
}

async function expectUntouched(page: Page, release: string, hasNewerAttempts = false): Promise<void> {
  const before = await storedDatabases(page);
  await visit(page, siteOf(release));
  await sh(page, 'echo other > note.txt; kubectl create configmap other');
  await page.evaluate(() => lab.reset());
  if (hasNewerAttempts) {
    // Another seed would replace the stored attempt.
    await visit(page, siteOf(release), `${TASK}&seed=2`);
    await page.locator('.lesson-column[data-phase=working]').waitFor();
  }
  assert.deepEqual(await storedDatabases(page), before);
}

/** Continues the release's attempt in this build, whose first change upgrades the database. */
async function checkAttempt(page: Page, release: string): Promise<void> {
  for (const [at, folder] of [siteOf(release), THIS_BUILD, THIS_BUILD].entries()) {
    await visit(page, folder, `${TASK}&seed=1`);
    await page.locator('.lesson-column[data-phase=working]').waitFor();
    assert.equal(await sh(page, 'echo visit >> visits; sleep 3; cat visits'), 'visit\n'.repeat(at + 1));
    await until('the attempt is stored', async () => (await storedValues(page, 'attempts', 'head/')).length > 0);
  }
}

async function checkRelease(page: Page, release: string): Promise<void> {
  await visit(page, siteOf(release));
  await sh(page, 'echo homework > note.txt; kubectl create configmap work; sleep 6');
  await expectWork(page);
  const hasAttempts = WITH_ATTEMPTS.includes(release);
  if (hasAttempts) await checkAttempt(page, release);
  await expectUntouched(page, release, hasAttempts);
  await expectWork(page);
  await storeAsFormat(page, STORED_FORMAT + 1);
  await expectUntouched(page, release, hasAttempts);
}

const named = RELEASES.filter((release) => process.argv.includes(release));
for (const release of named.length > 0 ? named : RELEASES) {
  const profile = await createProfile();
  const { context, page } = await profile.launch({ motion: false });
  try {
    await checkRelease(page, release);
    console.log(`This build opens what ${release} stored, and ${release} leaves newer formats alone.`);
  } finally {
    await context.close();
    await server?.close();
    server = undefined;
    await profile.remove();
  }
}
