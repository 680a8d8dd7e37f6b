/** The Files view in Chromium: uploads by drop and button, the tree by keyboard, downloads, and refusals. */
// @covers src/ui/i18n/en/files.ts
// @covers src/ui/state/workbench.svelte.ts
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import type { Locator } from 'playwright';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { openLab, type LabPage } from '../../../../lab-page.ts';

const UTF16 = Buffer.from('\ufeffGrüße\r\n', 'utf16le');
const device = mkdtempSync(join(tmpdir(), 'files-'));
let it: LabPage;

const button = (name: string): Locator => it.page.getByRole('button', { name, exact: true });
const says = (text: string): Promise<void> => it.page.getByRole('status').filter({ hasText: text }).waitFor();

/** Drops paths of the device on the middle of the page, as a file manager does. */
async function drop(...files: string[]): Promise<void> {
  const session = await it.context.newCDPSession(it.page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 700, y: 300, data: { items: [], files, dragOperationsMask: 1 } });
  await session.detach();
}

const notes = () => expect.poll(async () => (await it.run('base64 course/notes.txt')).stdout);

/** Drops a fresh copy of the folder on the map, which opens the Files view. */
async function uploadCourse(): Promise<void> {
  await button('Map').click();
  await it.sh('rm -rf course');
  await drop(join(device, 'course'));
  await notes().toBe(`${UTF16.toString('base64')}\n`);
  await says('Uploaded ~/course/notes.txt.');
}

beforeAll(async () => {
  mkdirSync(join(device, 'course/empty'), { recursive: true });
  writeFileSync(join(device, 'course/notes.txt'), UTF16);
  it = await openLab();
  await it.ready();
});
afterAll(async () => {
  await it.close();
  rmSync(device, { recursive: true });
});

test('a folder that is dropped on the map arrives unchanged, and a second drop asks before it replaces', async () => {
  await uploadCourse();
  expect(await it.sh('ls course; base64 course/notes.txt')).toBe(`empty\nnotes.txt\n${UTF16.toString('base64')}\n`);
  await it.sh('echo mine > course/notes.txt');
  await drop(join(device, 'course'));
  await it.page.getByRole('alertdialog', { name: 'Replace the existing file?' }).waitFor();
  expect(await seriousViolations(it.page)).toEqual([]);
  await button('Cancel').click();
  expect(await it.sh('cat course/notes.txt')).toBe('mine\n');
  await drop(join(device, 'course'));
  await button('Replace').click();
  await says('Uploaded');
  await notes().toBe(`${UTF16.toString('base64')}\n`);
});

test('a zip with an entry that leaves its folder is refused as a whole', async () => {
  await uploadCourse();
  const [chooser] = await Promise.all([it.page.waitForEvent('filechooser'), button('Upload files').click()]);
  const buffer = Buffer.from(zipSync({ 'good.txt': strToU8('a'), '../bad.txt': strToU8('b') }));
  await chooser.setFiles({ name: 'work.zip', mimeType: 'application/zip', buffer });
  await says('Nothing was uploaded. The entry ../bad.txt would be written outside its folder.');
  expect(await it.page.evaluate(() => lab.files.stat('good.txt'))).toBeUndefined();
});

test('the tree follows the terminal, shows names as text, and renames and deletes by keyboard, also while paused', async () => {
  await uploadCourse();
  const { keyboard } = it.page;
  await it.sh(`touch 'course/<b>a\u202e.txt'`);
  await button('<b>a‹U+202E›.txt').focus();
  await it.page.evaluate(() => lab.time.setRate(0));
  await keyboard.press('F2');
  await it.page.getByRole('dialog').getByRole('textbox').fill('notes.txt');
  await keyboard.press('Enter');
  await it.page.getByRole('alert').filter({ hasText: 'course/notes.txt already exists.' }).waitFor();
  await it.page.getByRole('dialog').getByRole('textbox').fill('old.txt');
  await keyboard.press('Enter');
  await button('old.txt').and(it.page.locator(':focus')).waitFor();
  await keyboard.press('Delete');
  await it.page.getByRole('alertdialog').getByRole('button', { name: 'Delete' }).press('Enter');
  await says('Deleted ~/course/old.txt.');
  await button('old.txt').waitFor({ state: 'detached' });
  await it.page.evaluate(() => lab.time.setRate(1));
  await it.page.getByRole('button', { name: /^Undo/ }).click();
  await button('old.txt').waitFor();
  expect(await it.page.getByText('Deleted ~/course/old.txt.').count()).toBe(0);
});

test('a folder downloads as a zip', async () => {
  await uploadCourse();
  await button('Actions for course').click();
  expect(await seriousViolations(it.page)).toEqual([]);
  const [download] = await Promise.all([it.page.waitForEvent('download'), button('Download as zip').click()]);
  expect(download.suggestedFilename()).toBe('course.zip');
  expect(unzipSync(readFileSync(await download.path()))['course/notes.txt']).toEqual(new Uint8Array(UTF16));
  expect(it.errors).toEqual([]);
});
