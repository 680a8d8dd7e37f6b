/** The SCORM packages in a small learning platform, which launches what their manifests name. */
// @covers src/course/scorm-package.ts
// @covers src/ui/state/device/platform-progress.ts
import { hash } from 'node:crypto';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import type { BrowserContext, Frame, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageNames } from '#course';
import { solutionText, taskOf } from '#lessons';
import { serveFolder, type FileServer } from '../../../../../src/command/serve/static-server.mjs';
import { recordIn, suspendDataOf } from '../../../../../src/ui/app/scorm/suspend-data.ts';
import { openSettings } from '../../../dock.ts';
import { createProfile, type Profile } from '../../../chromium.ts';
import { SMALL, until, storedText } from '../../../lab-page.ts';
import { hasPython, pack, unpack } from '../../../packed.ts';
import { refuseOfflineCopy, serveLab } from '../../../serve.ts';
import { openLms, type SmallLms } from '../../../small-lms.ts';
import { lessonState, playStoreLesson, STORE_LESSON } from '../../../store-lesson.ts';
import { learnerIn } from '../../../learner.ts';

const TASK = 'deployment-with-probe';
const NO_IDS = { lessons: [], tasks: [] };
const earlierRecords = JSON.parse(readFileSync('tests/fixtures/scorm-records.json', 'utf8')) as { suspendData: string }[];

