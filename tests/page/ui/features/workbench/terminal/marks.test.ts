/** Marks and wide tables in the real terminal. */
// @covers src/ui/app/embed/hidden-shell.svelte
// @covers src/ui/components/mark-number.svelte
// @covers src/ui/features/course/steps/act-button.svelte
// @covers src/ui/features/course/steps/command-output.svelte
// @covers src/ui/features/course/steps/command-text.svelte
// @covers src/ui/features/course/steps/current-mark.svelte
// @covers src/ui/features/course/steps/mark-notes.svelte
// @covers src/ui/features/course/steps/mark-sentences.svelte
// @covers src/ui/features/course/steps/step-marks.svelte.ts
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { showTab, terminalMenu } from '../../../../dock.ts';
import { isMarkInView, markProblems } from '../../../../evidence.ts';
import { openLab, type LabPage } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { hearsOnce, recordSpeech } from '../../../../speech.ts';
import { untilRunIsStored } from '../../../../stored-runs.ts';
import { step, STORY } from '../../../../story.ts';

let open: LabPage;
let lesson: LessonPage;
const part = (selector: string) => open.page.locator(`${selector}:visible`);
const textOf = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' ').replace(/\s+/g, ' ').trim());
const shows = (number: number) => expect.poll(() => isMarkInView(open.page, number), { message: `mark ${number}` }).toBe(true);
const select = (number: number) => part(`[data-show-mark="${number}"]`).click();
const clickRun = (at: number) => lesson.commands.nth(at).locator('[data-does=run]').click();
const chooseOption = (name: string) => terminalMenu(open.page, name);

beforeAll(async () => {
  open = await openLab(null, { viewport: { width: 1280, height: 720 } });
  // Progress is stored by the file's name, so each test has its own.
  for (const name of ['marks.md', 'framed.md'])
    await open.page.route(open.url + name, (route) =>
      route.fulfill({ body: readFileSync('tests/page/ui/features/workbench/terminal/marks-lesson.md') }),
    );
  await recordSpeech(open.page);
  lesson = new LessonPage(open.page);
});
afterAll(() => open?.close());

