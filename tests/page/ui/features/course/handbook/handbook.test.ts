/** The Learn home, a quiz, the handbook and the glossary cards, as a learner uses them. */
// @covers src/ui/features/course/learn/lesson-list.svelte
// @covers src/ui/features/course/learn/list-item.svelte
// @covers src/ui/features/course/learn/path-extras.svelte
// @covers src/ui/features/course/learn/path-part.svelte
// @covers src/ui/features/course/learn/small-map.svelte
// @covers src/ui/features/course/learn/track-card.svelte
// @covers src/ui/features/course/learn/track-page.svelte
// @covers src/ui/features/course/quiz
// @covers src/ui/features/inspect/glossary
// @covers src/texts/de/handbook.ts
// @covers src/texts/en/handbook.ts
// @covers src/texts/en/help.ts
// @covers src/texts/en/home.ts
// @covers src/ui/components/marked.svelte
// @covers src/ui/state/course/path-view.svelte.ts
// @covers src/ui/state/router/topics.ts
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { lessonHeads, trackOf, TRACKS } from '#lessons';
import { english as questions } from '../../../../../../src/texts/en/quiz-questions.ts';
import { QUESTIONS } from '../../../../../../src/ui/features/course/quiz/questions.ts';
import { seriousViolations } from '../../../../axe.ts';
import { pickFile } from '../../../../file-picker.ts';
import { openSettings } from '../../../../dock.ts';
import { openLab, SMALL, type LabPage, storedText } from '../../../../lab-page.ts';
import { step, STORY } from '../../../../story.ts';
import { drawingFlaws } from '../../cluster/map/drawing-flaws.ts';

const OWN_LESSON = `---
id: terms
number: 1
title: Terms
question: What do they mean?
minutes: 1
part: nodes
cluster: { controlPlanes: 1, workers: 1 }
---

## Read

Each of the many pods that you run is listed in an EndpointSlice. The \`kubelet\` doesn't read the EndpointSlice.

\`\`\`guess
ask: Which component reads it?
choices: { proxy: kube-proxy, scheduler: The scheduler }
truth: proxy
\`\`\`
`;

