/** An author's course in the page: its list, its language, the author's tools, and own files in assignments and frames. */
// @covers src/course
// @covers src/lessons/engine/course/own-content.ts
// @covers src/ui/features/course/steps/text-language.ts
// @covers src/ui/features/course/teach/make-package.ts
// @covers src/ui/features/course/teach/packaged-assignment.ts
// @covers src/ui/features/course/teach/task-tools.svelte
// @covers src/ui/state/course-archives.ts
// @covers src/ui/state/course/assigned.ts
// @covers src/ui/state/course/course-file.ts
// @covers src/ui/state/offered.ts
import { readFileSync } from 'node:fs';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CourseManifest } from '#course';
import { openSettings } from '../dock.ts';
import { openLab, untilSaved, type LabPage } from '../lab-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { step, STORY } from '../story.ts';

const PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>';
const lessonText = (title: string, words = 'Fin.'): string =>
  `---\nid: same\ntitle: ${title}\nminutes: 2\npart: Semaine 1\n---\n\n## Un\n\n![Dessin](../dessin.svg)\n\n## Deux\n\n${words}\n`;
const TASK = `---
id: task
kind: task
title: Un namespace
minutes: 2
domain: workloads
part: Semaine 2
---

## Task

Créez le namespace.

~~~checks
made: { says: Il existe, when: 'namespaces.exists(n, n.metadata.name == "a")' }
~~~

~~~solution
- kubectl create namespace a
~~~
`;
const FIRST = 'leçons/b, 1.md';
const content = {
  [FIRST]: lessonText('Premier'),
  'leçons/b, 1.de.md': '---\ntitle: Erste\n---\n\n## Eins\n\nText.\n\n## Zwei\n\nEnde.\n',
  'task.md': TASK,
  'leçons/a.md': lessonText('Dernier'),
  'dessin.svg': PICTURE,
};
let isPreview = false;

function archive(files: Record<string, string>) {
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));
  return { url: `data:application/zip;base64,${Buffer.from(zip).toString('base64')}`, hash: '' };
}

const manifest = (): CourseManifest => ({
  ...{ id: 'cours', title: 'Cours & atelier', cluster: {}, servicesOnLocalhost: false, executables: [] },
  ...{ builtInContent: false, language: 'fr', isPreview },
  content: [FIRST, 'task.md', 'leçons/a.md'].map((path) => ({ kind: path === 'task.md' ? 'task' : 'lesson', path })),
  archives: { content: archive(content), texts: archive({ 'texts.json': '{ "teach.assignment.standing": "<b>{0} sur {1}" }' }) },
});

let tab: LabPage;
let lesson: LessonPage;
const seen = (text: string) => tab.page.getByText(text).filter({ visible: true }).first();
const press = (name: string) => tab.page.getByRole('button', { name, exact: true }).click();
const downloaded = async (button: string): Promise<Buffer> =>
  readFileSync(await (await Promise.all([tab.page.waitForEvent('download'), press(button)]))[0].path());

beforeAll(async () => {
  tab = await openLab(null);
  lesson = new LessonPage(tab.page);
  const html = await (await fetch(tab.url)).text();
  const element = (): string => `<script type="application/json" id="course">${JSON.stringify(manifest())}</script></head>`;
  await tab.page.route(/\/ha\/(\?.*)?$/, (route) => route.fulfill({ contentType: 'text/html', body: html.replace('</head>', element) }));
});
afterAll(() => tab.close());

