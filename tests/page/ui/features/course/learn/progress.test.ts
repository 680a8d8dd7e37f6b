/** What Learn, Practice, Review and the teacher's tools make of a learner's progress. They need no running cluster. */
// @covers src/ui/features/course/lesson/next-lesson.svelte
// @covers src/ui/features/course/practice
// @covers src/ui/features/course/review
// @covers src/ui/features/course/steps/step-result.svelte
// @covers src/ui/features/course/teach
import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { FAULT_COUNT, lessonHeads, lessonOf, taskHeads, trackOf } from '#lessons';
import { QUESTIONS } from '../../../../../../src/ui/features/course/quiz/questions.ts';
import { openSettings, openTab } from '../../../../dock.ts';
import { openRecordedPage, type RecordedPage } from '../../../../recorded-page.ts';

const lessons = await lessonHeads();
const tasks = await taskHeads();
const minutesOf = (heads: readonly { minutes: number }[]): number => heads.reduce((sum, { minutes }) => sum + minutes, 0);

const steps = (length: number) => Array.from({ length }, () => ({ outcomes: [], checks: [], seconds: 1, shown: {} }));
const lesson = (passed: number, isDone: boolean, atMs: number) => ({ seed: 0, passed: steps(passed), isDone, spentMs: 270_000, atMs });
const task = (points: number, atMs: number) => ({
  seed: 0,
  attempts: 2,
  first: { points: 1, of: 6 },
  best: { points, of: 6 },
  hints: 0,
  atMs,
});
const card = (dueMs: number) => ({ atMs: 1, dueMs });

/** The learner has last worked on a second attempt at "Services", and on a task that isn't solved yet. */
const PROGRESS = {
  kind: 'tabernetes-progress',
  format: 1,
  lessons: {
    'who-is-who': lesson(4, true, 1),
    services: { ...lesson(3, false, 4), latest: { seed: 0, passed: steps(1) } },
    'three-doors': { ...lesson(4, true, 2), yourTurn: { hints: 0, seconds: 9 } },
    'follow-one-request': lesson(2, false, 3),
  },
  quizzes: { 'control-plane': { first: {}, best: { right: 5, questions: 8 } } },
  tasks: { 'deployment-with-probe': task(6, 1), 'crash-loop': task(2, 2) },
  faults: { a: { isSolved: true }, b: { isSolved: false } },
  review: {
    'quiz/five-members': card(2),
    'quiz/clients': card(Date.UTC(2200, 0)),
    'quiz/runtime-interface': card(3),
    'quiz/raft': card(1),
  },
  exams: [],
};

