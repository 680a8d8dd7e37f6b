/** The handbook's search and its printed form, which need no running cluster. */
// @covers src/ui/app/help
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { seriousViolations } from '../../../../axe.ts';
import { openRecordedPage, type RecordedPage } from '../../../../recorded-page.ts';

let open: RecordedPage;
const part = (selector: string) => open.page.locator(selector);
const says = (selector: string) => expect.poll(() => part(selector).first().innerText());
const go = (hash: string) => open.page.evaluate((next) => void (location.hash = next), hash);

beforeAll(async () => {
  open = await openRecordedPage({ viewport: { width: 1280, height: 720 } });
  await open.load();
  await open.showCluster('empty');
});
afterEach(() => expect(open.errors.splice(0)).toEqual([]));
afterAll(() => open?.close());

test('a search finds lessons and tasks', async () => {
  await go('learn');
  await open.page.getByRole('searchbox').fill('rollback');
  await open.page.keyboard.press('Enter');
  await says('.handbook .results').toMatch(/Deployments and rollbacks\s+· Lesson[^]*· Practice task/);
});

test('a search leads to a section, and Back returns to its results and then to the home', async () => {
  await go('learn');
  await open.page.getByRole('searchbox').fill('quo');
  await open.page.keyboard.press('Enter');
  await says('.handbook h2').toContain('results for “quo”');
  await open.page.getByRole('searchbox').press('End');
  await open.page.keyboard.type('rum');
  expect(await seriousViolations(open.page)).toEqual([]);
  await part('a[href="#handbook/etcd/quorum"]').click();
  await says('.handbook h3:focus').toBe('Quorum');
  expect((await part('.handbook h3:focus').boundingBox())?.y).toBeLessThan(360);
  await open.page.goBack();
  await says('.handbook h2').toContain('results for “quorum”');
  await open.page.goBack();
  expect(new URL(open.page.url()).hash).toBe('#learn');
});

test('Help opens the handbook, which prints whole and alone', async () => {
  await go('help');
  await says('.handbook h2').toBe('Guides');
  await says('nav.views [aria-current]').toBe('Help');
  await open.page.getByRole('link', { name: 'Everything on one page' }).click();
  await part('[data-topic="glossary/quorum"]').waitFor();
  expect(await seriousViolations(open.page)).toEqual([]);
  await open.page.emulateMedia({ media: 'print' });
  expect(await part('body').innerText()).toMatch(new RegExp(`^The cluster[^]*Kubernetes ${CURRENT}\\.$`));
  expect(await open.page.evaluate(() => document.documentElement.scrollHeight)).toBeGreaterThan(10_000);
  await open.page.emulateMedia({ media: 'screen' });
});

test('a handbook page leads to the next one, and returns when a search is cleared', async () => {
  await go('handbook/etcd');
  await says('.handbook-next').toBe('Next: High availability');
  await part('.handbook-next a').click();
  await says('.handbook h2').toBe('High availability');
  await says('.handbook nav [aria-current=page]').toBe('High availability');
  await open.page.getByRole('searchbox').fill('xylophone');
  await says('.handbook h2').toBe('No results for “xylophone”');
  await open.page.getByRole('searchbox').fill('');
  await says('.handbook h2').toBe('High availability');
  await go('handbook/nowhere');
  await says('.handbook article').toMatch(/^That page doesn’t exist.*\s+Guides\s/);
});

test('the glossary is in alphabetical order, and a term leads to its section', async () => {
  await go('handbook/glossary/quorum');
  await says('.handbook .named dt').toMatch(/^quorum$/i);
  expect((await part('.handbook dt').allInnerTexts()).join()).toMatch(/API server.*etcd.*kubelet.*Service/i);
  await part('.handbook .named').getByRole('link', { name: 'Read more' }).click();
  await says('.handbook h3:focus').toBe('Quorum');
});

test('a guide’s menu goes to a section, and its buttons list all guides and close it', async () => {
  await go('help');
  await open.page.getByRole('link', { name: 'User guide' }).click();
  await open.page.getByLabel('Sections of this guide').selectOption({ label: 'Mock exams' });
  await expect.poll(async () => (await part('.guide [data-place$="/mock-exams"]').boundingBox())?.y).toBeLessThan(120);
  await part('.guide').getByRole('button', { name: 'Guides' }).click();
  await says('.handbook h2').toBe('Guides');
  await open.page.getByRole('button', { name: 'Lab', exact: true }).click();
  await open.page.getByRole('button', { name: 'Close the guide' }).click();
  await part('.guide').waitFor({ state: 'detached' });
  expect(new URL(open.page.url()).hash).toBe('#map');
});

test('a search from Help finds the keyboard shortcuts, and the page about the lab has the licenses', async () => {
  await go('help');
  await open.page.getByRole('searchbox').pressSequentially('F6');
  await part('a[href="#handbook/keys/page"]').click();
  await says('.handbook article').toContain('Moves to the next or previous region');
  await part('.handbook-next a').click();
  expect(await open.page.getByRole('link', { name: 'Read the licenses' }).getAttribute('href')).toBe('licences.txt');
});
