/** The mock exams as a learner takes them, with real clicks, keys and reloads. */
// @covers src/ui/app/shell/exam-bar.svelte
// @covers src/texts/en/exam.ts
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { taskHeads } from '#lessons';
import { seriousViolations } from '../../../../axe.ts';
import { examButton, openSettings } from '../../../../dock.ts';
import { openLab, SMALL, type LabPage, storedText, storedValues } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';

/** Networking has the lowest share of its points. It has neither the fewest points nor the most lost ones, and isn't listed first or last. */
const FAILED_EXAM = {
  kind: 'short',
  startedMs: 1_000,
  endedMs: 751_000,
  at: 0,
  items: [
    { id: 'grow-and-protect-a-volume', group: 'storage', weight: 8, points: 4, of: 4, seed: 0, isBegun: true },
    { id: 'deployment-with-probe', group: 'workloads', weight: 12, points: 5, of: 8, seed: 3, isBegun: true },
    { id: 'route-by-path', group: 'networking', weight: 30, points: 2, of: 5, seed: 0, isBegun: true },
    { id: 'crash-loop', group: 'troubleshooting', weight: 50, points: 1, of: 2, seed: 0, isBegun: true },
  ],
};

/** Four of six answers are right, which is just enough. */
const PASSED_TEST = {
  kind: 'architecture',
  startedMs: 2_000,
  endedMs: 62_000,
  at: 0,
  items: [
    { id: 'raft', group: 'availability', points: 1, choice: 'consensus' },
    { id: 'five-members', group: 'availability', points: 0, choice: 'three' },
    { id: 'leader-fails', group: 'availability', points: 0 },
    { id: 'runtime-interface', group: 'nodes', points: 1, choice: 'cri' },
    { id: 'no-dns', group: 'nodes', points: 1, choice: 'names' },
    { id: 'clients', group: 'control-plane', points: 1, choice: 'rest' },
  ].map((item) => ({ ...item, weight: 100 / 6, of: 1, seed: 0 })),
};