test('a lesson’s marks stay with their output in the terminal', STORY, async () => {
  await open.page.setViewportSize({ width: 1280, height: 720 });
  await open.page.emulateMedia({ colorScheme: 'light' });
  await open.open('?lesson=marks.md');
  await lesson.atStep(1);

  await step('hides the rest until the prediction, and the sentences until their words are printed', async () => {
    expect(await lesson.commands.count()).toBe(0);
    await lesson.predict('runs');
    await textOf('[data-command]').toMatch(/^kubectl describe pod report Run kubectl get [^\\]+ default Type it as one line\. Run$/);
  });

  await step('marks a command that is typed in other words, and points to a hidden mark', async () => {
    // The marks' bar is loaded later, and the terminal then gives up rows for it.
    await part('.marked-screen > .bar').waitFor();
    const before = await part('.screen').boundingBox();
    await lesson.type('kubectl describe po/report');
    await shows(1);
    await shows(2);
    await textOf('[data-mark-badge]').toBe('1,2');
    await textOf('[data-mark-pointer]').toBe('3 ↑ Scroll up to Containers');
    expect(await part('[data-output]').count()).toBe(0);
    expect(await seriousViolations(open.page)).toEqual([]);
    await part('[data-mark-pointer]').click();
    await shows(3);
    await hearsOnce(open.page, 'Mark 3: nginx:1.27. This is its image. The line reads: Image: nginx:1.27');
    expect((await part('.screen').boundingBox())!.height).toBe(before!.height);
  });

  await step('names the marks in screen reader mode and in the transcript', async () => {
    await chooseOption('Screen reader');
    await textOf('[role=listitem][aria-description="Mark 3: nginx:1.27"]').toBe('Image: nginx:1.27');
    await chooseOption('Screen reader');
    await chooseOption('Transcript');
    await textOf('.terminal [role=log]').toContain('Image: nginx:1.27 [Mark 3: nginx:1.27]');
    await chooseOption('Transcript');
  });

  await step('keeps its marks in another theme', async () => {
    await select(3);
    await open.page.emulateMedia({ colorScheme: 'dark' });
    await part('[data-theme=dark]').waitFor();
    await shows(3);
  });

  await step('widens for a table until the next command, and again for its mark', async () => {
    await lesson.type('stty size');
    await textOf('.xterm-rows').toMatch(/stty size \d+ 120 /);
    await open.page.setViewportSize({ width: 1000, height: 720 });
    await clickRun(1);
    await part('[data-wide]').waitFor();
    await shows(4);
    await textOf('.xterm-rows > div:has-text("RESTARTS")').toMatch(/^NAME .* LABELS$/);
    expect(await part('[data-wide]').evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
    await lesson.type('stty size');
    await textOf('.xterm-rows').toMatch(/stty size \d+ 8\d /);
    expect(await part('[data-wide]').count()).toBe(0);
    await select(4);
    await part('[data-wide]').waitFor();
    await shows(4);
  });

  await step('gives vim the visible width after a wide table', async () => {
    await lesson.type('kubectl get nodes -o wide; vim notes');
    await textOf('.xterm-rows').toContain('"notes"');
    await expect.poll(() => part(':is([data-wide], [data-mark])').count()).toBe(0);
    await open.page.keyboard.type(':q\n');
    await textOf('.xterm-rows').toMatch(/CONTAINER-RUNTIME.*\$$/);
  });

  await step('keeps a mark in view through a resize, and returns to its shell', async () => {
    await select(3);
    await open.page.setViewportSize({ width: 1400, height: 640 });
    await shows(3);
    await open.page.setViewportSize({ width: 1280, height: 720 });
    await chooseOption('New shell');
    await lesson.type('kubectl get pods -n default -o wide --show-labels');
    await shows(4);
    await select(1);
    await shows(1);
  });

  await step('keeps the sentences after clear, and says that the line is gone', async () => {
    await lesson.type('clear');
    await expect.poll(() => part(':is([data-mark], [data-mark-pointer])').count()).toBe(0);
    await select(1);
    await part('[data-mark-gone]').waitFor();
  });

  await step('on a phone, the output is in the step, and the Terminal tab has it below the first sentence', async () => {
    await open.page.setViewportSize({ width: 360, height: 740 });
    await lesson.run(lesson.commands.first());
    await lesson.part('[data-output] [data-mark~="1"]').waitFor();
    await showTab(open.page, 'terminal');
    for (const [at, sentence] of ['1 The scheduler chose a node.', '2 It chose the worker node.', '3 This is its image.'].entries()) {
      await textOf('[data-current-mark]').toBe(sentence);
      await shows(at + 1);
      await part('[data-does=next-mark]').click();
    }
    await shows(4);
  });

  await step('a finger scrolls the terminal', async () => {
    await part('[data-does=next-mark]').click();
    await shows(1);
    const browser = await open.page.context().newCDPSession(open.page);
    for (const y of [250, 300, 400, 500, 600])
      await browser.send('Input.dispatchTouchEvent', { type: y === 250 ? 'touchStart' : 'touchMove', touchPoints: [{ x: 150, y }] });
    await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await textOf('[data-mark-pointer="1"]').toContain('Scroll down');
    await lesson.uncover();
    await open.page.setViewportSize({ width: 1280, height: 720 });
  });

  await step('marks the screen of watch and a command behind ssh, and brings marks back with their step', async () => {
    await lesson.button('continue').click();
    await lesson.passed();
    await lesson.button('continue').click();
    await lesson.atStep(2);
    await expect.poll(() => part('[data-mark]').count()).toBe(0);
    await clickRun(0);
    await shows(1);
    await open.page.keyboard.press('Control+c');
    await lesson.type('ssh worker-1');
    await textOf('.xterm-rows').toMatch(/worker-1:\S*[$#]$/);
    await lesson.type('hostname; seq 20');
    await shows(2);
    await lesson.button('back').click();
    await textOf('.xterm-rows').toMatch(/ 20 \S+[$#]$/);
    await select(3);
    await shows(3);
  });

  await step('a reload keeps the sentences of both steps', async () => {
    await untilRunIsStored(open.page, 'marks.md', ({ line }) => line.startsWith('hostname'));
    await open.reload();
    await part('.lesson-column[data-phase=working]').waitFor();
    // The reload may come before the click on Back has been stored.
    if (await lesson.part('[data-step="2"]').isVisible()) await lesson.button('back').click();
    await lesson.passed();
    await textOf('[data-marked]').toContain('This is its image.');
    await lesson.button('continue').click();
    await lesson.atStep(2);
    await expect.poll(() => part('[data-marked]').count()).toBe(2);
  });
});

test('a lesson’s marks work in a frame without a terminal', STORY, async () => {
  await step('a frame without a terminal has the output in its text', async () => {
    await open.page.setViewportSize({ width: 560, height: 560 });
    await open.open('?lesson=framed.md&ephemeral=1&embed&panels=lesson,map&step=1');
    await lesson.atStep(1);
    await lesson.predict('runs');
    for (const [at, count] of [3, 1].entries()) {
      await lesson.run(lesson.commands.nth(at));
      expect(await markProblems(lesson.commands.nth(at), count)).toEqual([]);
    }
    await textOf('[data-output]').toMatch(/^Name: report .* Volumes: .* Events: /);
    expect(await part('.xterm').count()).toBe(0);
  });

  await step('a run gets no marks while a change or the button before it has been skipped', async () => {
    await lesson.button('continue').click();
    await lesson.passed();
    for (const step of [2, 3]) {
      await lesson.button('continue').click();
      await lesson.atStep(step);
    }
    for (const at of [1, 0, 2]) await lesson.run(lesson.commands.nth(at));
    expect(await part('[data-marked]').count()).toBe(0);
    await clickRun(1);
    await textOf('[data-marked]').toBe("There's a new one.");
    await lesson.button('act').click();
    await open.page.locator('[data-does=act] [data-icon=Check]').waitFor({ state: 'attached' });
    await lesson.uncover();
    await clickRun(2);
    await textOf('[data-marked]').toBe("There's a new one. Only this one is left.");
  });

  await step('an editor covers a frame without a terminal, and gives the keyboard back', async () => {
    await clickRun(3);
    await textOf('.xterm.focus .xterm-rows').toContain('"notes"');
    await open.page.keyboard.type(':q\n');
    await part('.lesson-column:focus-within').waitFor();
    expect(open.errors).toEqual([]);
  });
});