describe.skipIf(!hasPython)('a SCORM package', () => {
  let folder: string;
  let server: FileServer;
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;
  let frame: Frame;
  let halfPlayed: Promise<SmallLms> | undefined;
  const lms = () => page.evaluate<SmallLms>('lms');
  const hasLab = () => frame.waitForFunction(() => typeof window.lab?.run === 'function');
  const line = () => page.frameLocator('iframe').getByRole('status').innerText();
  const manifestOf = (version: string) =>
    page.evaluate(async (unpacked) => {
      const xml = new DOMParser().parseFromString(await (await fetch(`${unpacked}/imsmanifest.xml`)).text(), 'text/xml');
      const resource = xml.querySelector(`resource[identifier=${xml.querySelector('item')?.getAttribute('identifierref')}]`);
      return {
        edition: xml.querySelector('parsererror, schemaversion')?.textContent,
        identifier: xml.documentElement.getAttribute('identifier'),
        titles: [...xml.querySelectorAll('title')].map((title) => title.textContent),
        href: resource?.getAttribute('href'),
        files: [...xml.querySelectorAll('file')].map((file) => file.getAttribute('href')),
      };
    }, version);
  async function leave(): Promise<void> {
    await page.locator('iframe').evaluate((player: HTMLIFrameElement) => {
      player.src = 'about:blank';
      return new Promise<void>((resolve) => (player.onload = () => resolve()));
    });
  }
  /** Without `kept` the platform has no API. */
  async function launch(version: string, kept?: SmallLms['committed'], unpacked = version): Promise<void> {
    await page.goto(server.url);
    if (kept) await page.evaluate(openLms, [version, kept] as const);
    await page
      .locator('iframe')
      .evaluate((player: HTMLIFrameElement, src) => (player.src = src), `${unpacked}/${(await manifestOf(unpacked)).href}`);
    frame = await until('the lab', () => page.frame({ url: /index\.html/ }));
  }

  /** Plays half of the lesson, with an outage of the platform in its first step. */
  async function playHalf(): Promise<SmallLms> {
    await launch('1.2', {});
    await hasLab();
    expect((await lms()).committed).toMatchObject({ 'cmi.core.score.raw': '0', 'cmi.core.lesson_status': 'incomplete' });
    await page.evaluate('lms.isDown = true');
    await playStoreLesson(frame, 1);
    await expect.poll(line).toContain('Couldn’t save your progress in the course (Commit: General exception)');
    await page.evaluate('lms.isDown = false');
    await playStoreLesson(frame, 2);
    await expect.poll(line).toContain('50 of 100 points.');
    await leave();
    return lms();
  }

  /** The platform after half of the lesson, which is played only once, for the first test that needs it. */
  const afterHalf = (): Promise<SmallLms> => (halfPlayed ??= playHalf());

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'tabernetes-scorm-'));
    await Promise.all([pack('scorm', folder, '--lesson', STORE_LESSON), pack('scorm', folder, '--lang', 'de')]);
    await unpack(join(folder, `tabernetes-${STORE_LESSON}-scorm-1.2.zip`), join(folder, '1.2'));
    await unpack(join(folder, 'tabernetes-de-scorm-2004.zip'), join(folder, '2004'));
    writeFileSync(join(folder, 'index.html'), '<!doctype html><title>Course</title><iframe width="1240" height="760"></iframe>');
    server = await serveFolder({ folder });
    profile = await createProfile();
    ({ context, page } = await profile.launch({ serviceWorkers: 'allow', prefetchesCode: false }));
    await page.goto(server.url);
  });
  afterAll(async () => {
    await context?.close();
    await server?.close();
    await profile?.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  test.for(['1.2', '2004'])('of %s names every file that it holds', async (version) => {
    const { edition, files } = await manifestOf(version);
    const held = readdirSync(join(folder, version), { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('.'));
    expect(edition?.split(' ')[0]).toBe(version);
    expect([...files, 'imsmanifest.xml'].sort()).toEqual(held.map((name) => name.replaceAll(sep, '/')).sort());
  });

  test('of one lesson reports each step, and says so while the platform takes none', async () => {
    expect(await afterHalf()).toMatchObject({ state: 'ended', committed: { 'cmi.core.score.raw': '50', 'cmi.core.exit': 'suspend' } });
  });

  test('goes on from what the platform has kept, to the end, and leaves neither progress nor build on the device', async () => {
    const halfway = (await afterHalf()).committed;
    await launch('1.2', halfway);
    await hasLab();
    expect((await lessonState(frame)).step).toBe(3);
    await playStoreLesson(frame);
    await expect
      .poll(lms)
      .toMatchObject({ refused: [], committed: { 'cmi.core.score.raw': '100', 'cmi.core.lesson_status': 'completed' } });
    expect([await storedText(page, 'tabernetes-progress'), await page.evaluate(() => caches.keys())]).toEqual([null, []]);
  });

  test('of the whole path counts the core lessons, and opens the lesson that was left', async () => {
    const halfway = (await afterHalf()).committed;
    const record = recordIn(halfway['cmi.suspend_data']!, NO_IDS);
    const kept = suspendDataOf(
      { ...record, reached: { score: 0, progress: 0 }, best: { ...record.best, 'who-is-who': [1, 1] } },
      64_000,
      NO_IDS,
    );
    await launch('2004', { 'cmi.exit': 'suspend', 'cmi.suspend_data': kept });
    expect(frame.url()).toContain(`lesson=${STORE_LESSON}`);
    expect(await line()).toMatch(/: 3 von 100 Punkten\./);
    await leave();
    expect(await lms()).toMatchObject({
      state: 'ended',
      refused: [],
      committed: { 'cmi.progress_measure': expect.stringMatching(/^0\.03/) },
    });
  });

  test('keeps a completion from the smaller core, and keeps quiz answers in the platform', async () => {
    await launch('2004', { 'cmi.exit': 'suspend', 'cmi.suspend_data': earlierRecords[0]!.suspendData });
    await frame.locator('[data-track=architecture] button').first().click();
    await frame.locator('[data-part=nodes]').getByRole('button', { name: 'Quiz' }).click();
    await frame.locator('[data-choice=cri]').check();
    await frame.getByRole('button', { name: 'Antwort prüfen' }).click();
    await leave();
    const { committed } = await lms();
    expect(committed).toMatchObject({ 'cmi.score.raw': '100', 'cmi.completion_status': 'completed', 'cmi.success_status': 'passed' });
    expect(recordIn(committed['cmi.suspend_data']!, NO_IDS).quizzes).toContain('"choice":"cri"');
    expect(await storedText(page, 'tabernetes-quizzes')).toBeNull();
  });

  test('of an assignment is the same from the page and from the command, shows the set and counts it', async () => {
    const halfway = (await afterHalf()).committed;
    const name = 'tabernetes-assignment-scorm-1.2.zip';
    await expect(pack('scorm', folder, '--tasks', `${TASK},nope`)).rejects.toThrow('There is no task "nope"');
    await pack('scorm', folder, '--lessons', STORE_LESSON, '--tasks', TASK);
    await unpack(join(folder, name), join(folder, 'command'));
    const site = await serveLab(undefined, undefined, refuseOfflineCopy);
    try {
      await page.goto(`${site.url}${SMALL}&ephemeral&lessons=${STORE_LESSON}&tasks=${TASK}`);
      await openSettings(page);
      await page.getByText('For teachers').click();
      await page.getByRole('button', { name: 'Create an assignment' }).click();
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'SCORM 1.2' }).click()]);
      await unpack(await download.path(), join(folder, 'page'));
      await page.goto(server.url);
    } finally {
      await site.close();
    }
    const contentOf = (made: string) => {
      const names = readdirSync(join(folder, made), { recursive: true, encoding: 'utf8' }).filter((each) => /\.(?!xml)/.test(each));
      return names.sort().map((each) => [each, hash('sha1', readFileSync(join(folder, made, each)))]);
    };
    expect(contentOf('page')).toEqual(contentOf('command'));
    for (const made of ['page', 'command'])
      expect(await manifestOf(made)).toMatchObject({ identifier: 'tabernetes-assignment', titles: ['Tabernetes', 'Tabernetes'] });
    expect((await manifestOf('page')).files.sort()).toEqual((await manifestOf('command')).files.sort());

    const { progress } = recordIn(halfway['cmi.suspend_data']!, NO_IDS);
    await launch('1.2', { 'cmi.suspend_data': suspendDataOf({ progress: progress!, best: {} }, 4_096, NO_IDS) }, 'page');
    await frame.locator('[data-assignment]').getByRole('button', { name: 'with a probe' }).click();
    await frame.locator('[data-phase=working]').waitFor();
    expect(await line()).toContain('25 of 100 points');
    // After "solve" a grade isn't saved, so the test types the model solution.
    await frame.evaluate(`lab.practice.open('${TASK}', 0)`);
    await frame.evaluate((commands) => lab.run(commands), solutionText((await taskOf(TASK, 'en', 0))!));
    await frame.evaluate('lab.practice.grade()');
    await expect.poll(line).toContain('75 of 100 points');
    expect(await frame.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })))).toBe(true);
    expect(await storedText(page, 'tabernetes-tasks')).toBeNull();
    await leave();
    await launch('1.2', (await lms()).committed, 'page');
    await frame.getByText('1 of 2 done').waitFor();
  });

  test('of an assignment with a title has it as text, and its own names, from the page and from the command', async () => {
    const title = 'Übung 1: <etcd> & "$&"';
    const { identifier, fileStem } = packageNames(title);
    const name = `${fileStem}-scorm-2004.zip`;
    await expect(pack('scorm', folder, '--title', title)).rejects.toThrow('--title is for an assignment');
    await pack('scorm', folder, '--tasks', TASK, '--title', title);
    await unpack(join(folder, name), join(folder, 'titled-command'));
    const site = await serveLab(undefined, undefined, refuseOfflineCopy);
    try {
      await page.goto(`${site.url}${SMALL}&ephemeral&tasks=${TASK}`);
      await openSettings(page);
      await page.getByText('For teachers').click();
      await page.getByRole('button', { name: 'Create an assignment' }).click();
      await page.getByText('lessons score for completion').waitFor();
      await page.getByLabel('Title (optional)').fill(` ${title} `);
      expect(new URL(await page.getByLabel('Link for your students').inputValue()).searchParams.get('title')).toBe(title);
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'SCORM 2004' }).click()]);
      expect(download.suggestedFilename()).toBe(name);
      await unpack(await download.path(), join(folder, 'titled-page'));
      await page.goto(server.url);
    } finally {
      await site.close();
    }
    for (const made of ['titled-page', 'titled-command'])
      expect(await manifestOf(made)).toMatchObject({ identifier, titles: [title, title] });
    const launchPageOf = (made: string) => readFileSync(join(folder, made, 'scorm.html'), 'utf8');
    expect(launchPageOf('titled-page')).toBe(launchPageOf('titled-command'));
    await launch('2004', {}, 'titled-page');
    await expect.poll(() => frame.locator('[data-assignment] h2').innerText()).toBe(title);
    expect(await frame.title()).toBe(`Learn · ${title} · Tabernetes`);
  });

  test('without credit says that nothing counts, and names the student to the lab', async () => {
    const kept = { 'cmi.core.credit': 'no-credit', 'cmi.core.student_id': 'ada' };
    await launch('1.2', kept);
    expect(await line()).toContain('Nothing you do here counts');
    expect(await frame.evaluate('frameElement.platformStudent')).toBe('ada');
    await leave();
    expect((await lms()).committed).toEqual(kept);
  });

  test('does not write over what it cannot read', async () => {
    const halfway = (await afterHalf()).committed;
    const cut = { ...halfway, 'cmi.suspend_data': halfway['cmi.suspend_data']!.slice(0, 100) };
    await launch('1.2', cut);
    expect(await line()).toContain('Couldn’t read your progress');
    await leave();
    expect((await lms()).committed).toEqual(cut);
  });

  test('opens the lab in a platform without its API, and says that nothing is reported', async () => {
    await launch('1.2');
    await hasLab();
    expect(await line()).toContain('can’t find a learning platform');
  });

  test('two students at one computer share neither attempts nor a running exam', async () => {
    async function launchAs(student: string) {
      await launch('1.2', { 'cmi.core.student_id': student });
      await hasLab();
      await frame.evaluate((id) => lab.lessons.open(id), STORE_LESSON);
      await frame.evaluate(() => (location.hash = 'practice'));
      return learnerIn(frame);
    }
    const ada = await launchAs('ada');
    await frame.evaluate(() => lab.files.write('a.txt', 'mine'));
    await ada.part('[data-exam=architecture]').click();
    await ada.button('End exam…').waitFor();
    for (const [student, card, text] of [
      ['bob', 'architecture', ''],
      ['ada', 'running', 'mine'],
    ] as const) {
      const { part, sh } = await launchAs(student);
      await part(`[data-exam=${card}]`).waitFor();
      expect(await sh('cat a.txt')).toBe(text);
    }
  });
});