test('a learner takes an author’s course from its list to its results', STORY, async () => {
  const earlierErrors = tab.errors.length;
  await tab.open('');

  await step('Learn has only the author’s content, in their order and language', async () => {
    await seen('<b>0 sur 3').waitFor();
    const text = await tab.page.locator('.home-page').innerText();
    expect(text).toMatch(/Cours & atelier.*Semaine 1.*Premier.*Semaine 2.*Un namespace.*Dernier/s);
    expect(text).not.toMatch(/language model|Review|Mock exam|Tracks/);
    expect(await tab.page.locator('html').getAttribute('lang')).toBe('fr');
    expect(await tab.page.evaluate(() => lab.lessons.list())).toMatchObject([{ id: FIRST, part: 'Semaine 1' }, { title: 'Dernier' }]);
    expect(await tab.page.evaluate(() => lab.lessons.open('who-is-who').catch(String))).toContain('there is no lesson');
  });

  await step('a lesson has its image and its translation, and a preview shows changed text at the same step', async () => {
    await press('Start');
    await lesson.atStep(1);
    await expect.poll(() => lesson.part('img').evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(40);
    await lesson.button('continue').click();
    await lesson.atStep(2);
    await tab.page.getByRole('button', { name: /^FR/ }).click();
    await tab.page.getByLabel('Deutsch').click();
    await lesson.part('[lang=de]').getByText('Ende.').waitFor();
    await tab.page.getByLabel('Français').click();
    await tab.page.keyboard.press('Escape');
    await lesson.choose('Hand in results');
    expect(await seen('For teachers').count()).toBe(0);
    await untilSaved(tab.page);
    [isPreview, content[FIRST]] = [true, lessonText('Premier', 'Autre fin.')];
    await tab.reload();
    await lesson.atStep(2);
    await seen('Autre fin.').waitFor();
  });

  await step('Next leads to the task, which has the author’s tools, and the results name both', async () => {
    await lesson.button('continue').click();
    await press('Next task');
    await tab.page.locator('.task-column[data-phase=working]').waitFor();
    await tab.sh('kubectl create namespace a');
    await seen('For teachers').click();
    await tab.page.getByLabel('Try an expression').fill('namespaces.map(n, n.metadata.name)');
    await press('Evaluate');
    await tab.page.locator('[data-tried]', { hasText: '"a"' }).waitFor();
    await lesson.button('grade').click();
    expect(await lesson.button('next-in-course').getAttribute('title')).toBe('Dernier');
    await seen('Hand in results').click();
    await tab.page.getByLabel('Your name').fill('Zoë');
    expect(JSON.parse(String(await downloaded('Save results')))).toMatchObject({
      lessons: [{ id: FIRST, title: 'Premier', reachedEnd: true }],
      tasks: [{ id: 'task.md', title: 'Un namespace', best: { points: 1 } }],
    });
    await untilSaved(tab.page);
    expect(tab.errors.slice(earlierErrors)).toEqual([]);
  });
});

test('a teacher’s own file opens in a frame, and goes into an assignment', STORY, async () => {
  await step('a frame without its lesson starts no cluster until Retry finds it', async () => {
    await tab.page.goto(`${tab.url}index.html?embed&lesson=my/lesson.md.txt`);
    await press('Retry');
    await seen('HTTP 404').waitFor();
    expect(await tab.page.evaluate(() => typeof window.lab?.run)).toBe('undefined');
    await tab.page.route(`${tab.url}my/lesson.md.txt`, (route) => route.fulfill({ body: lessonText('Mine') }));
    await tab.page.route(`${tab.url}dessin.svg`, (route) => route.fulfill({ body: PICTURE }));
    await press('Retry');
    await lesson.atStep(1);
  });

  await step('an edited assignment keeps its own file and its order, and so does its SCORM package', async () => {
    await tab.open('index.html?controlPlanes=1&workers=1&lessons=lose-quorum,my/lesson.md.txt,who-is-who');
    await openSettings(tab.page);
    await seen('For teachers').click();
    await press('Create an assignment');
    await tab.page.getByRole('checkbox', { checked: true, name: / min$/ }).nth(1).click();
    expect(await tab.page.getByLabel('Link for your students').inputValue()).toMatch(/\?lessons=lose-quorum,my%2Flesson.md.txt$/);
    const files = unzipSync(await downloaded('Download for SCORM 1.2'), { filter: ({ name }) => /^(site|scorm|ims)/.test(name) });
    expect(strFromU8(files['site/courses/ha/dessin.svg']!)).toBe(PICTURE);
    expect(strFromU8(files['site/courses/ha/my/lesson.md.txt']!)).toContain('Mine');
    for (const name of ['scorm.html', 'imsmanifest.xml']) expect(strFromU8(files[name]!)).toContain('site/courses/ha/my/lesson.md.txt');
  });
});
