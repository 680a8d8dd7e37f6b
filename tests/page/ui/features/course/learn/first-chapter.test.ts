/** The first chapter on real workers, by clicks alone: one thing at a time, its ending, and commands at the wrong moment. */
// @covers src/lessons/engine/command-verdict.ts
// @covers src/ui/features/cluster/map/machine-results.svelte
// @covers src/ui/features/course/learn/chapter-card.svelte
// @covers src/ui/features/course/lesson/chapter-end.svelte
// @covers src/ui/features/course/lesson/follow-unread.svelte.ts
// @covers src/ui/features/course/steps/guess-checklist.svelte
import type { Page } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { lessonHeads } from '#lessons';
import { seriousViolations } from '../../../../axe.ts';
import { openView } from '../../../../dock.ts';
import { openLab, until } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { untilRunIsStored } from '../../../../stored-runs.ts';
import { step, STORY } from '../../../../story.ts';

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 360, height: 740 };
const chapter = (await lessonHeads()).filter(({ part }) => part === 'first-chapter');

async function openChapter(id: string, viewport: typeof LAPTOP, first = 1) {
  const open = await openLab(null, { viewport });
  onTestFinished(open.close);
  await open.open(`?lesson=${id}${first > 1 ? `&step=${first}` : ''}`);
  const lesson = new LessonPage(open.page);
  await lesson.atStep(first);
  return { ...open, lesson };
}

/** Waits until a part of the lesson is wholly in view, on a phone with the help of its More button. */
async function untilInView(page: Page, selector: string): Promise<void> {
  await until(`${selector} is in view`, () =>
    page.evaluate((wanted) => {
      const body = document.querySelector('.lesson-body')!;
      const [inner, outer] = [body.querySelector(wanted), body].map((element) => element?.getBoundingClientRect());
      const more = document.querySelector<HTMLElement>('[data-does=scroll]');
      more?.click();
      const isTabbed = body.closest('.tabbed') !== null;
      return !more && (!inner || (inner.bottom <= outer!.bottom + 1 && (isTabbed || inner.top >= outer!.top - 1)));
    }, selector),
  );
}

/** Does whatever the step offers next, until its summary. Returns the sentences of the beats that the main button went through. */
async function playToSummary(page: Page, lesson: LessonPage): Promise<string[]> {
  const beats: string[] = [];
  for (;;) {
    await lesson.part('[data-next], .lesson-summary, [data-does=continue][aria-disabled=false]').first().waitFor();
    if ((await lesson.part('.lesson-summary').count()) > 0) return beats;
    expect(await page.locator('.stage').isVisible()).toBe(true);
    if ((await lesson.part('fieldset[data-next]').count()) > 0) {
      await untilInView(page, 'fieldset');
      if ((await lesson.part('fieldset input').count()) > 0) await page.locator('article[data-machine=worker-1] > .title').click();
      else await lesson.predict();
    } else if ((await lesson.part('[data-does=act][data-next]').count()) > 0) {
      await untilInView(page, '[data-does=act]');
      await lesson.button('act').click();
      await page.locator('[data-does=act] [data-icon=Check]').waitFor({ state: 'attached' });
    } else if ((await lesson.part('[data-next]').count()) > 0) {
      const command = `[data-command="${await lesson.part('[data-command]:has([data-next])').getAttribute('data-command')}"]`;
      await untilInView(page, `${command} [data-does=run]`);
      await lesson.part(`${command} [data-does=run]`).click();
      await page.locator(`${command}[data-state=done]`).waitFor({ state: 'attached' });
      expect(await page.locator('[data-flaw]').allInnerTexts()).toEqual([]);
    } else {
      // A step with a replay says so, and then opens it.
      if ((await lesson.part('[data-result] :is([data-does=replay], ol, [data-replaying])').count()) > 0 && beats.length === 0) {
        await lesson.part('[data-in-replay]').waitFor();
        expect(await lesson.part('[data-why]').count()).toBe(0);
        beats.push(...(await lesson.stepThroughReplay()));
      }
      await untilInView(page, '[data-why]');
      await lesson.button('continue').click();
    }
  }
}