let tab: RecordedPage;
const part = (selector: string) => tab.page.locator(`${selector}:visible`);
const button = (name: string | RegExp) => tab.page.getByRole('button', { name, exact: true });
const texts = async (selector: string) => (await part(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());
const says = (selector: string) => expect.poll(async () => (await texts(selector)).join(' | '));
const go = (hash: string) => tab.page.evaluate((next) => void (location.hash = next), hash);
const hash = () => expect.poll(() => new URL(tab.page.url()).hash);

async function choose(name: string, files: readonly object[]): Promise<void> {
  const [chooser] = await Promise.all([tab.page.waitForEvent('filechooser'), button(name).click()]);
  await chooser.setFiles(files.map((file, at) => ({ name: `${at}.json`, mimeType: '', buffer: Buffer.from(JSON.stringify(file)) })));
}

/** A recorded course announces no changes, so a view shows them once it's opened again. */
async function openLearn(): Promise<void> {
  await go('help');
  await part('.handbook').waitFor();
  await go('learn');
  await part('[data-track=basics]').waitFor();
}

async function openWithProgress(query = '', changes: object = {}): Promise<void> {
  await tab.load(query);
  await tab.showCluster('empty');
  await go('learn');
  await openSettings(tab.page);
  await tab.page.getByText('Export or import progress').click();
  await choose('Import progress…', [{ ...PROGRESS, ...changes }]);
  await tab.page.getByText('Your progress now includes everything in the file.').waitFor();
}

async function openTeachersTool(name: string): Promise<void> {
  await openLearn();
  await openSettings(tab.page);
  await tab.page.getByText('For teachers').click();
  await button(name).click();
}

beforeAll(async () => void (tab = await openRecordedPage({ viewport: { width: 1280, height: 720 } })));
afterEach(() => expect(tab.errors.splice(0)).toEqual([]));
afterAll(() => tab?.close());

describe('with progress', () => {
  beforeAll(() => openWithProgress());

  test('Learn continues the latest attempt at the latest lesson, and counts what is done', async () => {
    const left = lessons.filter(({ id, core, part }) => core && trackOf(part) === 'architecture' && !/^(who-is-who|three-doors)$/.test(id));
    await openLearn();
    await says('.resume').toBe('Kubernetes basics · Lesson 4 of 10 Services Step 2 of 4: Add a pod about 9 min left Continue');
    await says('[data-track=architecture]').toContain(`2 of 18 core lessons done · about ${minutesOf(left)} min left`);
    await says('[data-track=basics]').toContain('0 of 10 lessons done');
    await says('[data-track=operate]').toContain('Not started');
    await says('[data-card=practice]').toContain(`Tasks 1 of ${tasks.length} solved`);
    await says('[data-card=practice]').toContain('Questions 3 questions due');
    await says('.path footer').toContain('You’ve studied for 18 min.');
    await openSettings(tab.page);
    await button('Reset progress…').click();
    await button('Cancel').click();
    await openLearn();
    await says('[data-track=architecture]').toContain('2 of 18');
  });

  test('a track continues its own lesson, and lists each lesson with its number and state', async () => {
    await openLearn();
    await part('[data-track=architecture]').getByRole('button', { name: 'advanced' }).click();
    await says('.resume').toMatch(/^Architecture · Lesson 3 of 18 Follow one request Step 3 of 4: Every write gets a number/);
    expect((await texts('[data-part=control-plane] li button > small')).slice(0, 4)).toEqual(['Task open', 'Done', 'At step 3', '12 min']);
    expect(await part('[data-part=control-plane] .lesson-mark.done').count()).toBe(1);
    await says('[data-part] [aria-current=step] b').toBe('Follow one request');
    await says('[data-part=availability] li').toMatch(/^9 Kill the etcd leader.*\+ Kill an API server/);
    await says('[data-part=control-plane]').toContain('Quiz Best: 5 of 8');
    await says('[data-part=availability]').toContain('Quiz 7 questions');
    await part('[data-part=availability]').getByRole('button', { name: /^Quiz/ }).click();
    await says('.quiz h2').toBe('Quiz: High availability');
    await part('.quiz header button').click();
    await hash().toBe('#learn/architecture');
  });

  test('Practice offers the task that is still unsolved, and shows the best result of each', async () => {
    const workloads = tasks.filter(({ domain }) => domain === 'workloads');
    await go('practice');
    await says('.practice .resume').toBe('Next task · Troubleshooting · 6 min End a crash loop Start task');
    await says('[data-domain=workloads] > p').toBe(`15% of the CKA · 1 of ${workloads.length} solved`);
    await says('[data-domain=troubleshooting]').toMatch(/30% of the CKA · 0 of \d+ solved.*End a crash loop Best: 2 of 6/);
    await says('[data-domain=networking]').toContain('Expose a Deployment on a node port 5 min');
    await says('[data-domain=incidents] li:last-child').toMatch(new RegExp(`Find the fault .* 1 of ${FAULT_COUNT} solved$`));
  });

  test('Practice has one exam with a choice of length, and its quizzes lead back to it', async () => {
    await go('practice');
    await says('[data-exam=mock]').toContain('16 tasks in 2 hours');
    await tab.page.getByRole('radio', { name: '20 minutes' }).click();
    await says('[data-exam=mock]').toContain('A few tasks that fit into 20 minutes');
    await part('[data-card=questions]').getByRole('button', { name: 'The control plane Best: 5 of 8' }).click();
    await says('.quiz h2').toBe('Quiz: The control plane');
    await says('nav.views [aria-current]').toBe('Practice');
    await part('.quiz header button').click();
    await hash().toBe('#practice');
  });

  test('Review asks only the due questions, the oldest first, and brings a wrong one back sooner', async () => {
    await openLearn();
    await part('[data-card=practice]').getByRole('button', { name: 'Questions' }).click();
    await says('[data-review]').toBe('Start review 3 questions due · about 2 min');
    await part('[data-review]').click();
    for (const [question, choice, verdict, next] of [
      ['1 of 3 What does etcd use Raft for?', 'To agree on the order of writes', /^Correct! Raft is.*in \d days\.$/, 'Next question'],
      ['2 of 3 An etcd cluster has five members.', 'Three', /^Not quite\..*Lesson: Lose quorum.*tomorrow\.$/, 'Next question'],
      ['3 of 3 Which interface', 'CRI', /^Correct!.*in \d days\.$/, 'Show result'],
    ] as const) {
      await says('.quiz').toContain(`Question ${question}`);
      expect(await button('Check answer').isDisabled()).toBe(true);
      await tab.page.getByRole('radio', { name: choice }).click();
      await button('Check answer').click();
      await says('.quiz [data-feedback]').toMatch(verdict);
      await button(next).click();
    }
    await says('.quiz h3').toBe('You got 2 of 3 right');
    await button('Continue').click();
    await says('[data-review]').toContain('Nothing is due. The next question comes back tomorrow.');
  });

  test('an assignment’s link keeps the course’s order, and a group’s box picks or drops all of its lessons', async () => {
    const box = (name: RegExp) => tab.page.getByRole('checkbox', { name });
    const query = () => expect.poll(async () => new URL(await tab.page.getByLabel('Link for your students').inputValue()).search);
    await openTeachersTool('Create an assignment');
    for (const name of [/^Services ·/, /^Meet the components/, /^What etcd stores/, /^End a crash loop/]) await box(name).check();
    await query().toBe('?lessons=who-is-who,what-is-in-the-store,services&tasks=crash-loop');
    await says('dialog p[role=status]').toBe('3 lessons and 1 task, about 38 min');
    await box(/^Meet the components/).uncheck();
    await box(/^Kubernetes basics$/).check();
    await says('dialog p[role=status]').toMatch(/^11 lessons and 1 task/);
    await box(/^Kubernetes basics$/).uncheck();
    await query().toBe('?lessons=what-is-in-the-store&tasks=crash-loop');
    await tab.page.keyboard.press('Escape');
  });

  test('the class view combines older files with one name only if the teacher says so, and Clear empties it', async () => {
    const results = (name: string, points: number) => ({
      ...(JSON.parse(readFileSync('tests/fixtures/old-results.json', 'utf8')) as object),
      name,
      tasks: [{ id: 'crash-loop', attempts: 1, best: { points, of: 6 } }],
    });
    await openTeachersTool('Class results');
    await choose('Open result files…', [results('Bo', 3), results('Ada', 6), results('Ada', 2)]);
    await openTab(tab.page, 'Tasks');
    await says('dialog tr').toMatch(/^Name End a crash loop 1 of 3 done \| Ada \S+ ✓ 6 of 6 \| Ada \S+ 2 of 6 \| Bo 3 of 6$/);
    await tab.page.getByRole('checkbox', { name: 'Combine the 2 rows of Ada' }).check();
    await says('dialog tr').toBe('Name End a crash loop 1 of 2 done | Ada ✓ 6 of 6 | Bo 3 of 6');
    await button('Clear').click();
    await says('dialog tr').toBe('');
    await tab.page.keyboard.press('Escape');
  });

  test('the worksheet is of the lesson that the teacher has chosen', async () => {
    await openLearn();
    await openSettings(tab.page);
    await tab.page.getByText('For teachers').click();
    await part('.teach select').selectOption({ label: 'Services' });
    await button('Worksheet').click();
    await says('dialog h3').toMatch(/^1\. Create a Service \| 2\. Add a pod/);
    await part('dialog .bar').getByRole('button', { name: 'Close' }).click();
    await part('dialog').waitFor({ state: 'detached' });
  });
});

describe('on another visit', () => {
  test('an assignment shows the state of each item, and continues with the first that isn’t done', async () => {
    await openWithProgress('lessons=three-doors,services,jobs&tasks=crash-loop,deployment-with-probe');
    await openLearn();
    await says('[data-assignment] header p').toBe('2 of 5 done. A task is done when you get full points.');
    expect(await texts('[data-assignment] li')).toEqual([
      'Three ways to use one API Lesson · Done',
      '2 Services Lesson · At step 2',
      '3 Jobs and CronJobs Lesson · 10 min',
      '4 End a crash loop Task · 2 of 6 points',
      'Create a Deployment with a probe Task · 6 of 6 points',
    ]);
    expect(await part('[data-assignment] header button').getAttribute('title')).toBe('Services');
  });

  test('the last lesson of a part offers its quiz first, and then the lesson to continue', async () => {
    const { title } = (await lessonOf('secrets-are-base64'))!;
    await openWithProgress();
    await tab.openLesson('secrets-are-base64');
    await tab.page.evaluate(() => recordings.walkLesson(false));
    await says('.lesson-column .head .title').toBe(`${title} Lesson 8 of 18`);
    await says('.lesson-summary .card').toBe('Up next · 8 questions Quiz: The control plane Next lesson');
    expect(await part('[data-does=next-lesson]').getAttribute('title')).toBe('Services');
    await button('Take the quiz').click();
    await hash().toBe('#learn/quiz/control-plane');
  });

  test('the first chapter leads the Learn page, and only its last lesson leads to the next track', async () => {
    const chapter = lessons.filter(({ part }) => part === 'first-chapter');
    await openWithProgress('', { lessons: Object.fromEntries(chapter.map(({ id }, at) => [id, lesson(1, true, at + 1)])) });
    await openLearn();
    expect(await texts('[data-chapter] li')).toEqual(chapter.map(({ title }) => `${title} Done`));
    await says('[data-track=architecture]').toContain('Not started');
    await tab.openLesson('tour-topologies');
    await tab.page.evaluate(() => recordings.walkLesson(false));
    await says('.lesson-summary .card').toBe('Up next · Lesson 7 of 7 · 3 min Test a cluster');
    await tab.openLesson(chapter.at(-1)!.id);
    await tab.page.evaluate(() => recordings.walkLesson(false));
    await says('.lesson-summary .card').toBe('Up next · Architecture · Lesson 1 of 18 · 10 min Meet the components');
  });

  test('a review has at most 20 questions, offers the rest afterward, and has five when none is due', async () => {
    async function answerAll(count: number): Promise<void> {
      for (let place = 1; place <= count; place++) {
        await part('.quiz').getByText(`Question ${place} of ${count}`, { exact: true }).waitFor();
        await part('[data-choice=right]').press('Space');
        await tab.page.keyboard.press('Enter');
        await part('.quiz').getByText('This question comes back').waitFor();
        await tab.page.keyboard.press('Enter');
      }
      await says('.quiz h3').toBe(`You got ${count} of ${count} right`);
    }
    const questions = Object.values(QUESTIONS).flat().slice(0, 22);
    await openWithProgress('', { review: Object.fromEntries(questions.map(({ id }) => [`quiz/${id}`, card(1)])) });
    await go('practice/review');
    await answerAll(20);
    await button('Review more').click();
    await answerAll(2);
    await button('Continue').click();
    await part('[data-review]').click();
    await says('.quiz').toContain('Question 1 of 5');
  });

  test('a passed step shows its own key in etcd, and the stepper and Back lead to earlier steps', async () => {
    await tab.load();
    await tab.openLesson('what-is-in-the-store');
    await tab.page.evaluate(() => recordings.walkLesson(false));
    await button('Step 2 of 4: Store a ConfigMap (done)').click();
    await says('.lesson-title').toBe('Store a ConfigMap');
    await button('Show the key in etcd').click();
    await hash().toBe('#etcd/key//registry/configmaps/default/look');
    await says('[data-does=show-key]').toBe('');
    await button('Back').click();
    await says('.lesson-title').toBe('List the keys');
    await button('Show the key in etcd').click();
    await hash().toBe('#etcd/key//registry/pods/default/shop');
    expect(await button('Back').isDisabled()).toBe(true);
  });

  test('Find the fault ends with its verdict, and offers another fault', async () => {
    await openWithProgress();
    await tab.openLesson('find-the-fault');
    await tab.page.evaluate(() => recordings.walkLesson(false));
    await says('.lesson-summary .card').toBe(`Your first answers were right 1 of ${FAULT_COUNT} solved Next lesson`);
    await says('.lesson-foot [data-does=another]').toBe('Another fault');
  });
});