describe('mock exams', () => {
  let open: LabPage;
  const part = (selector: string) => open.page.locator(`${selector}:visible`);
  const button = (name: string | RegExp) => open.page.getByRole('button', { name, exact: true }).first();
  const says = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' '));
  const working = () => part('.lesson-column[data-phase=working]').waitFor();
  const secondsLeft = async (): Promise<number> =>
    (await part('[role=timer]').innerText()).split(':').reduce((sum, each) => sum * 60 + Number(each), 0);

  /** The draw takes its seed from the clock during the click, so each run gets the same exam. */
  async function start(kind: Parameters<typeof examButton>[1]): Promise<void> {
    const begin = await examButton(open.page, kind);
    await begin.waitFor();
    await open.page.evaluate(() => {
      const { now } = Date;
      addEventListener('click', () => (Date.now = () => 1), { capture: true, once: true });
      addEventListener('click', () => (Date.now = now), { once: true });
    });
    await begin.click();
  }

  async function end(): Promise<void> {
    await button('End exam…').click();
    await button('End and grade').click();
  }

  const lines = (selector: string) =>
    expect.poll(async () => (await part(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim()));

  /** Saves records as another tab would. */
  const store = (name: string, records: object) =>
    open.page.evaluate(
      ([kind, all]) => {
        const key = `tabernetes-${kind}@${location.pathname}`;
        const newValue = JSON.stringify({ format: 2, ...JSON.parse(localStorage.getItem(key) ?? '{}'), [kind]: all });
        localStorage.setItem(key, newValue);
        dispatchEvent(new StorageEvent('storage', { newValue }));
      },
      [name, records] as const,
    );

  /** Opens an earlier exam's result from the list in Practice. */
  async function openResult(name: RegExp): Promise<void> {
    await store('exams', { 1000: FAILED_EXAM, 2000: PASSED_TEST });
    await open.page.evaluate(() => void (location.hash = 'practice'));
    await part('.practice').getByText('Your results').click();
    await part('.practice details p').filter({ hasText: name }).getByRole('button').click();
  }

  beforeAll(async () => {
    open = await openLab(`${SMALL}#practice`, { viewport: { width: 1280, height: 720 } });
    await open.ready();
  });
  beforeEach(() => open.page.evaluate(() => void (location.hash = 'practice')));

  afterAll(() => open?.close());

  test('the short exam keeps its clusters, flags, place and clock through a reload, and is graded at the end', async () => {
    await start('short');
    await working();
    expect(await part('nav.views button').allInnerTexts()).toEqual(['Practice', 'Files', 'Help']);
    expect(await part(':is(.status, .time, aside, [data-checks])').count()).toBe(0);
    await open.sh('echo first > notes.txt');
    await says('.lesson-column .chips').toMatch(/Weight: [1-9]\d?%$/);
    await button('Flag for later').click();
    await button('Next task').click();
    await says('.lesson-column .head b').toMatch(/^Task 2 of/);
    await working();
    expect((await open.run('cat notes.txt')).exitCode).not.toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    const title = await part('.lesson-title').innerText();
    const changed = open.page.evaluate(() => new Promise((resolve) => lab.on('change', resolve)));
    await new LessonPage(open.page).type('echo second > notes.txt');
    await changed;
    // The page objects to a reload until the command's changes are saved.
    await open.page.waitForFunction(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
    const before = await secondsLeft();

    await open.reload();
    await working();
    expect(await part('.lesson-title').innerText()).toBe(title);
    expect(await open.sh('cat notes.txt')).toBe('second\n');
    await expect.poll(secondsLeft).toBeLessThan(before);
    await button(/^Task 1 of \d+, visited, flagged$/).click();
    await says('.lesson-column .head b').toMatch(/^Task 1 of/);
    await working();
    expect(await open.sh('cat notes.txt')).toBe('first\n');
    await expect(open.page.evaluate(() => lab.practice.grade())).rejects.toThrow('during an exam');
    expect(await storedValues(open.page, 'attempts', 'head/')).toHaveLength(2);

    await end();
    await part('[data-grading]').waitFor();
    await open.page.reload();
    await says('[data-score]').toMatch(/^0%\s+Not passed/);
    await says('.score').toContain('the score doesn’t predict your real result');
    await says('details[open]').toMatch(/What was checked[^]*Model solution/);
    expect(await part('details[open] .notice').count()).toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    expect(await storedValues(open.page, 'attempts', '')).toEqual([]);
    expect(open.page.url()).not.toContain('exam=');
    expect(open.errors).toEqual([]);
    await part('.score').getByRole('button', { name: 'Practice', exact: true }).click();
    await part('[data-exam=architecture]').waitFor();
  });

  test('the architecture test gives no feedback until its end, keeps answers through a reload, and saves them as quiz results', async () => {
    await start('architecture');
    await part('.exam [data-choice]').first().click();
    await button('Next question').click();
    await part('.exam [data-choice]').last().click();
    expect(await part('.exam fieldset b').count()).toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    await open.reload();
    await says('.exam .home-card b').toMatch(/^Question 2 of/);
    expect(await part('.exam [data-choice]').last().isChecked()).toBe(true);
    await says('[role=timer]').toMatch(/^(30:00|2\d:\d\d)$/);
    await button('Previous').click();
    await says('.exam .home-card b').toMatch(/^Question 1 of/);
    expect([await part('.exam [data-choice]').first().isChecked(), await button('Previous').isDisabled()]).toEqual([true, true]);
    await button('Question 21 of 22').click();
    await says('.exam .home-card b').toMatch(/^Question 21 of/);
    await button('Next question').click();
    await says('.exam .home-card b').toMatch(/^Question 22 of/);
    expect(await button('Next question').count()).toBe(0);
    await button('Flag for later').click();
    await button('End exam…').click();
    await says('dialog').toMatch(/Not answered yet: 3, 4, [\d, ]*21, 22\s+Flagged: 22\s/);
    await button('Cancel').click();
    await end();
    await says('[data-score]').toContain('Not passed');
    await says('details[open]').toContain('Correct answer:');
    const saved = await storedText(open.page, 'tabernetes-quizzes');
    expect(saved?.match(/isRight/g)).toHaveLength(2);
    expect(open.errors).toEqual([]);
  });

  test('a result shows the points of each domain, and leads to an unsolved task of the weakest one', async () => {
    const tasks = await taskHeads();
    const [solved, unsolved] = tasks.filter(({ domain }) => domain === 'networking');
    const query = () => expect.poll(() => Object.fromEntries(new URL(open.page.url()).searchParams));
    const full = { points: 4, of: 4 };
    await store('tasks', { [solved!.id]: { seed: 0, attempts: 1, first: full, best: full, hints: 0, atMs: 1 } });
    await openResult(/Short exam.*52% · Not passed/s);
    await says('.score').toMatch(/Short exam · 13 min\s+52%\s+Not passed/);
    await lines('.score .group').toEqual([
      'Troubleshooting 25/50',
      'Services & Networking · weakest 12/30',
      'Workloads & Scheduling 7.5/12',
      'Storage 8/8',
    ]);
    await lines('[data-item] > summary').toEqual([
      '2 Create a Deployment with a probe Workloads & Scheduling 5 of 8',
      '3 Route two paths with an Ingress Services & Networking 2 of 5',
      '4 End a crash loop Troubleshooting 1 of 2',
    ]);
    await says('details[open] .notice').toContain('This task couldn’t be graded.');
    await part('.items').getByText('All 4').click();
    await says('[data-item] > summary').toMatch(/^1\s+Expand a volume/);
    await button('Practice weakest domain').click();
    await query().toMatchObject({ task: unsolved!.id });
    await working();

    await openResult(/Short exam.*52%/s);
    await button('Retry this task').click();
    await query().toMatchObject({ task: 'deployment-with-probe', seed: '3' });
    await part('.task-column[data-phase=working]').getByText('Create a Deployment with a probe').waitFor();
    await part('[data-does=grade]').click();
    await part('[data-does=next-task]').click();
    await query().toMatchObject({ task: tasks[tasks.findIndex(({ id }) => id === 'deployment-with-probe') + 1]!.id });
    await working();
    await open.page.evaluate(() => lab.practice.close());
    await part('.practice').waitFor();
    // Delete these attempts, because another test counts the stored ones.
    await openSettings(open.page);
    await button('Reset progress…').click();
    await button('Reset progress').click();
    await expect.poll(() => storedValues(open.page, 'attempts', '')).toEqual([]);
    expect(open.errors).toEqual([]);
  });

  test('a test’s result counts questions and shows each miss, and a new exam is discarded only after a question', async () => {
    await openResult(/Architecture test.*66% · Passed/s);
    await says('[data-score]').toMatch(/^66%\s+Passed/);
    await lines('.score .group').toEqual(['High availability · weakest 1/3', 'Nodes and networking 2/2', 'The control plane 1/1']);
    await says('[data-item=five-members]').toMatch(/Your answer: Three\s+Correct answer: Two\./);
    await part('[data-item=leader-fails] > summary').click();
    await says('[data-item=leader-fails]').toContain('You didn’t answer this question.');
    await button('New exam').click();
    await says('.exam .home-card b').toMatch(/^Question 1 of 22/);
    await open.page.evaluate(() => void (location.hash = 'practice'));
    await button('Discard exam…').click();
    await button('Cancel').click();
    await button('Continue exam').click();
    await says('.exam .home-card b').toMatch(/^Question 1 of 22/);
    await open.page.evaluate(() => void (location.hash = 'practice'));
    await button('Discard exam…').click();
    await button('Discard').click();
    await part('[data-exam=architecture]').waitFor();
    expect(open.errors).toEqual([]);
  });

  test('the clock counts down from two hours and warns near the end, and a task that can’t be graded is skipped', async () => {
    const items = [
      { id: 'grow-and-protect-a-volume', group: 'storage', weight: 70, points: 4, of: 4, seed: 0, isBegun: true },
      // No cluster is stored for this one.
      { id: 'crash-loop', group: 'troubleshooting', weight: 20, of: 2, seed: 0, isBegun: true },
      { id: 'route-by-path', group: 'networking', weight: 10, of: 5, seed: 0 },
    ];
    const nowMs = Date.now();
    const realNow = await open.page.evaluateHandle(() => Date.now);
    const stopClockAt = (atMs: number) => open.page.evaluate((ms) => void (Date.now = () => ms), atMs);
    const startOf = (seconds: number): number => nowMs - (7_200 - seconds) * 1_000;
    const leave = (seconds: number) => store('exam', { kind: 'full', startedMs: startOf(seconds), at: 0, items });
    const clock = () => expect.poll(() => open.page.locator('[role=timer], [role=timer] ~ [role=status]').allTextContents());
    onTestFinished(() => realNow.evaluate((now) => void (Date.now = now)));
    await part('[data-exam=mock]').waitFor();
    await stopClockAt(nowMs);
    for (const [seconds, time, warning] of [
      [7_200, '2:00:00', ''],
      [7_190, '1:59:50', ''],
      [3_600, '1:00:00', ''],
      [3_599, '59:59', ''],
      [300, '05:00', ''],
      [299, '04:59', 'Less than 5 minutes left.'],
      [60, '01:00', 'Less than 5 minutes left.'],
    ] as const) {
      await leave(seconds);
      await clock().toEqual([time, warning]);
    }
    await stopClockAt(nowMs + 1_500);
    await clock().toEqual(['00:59', 'Less than 1 minute left.']);
    await realNow.evaluate((now) => void (Date.now = now));

    await leave(-60);
    await lines('[data-exam=running]').toEqual([
      'Mock exam The exam has ended and is waiting to be graded. If your device’s clock is wrong, correct it first. You can then continue the exam. Grade exam Discard exam…',
    ]);
    await button('Grade exam').click();
    await says('[data-grading]').toMatch(/^Time is up\s+Couldn’t grade task 2: its cluster is no longer/);
    await button('Continue without its points').click();
    await part('[data-score]').waitFor();
    // The view shows the exam that began last, which may be that of another test.
    await open.page.evaluate((start) => void (location.hash = `practice/exam/${start}`), startOf(-60));
    await says('.score').toMatch(/Mock exam · 120 min\s+70%\s+Passed/);
    await expect
      .poll(() => open.page.locator('[data-item] .body > .notice').allTextContents())
      .toEqual([expect.stringContaining('This task couldn’t be graded.'), expect.stringContaining('You didn’t visit this task.')]);
    expect(open.errors).toEqual([]);
  });
});