test('a student plays the whole chapter on a laptop, and reaches its ending', STORY, async () => {
  const { page, lesson, errors } = await openChapter(chapter[0]!.id, LAPTOP);
  const beats: Record<string, string[]> = {};
  for (const [at, { id }] of chapter.entries()) {
    if (at > 0) await lesson.button('next-lesson').click();
    await until(`${id} opens`, () => Promise.resolve(page.url().includes(id)));
    await lesson.atStep(1);
    beats[id] = await playToSummary(page, lesson);
  }
  expect(beats['tour-components']!.join(' ')).toMatch(/API server reads .* etcd.*scheduler.*kubelet/);
  expect(beats['tour-quorum']!.join(' ')).toMatch(/heartbeats stop.*asks for votes.*new etcd leader.*majority/);

  expect(await lesson.part('.lesson-title').innerText()).toBe('Chapter complete');
  expect(await lesson.button('next-lesson').innerText()).toContain('Next track');
  await lesson.button('back').click();
  const results = () => page.locator('[data-result-of]').allTextContents();
  const planes = [1, 2, 3].map((at) => `control-plane-${at}:Survived`);
  await expect
    .poll(async () => (await results()).map((text) => text.replace(/\s/g, '')))
    .toEqual(['load-balancer:Outage', 'worker-1:Outage', ...planes]);
  expect(await lesson.part('[data-verdict]').innerText()).toBe('You got 4 of 5 right.');
  await lesson.button('continue').click();
  await lesson.button('own-test').click();
  await until('the Lab has its test open', () => Promise.resolve(!page.url().includes('lesson=') && page.url().endsWith('#drill')));

  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await page.locator('[data-finished]').waitFor();
  expect(await page.locator('.resume').innerText()).toMatch(/Architecture · Lesson 1 of[^]*Start lesson 1/);
  // A finished lesson opens at its end, and starts over only when asked.
  await page.locator('[data-chapter]').getByText(chapter[1]!.title).click();
  await lesson.part('.lesson-summary').waitFor();
  await expect.poll(() => lesson.button('next-lesson').getAttribute('title')).toBe(chapter[2]!.title);
  await lesson.button('start-over').click();
  await lesson.part('[data-step="1"][data-open=true]').waitFor();
  await page.getByRole('button', { name: 'Lab', exact: true }).click();
  await page.locator('.lesson-column').waitFor({ state: 'detached' });
  await page.locator('nav.views [aria-current]').getByText('Lab').waitFor();
  expect(errors).toEqual([]);
});

test.each(['tour-components', 'tour-quorum', 'tour-test'])('on a phone, %s is played without changing tabs', async (id) => {
  const { page, lesson, errors } = await openChapter(id, PHONE);
  await playToSummary(page, lesson);
  expect(await seriousViolations(page)).toEqual([]);
  await openView(page, 'Lab');
  await page.locator('.lesson-column').waitFor({ state: 'detached' });
  expect(errors).toEqual([]);
});

test('a command at the wrong moment has no caption, and is offered again', STORY, async () => {
  const { page, lesson, reload } = await openChapter('tour-odd-numbers', LAPTOP);
  const captions = lesson.part('[data-marked]');
  const run = lesson.part('[data-does=run]');
  await step('too early, even if its output has the marked words', async () => {
    await lesson.predict();
    await lesson.type('echo "3 of 4 members running: OK" > four.log');
    await lesson.type('cat ~/four.log');
    await lesson.part('[data-flaw=early]').waitFor();
    await lesson.button('act').click();
    await lesson.passed();
    await lesson.part('[data-does=run].primary').getByText('Run again').waitFor();
    expect(await captions.count()).toBe(0);
  });
  await step('failed', async () => {
    await lesson.type('mv four.log kept.log');
    await run.click();
    await lesson.part('[data-flaw=failed]').waitFor();
    expect([await captions.count(), await run.innerText()]).toEqual([0, expect.stringContaining('Run again')]);
  });
  await step('repeated', async () => {
    await lesson.type('mv kept.log four.log');
    await run.click();
    await expect.poll(() => captions.count()).toBe(2);
    await lesson.part('[data-verdict]').waitFor();
  });
  await step('a reload keeps the repeated run, and its captions', async () => {
    await untilRunIsStored(page, 'tour-odd-numbers', ({ exitCode, mistiming }) => exitCode === 0 && !mistiming);
    await reload();
    await lesson.atStep(1);
    await lesson.passed();
    await expect.poll(() => captions.count()).toBe(2);
  });
});

test('a command that waits for an earlier one lets it go first, and an independent one is never too early', async () => {
  const { lesson } = await openChapter('tour-components', LAPTOP, 2);
  const run = (at: number) => lesson.commands.nth(at).locator('[data-does=run]').click();
  await lesson.predict();
  await run(1);
  await expect.poll(() => lesson.part('[data-waits=ready]').innerText()).toContain('Do what comes before this command first.');
  await lesson.type('kubectl proxy &');
  await run(0);
  await lesson.part('[data-marked]').getByText('the column NODE').waitFor();
  expect(await lesson.part('[data-flaw]').count()).toBe(0);
});
