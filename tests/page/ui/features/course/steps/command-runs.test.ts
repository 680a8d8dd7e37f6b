/** A step continues after a real reload with the commands that have run in it. */
// @covers src/lessons/engine/attempts/late-log.ts
// @covers src/ui/features/course/steps/command-runs.svelte.ts
import { expect, onTestFinished, test } from 'vitest';
import { openLab } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { untilRunIsStored } from '../../../../stored-runs.ts';
import { step, STORY } from '../../../../story.ts';

/** Reloads in the frame that first shows the command as done, without the question that would give the page time to save. */
function reloadWhenDone(key: string): void {
  Event.prototype.preventDefault = new Proxy(Event.prototype.preventDefault, {
    apply: (prevent, event: Event) => event.type === 'beforeunload' || prevent.call(event),
  });
  new MutationObserver((_changes, observer) => {
    if (!document.querySelector(`[data-command="${key}"][data-state=done]`)) return;
    observer.disconnect();
    location.reload();
  }).observe(document.body, { subtree: true, attributes: true });
}

test('a reload keeps the captions and the main button, and the coach has no objection to the next command', STORY, async () => {
  const open = await openLab(null, { viewport: { width: 1366, height: 650 } });
  onTestFinished(open.close);
  const { page } = open;
  const lesson = new LessonPage(page);
  const command = (position: number) => lesson.commands.nth(position);
  const states = () => lesson.commands.evaluateAll((all) => all.map((each) => each.getAttribute('data-state')));
  const next = () => lesson.part('[data-command]:has([data-next])').getAttribute('data-command');
  const coach = () => lesson.part('[data-coach]').allInnerTexts();

  async function openSecondStep(id: string) {
    await open.open(`?lesson=${id}&step=2`);
    await lesson.atStep(2);
    await lesson.predict();
  }

  await step('a step that has passed still has a command to run', async () => {
    await openSecondStep('tour-components');
    for (const position of [0, 1, 2]) await lesson.run(command(position));
    await lesson.passed();
    await untilRunIsStored(page, 'tour-components', ({ step, index }) => step === 1 && index === 2);
    await page.reload();
    await lesson.atStep(2);
    expect(await states()).toEqual(['done', 'done', 'done', 'idle']);
    expect(await next()).toBe('1/3');
    expect(await lesson.part('[data-left]').innerText()).toMatch(/1 command/);
    expect(await lesson.part('[data-marked]').allInnerTexts()).toEqual([expect.stringContaining('column NODE')]);
    await page.locator('.xterm-rows', { hasText: 'kubectl proxy' }).waitFor();
    await lesson.part('[data-show-mark="1"]').click();
    await page.locator('.marked-screen [data-mark-words^=worker-]').waitFor();
    expect(await lesson.part('[data-mark-gone]').count()).toBe(0);

    await lesson.run(command(3));
    await lesson.unfold();
    await lesson.part('[data-show-mark="2"]').waitFor();
    expect(await coach()).toEqual([]);
  });

  await step('the page reloads right after a change that a later command depends on', async () => {
    await openSecondStep('tour-quorum');
    await lesson.button('act').click();
    await lesson.run(command(0));
    await page.evaluate(reloadWhenDone, '1/1');
    await Promise.all([page.waitForEvent('load'), command(1).locator('[data-does=run]').click()]);
    await lesson.atStep(2);
    expect(await states()).toEqual(['done', 'done', 'idle', 'idle', 'idle']);
    expect(await next()).toBe('1/2');

    await lesson.run(command(2));
    await lesson.part('[data-show-mark="2"]').waitFor();
    expect(await lesson.part('[data-flaw]').allInnerTexts()).toEqual([]);
    expect(await next()).toBe('1/3');
    expect(await coach()).toEqual([]);
  });
  expect(open.errors).toEqual([]);
});
