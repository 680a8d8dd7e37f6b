/** The large area shows a step's output or file. */
// @covers src/ui/features/cluster/scenes/strip
// @covers src/ui/features/workbench/workspace/host-files.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { openLab, type LabPage, untilSaved } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { step, STORY } from '../../../../story.ts';

let tab: LabPage;
let lesson: LessonPage;
const part = (selector: string) => tab.page.locator(`${selector}:visible`);
const says = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' '));
const rows = () => expect.poll(() => part('.xterm-rows').locator('> div').count());

beforeAll(async () => {
  tab = await openLab(null);
  lesson = new LessonPage(tab.page);
});
afterAll(() => tab?.close());

test('shows a step’s file and the next step’s output', STORY, async () => {
  await tab.page.setViewportSize({ width: 1280, height: 720 });
  await tab.open('?lesson=read-execute-save&step=2');
  await lesson.atStep(2);

  await step("opens the step's file without taking the focus, and keeps its draft through a reload", async () => {
    await says('.stage .cm-content').toContain('resourceVersion');
    expect(await part('.cm-focused').count()).toBe(0);
    await rows().toBe(6);
    await part('.cm-content').press('Control+Home');
    await tab.page.keyboard.type('# a draft\n');
    await untilSaved(tab.page);
    await tab.reload();
    await lesson.atStep(2);
    await says('.stage .cm-content').toMatch(/^# a draft[^]*resourceVersion/);
  });

  await step("saves the file on Run, and shows the next step's output in the editor's place", async () => {
    await lesson.predict();
    await lesson.run(lesson.commands.first());
    expect(await tab.sh('head -1 ben.yaml')).toBe('# a draft\n');
    await lesson.passed();
    await lesson.part('[data-result]').waitFor();
    await lesson.button('continue').click();
    await lesson.atStep(3);
    await lesson.predict();
    await lesson.run(lesson.commands.first());
    await says('.xterm-rows').toContain('ben.yaml');
    await part('[data-strip]').waitFor();
    expect(await seriousViolations(tab.page)).toEqual([]);
  });

  await step('has the timeline in its menu, and says that an undo ends background jobs', async () => {
    expect(await part('.time').count()).toBe(0);
    await lesson.choose('Show the timeline and Undo');
    await lesson.type('sleep 999 & touch note');
    const undo = part('.time').getByRole('button', { name: 'Undo' });
    await expect.poll(() => undo.getAttribute('title')).toContain('touch note');
    await undo.click();
    await says('.xterm-rows').toContain('Any newer background jobs have ended.');
    expect(tab.errors).toEqual([]);
  });
});
