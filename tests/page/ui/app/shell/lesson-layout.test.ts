/** How a lesson, its scene and the terminal share the page. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { seriousViolations } from '../../../axe.ts';
import { showTab, toggleTerminal } from '../../../dock.ts';
import { openLab, type LabPage } from '../../../lab-page.ts';
import { LessonPage } from '../../../lesson-page.ts';
import { step, STORY } from '../../../story.ts';

const DESK = { width: 1280, height: 720 };

let tab: LabPage;
let lesson: LessonPage;
const part = (selector: string) => tab.page.locator(`${selector}:visible`);
const terminalBox = () => expect.poll(() => part('section.terminal').boundingBox());
const hasLargeTerminal = () => terminalBox().toMatchObject({ x: 368, width: 912, y: 44 + 136 + 31 });
const hasSixRows = () => expect.poll(() => part('.xterm-rows').locator('> div').count()).toBe(6);
const regions = () => expect.poll(() => Promise.all(['.lesson-column', '.scene-stage', '.xterm'].map((each) => part(each).count())));

beforeAll(async () => {
  tab = await openLab(null, { viewport: DESK });
  await tab.page.route(`${tab.url}layout-lesson.md`, (route) =>
    route.fulfill({ body: readFileSync('tests/page/ui/app/shell/layout-lesson.md') }),
  );
  lesson = new LessonPage(tab.page);
});
beforeEach(() => tab.page.setViewportSize(DESK));

afterAll(() => tab?.close());

test('each step of a lesson gets its layout, on a desk and on small screens', STORY, async () => {
  await tab.open('?ephemeral&lesson=layout-lesson.md#map?scene=output');
  await lesson.atStep(1);

  await step('the header says that the cluster isn’t saved', async () => {
    await expect.poll(() => part('header .simulated').innerText()).toBe('Simulated · not saved');
  });

  await step('a reading step has a large terminal, until the learner asks for the scene', async () => {
    await hasLargeTerminal();
    await toggleTerminal(tab.page);
    await hasSixRows();
    await toggleTerminal(tab.page);
    await hasLargeTerminal();
    await lesson.part('[data-see]').click();
    await part('.map [data-machine=worker-1][data-component=kubelet]').waitFor();
    await lesson.run(lesson.commands.first());
    await hasLargeTerminal();
    await regions().toEqual([1, 0, 1]);
  });

  await step('a scene step keeps its six rows while the learner types', async () => {
    await lesson.button('continue').click();
    await lesson.atStep(2);
    await lesson.type('seq 101 140; echo $((6 * 111))');
    await part('.xterm-rows').getByText('666').waitFor();
    await hasSixRows();
  });

  for (const [width, height] of [
    [360, 740],
    [1280, 400],
    [640, 360],
  ] as const)
    await step(`at ${width}×${height}, the lesson's tab has its scene, and keeps its position`, async () => {
      await tab.page.setViewportSize({ width, height });
      await showTab(tab.page, 'lesson');
      await regions().toEqual([1, 1, 0]);
      const before = await lesson.button('continue').boundingBox();
      const small = await part('button:not(.stage *)').evaluateAll((buttons: HTMLElement[]) =>
        buttons.filter((button) => Math.min(button.offsetWidth, button.offsetHeight) < 44).map((button) => button.outerHTML),
      );
      expect(small).toEqual([]);
      await showTab(tab.page, 'view');
      await regions().toEqual([0, 1, 0]);
      await showTab(tab.page, 'terminal');
      await regions().toEqual([0, 0, 1]);
      await terminalBox().toMatchObject({ width });
      await showTab(tab.page, 'lesson');
      expect(await lesson.button('continue').boundingBox()).toEqual(before);
    });

  await step('Run shows the output in the step without losing the focus', async () => {
    await lesson.predict();
    await lesson.button('run').press('Enter');
    await lesson.part('[data-output]').waitFor();
    await lesson.passed();
    expect(await part(':focus').count()).toBe(1);
    expect(await seriousViolations(tab.page)).toEqual([]);
  });

  await step('"Your turn" keeps the scene, and has no button where Continue was', async () => {
    await tab.page.setViewportSize(DESK);
    await hasSixRows();
    const { x, y } = (await lesson.button('continue').boundingBox())!;
    await lesson.button('continue').click();
    await lesson.button('skip').waitFor();
    expect(await tab.page.evaluate(([left, top]) => !!document.elementFromPoint(left!, top!)?.closest('button'), [x + 40, y + 18])).toBe(
      false,
    );
    await hasLargeTerminal();
    expect(tab.page.url()).toContain('scene=workloads');
    expect(tab.errors).toEqual([]);
  });

  await step('edit shows the editor when the strip has taken the place of Files', async () => {
    await toggleTerminal(tab.page);
    await part('[data-does=more-scenes]').click();
    await tab.page.getByRole('menuitem', { name: 'Files' }).click();
    await toggleTerminal(tab.page);
    await hasLargeTerminal();
    await lesson.type('edit notes.txt');
    await part('.cm-editor').waitFor();
  });
});

test('a frame without a view shares its room between the lesson, a panel and the terminal', STORY, async () => {
  await step('in a frame with a panel but no view, the handle works, and the panel names its tab', async () => {
    await tab.open('?embed&ephemeral&lesson=layout-lesson.md&panels=lesson,faults,terminal');
    await lesson.atStep(1);
    await hasSixRows();
    await toggleTerminal(tab.page);
    await terminalBox().toMatchObject({ height: DESK.height / 2 });
    await tab.page.setViewportSize({ width: 560, height: 560 });
    await expect.poll(() => part('[data-page-tab]').allInnerTexts()).toEqual(['Lesson', 'Faults', 'Terminal']);
  });

  await step('hiding the editor returns the keyboard to the Terminal tab', async () => {
    await showTab(tab.page, 'terminal');
    await lesson.type('edit notes.txt');
    await part('.stage').getByRole('button', { name: /^Hide/ }).click();
    await part('.xterm:focus-within').waitFor();
  });
});