describe('learning without a lesson', () => {
  let open: LabPage;
  const part = (selector: string) => open.page.locator(selector);
  const button = (name: string | RegExp) => open.page.getByRole('button', { name });
  const says = (selector: string) => expect.poll(() => part(selector).first().innerText());
  const go = (hash: string) => open.page.evaluate((next) => void (location.hash = next), hash);
  const hash = (): string => new URL(open.page.url()).hash;

  beforeAll(async () => {
    open = await openLab(`${SMALL}#learn`);
    await open.page.setViewportSize({ width: 1280, height: 720 });
  });
  afterAll(() => open?.close());

  test('the home leads to its lessons and quizzes', STORY, async () => {
    // A new page hasn't loaded the handbook yet.
    await open.ready();
    await go('learn');
    await open.reload();

    await step('the home leads to every lesson of the three tracks, and has not loaded the handbook', async () => {
      await says('.resume').toContain('The architecture in 30 minutes · Lesson 1 of 7');
      expect(await part('[data-chapter] li').count()).toBe(7);
      expect(await part('.resume rect[style*=hue-]').count()).toBeGreaterThan(0);
      await expect(part('[data-track=operate]').boundingBox()).resolves.toSatisfy(({ y, height }) => y + height <= 720);
      expect(await seriousViolations(open.page)).toEqual([]);
      expect(await part('[data-track] h3').allInnerTexts()).toEqual(['Architecture', 'Kubernetes basics', 'Operate a cluster']);
      const heads = (await lessonHeads()).filter(({ id }) => id !== 'find-the-fault');
      for (const track of TRACKS.slice(1).toReversed()) {
        await go('learn');
        await part(`[data-track=${track}] button`).first().click();
        const own = heads.filter((head) => trackOf(head.part) === track);
        await says('.resume').toContain(`Lesson 1 of ${own.filter(({ core }) => core).length}`);
        for (const row of await part('[data-part] [aria-expanded]').all()) await row.click();
        expect((await part('[data-part] li b').allInnerTexts()).sort()).toEqual(own.map(({ title }) => title).sort());
        expect(await seriousViolations(open.page)).toEqual([]);
      }
      const loaded = await open.page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
      expect(loaded.filter((name) => /\/(handbook|quiz)-/.test(name))).toEqual([]);
    });

    await step('a quiz works by keyboard, explains a wrong answer, and keeps its result until progress is reset', async () => {
      await part('[data-part=nodes]').getByRole('button', { name: 'Quiz' }).click();
      for (const [at, { id, answer }] of QUESTIONS.nodes.entries()) {
        await says('.quiz h3:focus').toBe(questions[id].ask.replaceAll('`', ''));
        await part(`[data-choice="${at === 0 ? 'cni' : answer}"]`).press('Space');
        await open.page.keyboard.press('Enter');
        await says('.quiz [data-feedback]').toMatch(at === 0 ? /^Not quite\. The kubelet calls[^]*Lesson: \w/ : /^Correct!/);
        if (at === 0) expect(await seriousViolations(open.page)).toEqual([]);
        await open.page.keyboard.press('Enter');
      }
      await says('.quiz').toMatch(/You got 6 of 7 right[^]*Which interface/);
      expect(await seriousViolations(open.page)).toEqual([]);
      await button('Continue').click();
      await open.reload();
      await says('[data-part=nodes]').toContain('Best: 6 of 7');
      await part('[data-part=nodes]').getByRole('button', { name: 'Quiz' }).click();
      await button('Try again').click();
      await says('.quiz').toContain('Question 1 of 7');
      expect(await storedText(open.page, 'tabernetes-progress')).toBeNull();
      await go('learn');
      await openSettings(open.page);
      await button('Reset progress…').click();
      await button(/^Reset progress$/).click();
      await button('All 18 core lessons').click();
      await says('[data-part=nodes]').toContain('7 questions');
      expect(await storedText(open.page, 'tabernetes-quizzes')).not.toContain('nodes');
    });
  });

  test('the handbook opens in a second tab, and its German diagrams fit a phone', async () => {
    await open.ready();
    const tab = await open.context.newPage();
    await tab.setViewportSize({ width: 360, height: 740 });
    await tab.goto(`${open.url}${SMALL}&lang=de&theme=dark#map`);
    await tab.locator('.elsewhere').waitFor();
    await tab.evaluate(() => void (location.hash = 'handbook/all'));
    await tab.locator('[data-figure=raft] .sheet').waitFor();
    const figures = await tab.locator('figure .sheet').all();
    expect(figures.length).toBeGreaterThanOrEqual(4);
    for (const figure of figures) expect(await figure.evaluate(drawingFlaws)).toEqual([]);
    expect(
      await tab
        .locator('article')
        .first()
        .evaluate((article) => article.scrollWidth - article.clientWidth),
    ).toBe(0);
    expect(await seriousViolations(tab)).toEqual([]);
    await tab.close();
  });

  test('a term in a teacher’s lesson has a card for the pointer and the keyboard, which leads to the handbook', async () => {
    onTestFinished(() => open.page.evaluate(() => lab.lessons.close()));
    await go('learn');
    await openSettings(open.page);
    await open.page.getByText('For teachers').click();
    await pickFile(open.page, 'Open a file', 'terms.md', OWN_LESSON);
    await part('.lesson-pane [data-term]').waitFor();
    expect(await part('[data-term]').allInnerTexts()).toEqual(['EndpointSlice']);
    await open.page.getByRole('radio', { name: 'kube-proxy', exact: true }).and(part('.lesson-pane :enabled')).waitFor();
    await part('[data-term]').hover();
    // The definition's second sentence would answer the open prediction.
    await says('.term-card').toMatch(/behind a Service\.\s+Handbook/);
    expect(await part('.term-card').getByRole('link', { name: 'Kubernetes docs' }).getAttribute('href')).toBe(
      'https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/',
    );
    const [card, column] = await Promise.all([part('.term-card').boundingBox(), part('p:has([data-term])').boundingBox()]);
    expect([card!.x >= column!.x - 1, card!.x + card!.width <= column!.x + column!.width + 1]).toEqual([true, true]);
    expect(await seriousViolations(open.page)).toEqual([]);
    await open.page.keyboard.press('Escape');
    expect(await part('.term-card').count()).toBe(0);
    await open.page.mouse.move(0, 0);
    await part('[data-term]').focus();
    await part('.term-card').waitFor();
    // The term is one Tab stop, and Enter leads to its links.
    await open.page.keyboard.press('Tab');
    expect(await part('.term-card').count()).toBe(0);
    await open.page.keyboard.press('Shift+Tab');
    await open.page.keyboard.press('Enter');
    await says('.term-card :focus').toBe('Handbook');
    await open.page.keyboard.press('Tab');
    await says('.term-card :focus').toMatch(/^Kubernetes docs/);
    await open.page.keyboard.press('Escape');
    expect([await part('.term-card').count(), await part('[data-term]:focus').count()]).toEqual([0, 1]);
    await part('[data-term]').click();
    await part('.term-card').getByRole('button', { name: 'Handbook' }).click();
    await says('.handbook h3:focus').toBe('kube-proxy and Services');
    expect([await part('[data-term]').isVisible(), await part('.term-card').count()]).toEqual([true, 0]);
    await part('.handbook').getByRole('button', { name: 'Back to the lesson' }).click();
    expect(hash()).toBe('#map');
    expect(open.errors).toEqual([]);
  });
});
