/** The open lesson, with a lesson that uses every part of the view. */
// @covers src/lab/snapshots/capture.ts
// @covers src/ui/app/shell/pane-keys.ts
// @covers src/ui/components/facts.svelte
// @covers src/ui/features/course/lesson
// @covers src/ui/features/course/teach/author-warnings.svelte
// @covers src/texts/en/learn.ts
import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { openLab, type LabPage } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { markProblems } from '../../../../evidence.ts';
import { hearsOnce, recordSpeech } from '../../../../speech.ts';
import { step, STORY } from '../../../../story.ts';

describe('the lesson view', () => {
  let open: LabPage;
  let lesson: LessonPage;
  const part = (selector: string) => open.page.locator(`${selector}:visible`);
  const textOf = (parts: Locator) => expect.poll(async () => (await parts.allInnerTexts()).join(' ').replace(/\s+/g, ' ').trim());
  const command = (at: number) => lesson.commands.nth(at);
  const run = (at: number) => command(at).locator('[data-does=run]');
  const waits = (why: string) => lesson.part(`[data-waits=${why}]`);
  const hasFocus = (target: Locator) =>
    expect.poll(() => target.evaluate((element) => element.contains(document.activeElement))).toBe(true);
  const press = (key: string) => open.page.keyboard.press(key);
  const state = () => open.page.evaluate(() => lab.lessons.state());

  /** Whether the middle of an element is on screen, with nothing over it. */
  const isInView = (target: Locator) =>
    target.evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });

  async function openLesson(folder: string, name: string): Promise<void> {
    await open.page.route(open.url + name, (route) => route.fulfill({ body: readFileSync(`${folder}/${name}`) }));
    await open.open(`?lesson=${name}`);
    await lesson.atStep(1);
  }

  beforeAll(async () => {
    open = await openLab(null, { viewport: { width: 1280, height: 720 } });
    await recordSpeech(open.page);
    lesson = new LessonPage(open.page);
  });
  afterAll(() => open?.close());

  test('takes a learner from the introduction to the summary', STORY, async () => {
    await openLesson('tests/page', 'view-lesson.md');

    await step('begins with the objectives, and renders quotes, nested lists, rules and images', async () => {
      await lesson.part('[data-intro] summary').click();
      await textOf(lesson.part('[data-intro]')).toMatch(/Try every part of the view.*This is the introduction/);
      await textOf(lesson.part('blockquote, li li')).toBe('A quote A nested item');
      expect(await lesson.part('hr').count()).toBe(1);
      await expect.poll(() => lesson.part('img[alt="A dot"]').evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(1);
      expect(await lesson.button('continue').isDisabled()).toBe(true);
    });

    await step('runs a command after the prediction, in the learner’s shell, and keeps its proof in view', async () => {
      await lesson.type('cd /tmp; GREETING=hello');
      await run(0).click();
      await waits('guess').waitFor();
      await lesson.predict('works');
      await hearsOnce(open.page, `Mark 1: in /tmp. the proof The line reads: ${'0'.repeat(150)} hello in /tmp`);
      await textOf(part('.xterm-rows')).toContain('hello in /tmp');
      await textOf(command(0).locator('[data-marked]')).toBe('the proof');
      expect(await markProblems(command(0), 1)).toEqual([]);
      expect(await lesson.part('fieldset').count()).toBe(0);
    });

    for (const [why, keys, free] of [
      ['busy', 'sleep 999\r', () => waits('busy').getByRole('button').click()],
      ['login', 'ssh worker-1\r', () => lesson.type('exit')],
      [
        'editor',
        'vi notes\r',
        () =>
          waits('editor')
            .getByRole('button')
            .click()
            .then(() => hasFocus(part('.xterm')))
            .then(() => open.page.keyboard.type(':q\n')),
      ],
      ['typed', 'echo unfinished', () => waits('typed').getByRole('button').click()],
    ] as const)
      await step(`waits while the terminal is taken (${why}), and then runs`, async () => {
        await lesson.type(`GREETING=${why}`);
        await textOf(part('.xterm-rows')).toMatch(new RegExp(`GREETING=${why} \\S+\\$$`));
        await open.page.keyboard.type(keys);
        await textOf(part('.xterm-rows')).toMatch(/(999|worker-1:\S*[$#]|"notes".*|unfinished)$/);
        await run(0).click();
        await waits(why).waitFor();
        await free();
        await hearsOnce(open.page, `${why} in /tmp`);
      });

    await step('has kept the text that it cleared, and moves the focus to the next Run button', async () => {
      await part('.xterm').click();
      await press('Control+y');
      await press('Enter');
      await textOf(part('.xterm-rows')).toMatch(/echo unfinished unfinished \S+\$$/);
      await run(0).press('Enter');
      await hasFocus(run(1));
      await textOf(part('.control.primary')).toBe('Run');
    });

    await step('runs a waiting command after the lines that were typed ahead, and not into an unfinished one', async () => {
      await lesson.type('until [ -e /tmp/go ]; do sleep 0.2; done');
      await open.page.keyboard.type('GREETING=ahead\necho half');
      await run(0).click();
      await waits('busy').waitFor();
      await open.sh('touch /tmp/go');
      await waits('typed').getByRole('button').click();
      await hearsOnce(open.page, 'ahead in /tmp');
    });

    await step('tells the coach of a command that fails in a login, but not of the exit code that the login passes on', async () => {
      const advice = lesson.part('[data-coach=misspelled]');
      await lesson.type('ssh worker-1');
      await textOf(part('.xterm-rows')).toMatch(/worker-1:\S*[$#]$/);
      await lesson.type('crictll ps');
      await textOf(advice).toContain('You typed crictll. Did you mean crictl?');
      await lesson.type('exit');
      await textOf(part('.xterm-rows')).toMatch(/Connection to worker-1 closed\. \S+\$$/);
      await textOf(advice).toBe('');
    });

    await step('tells the coach of a failed command, and counts a command that is typed by hand', async () => {
      await lesson.type('kubectl create configmapp first');
      await lesson.part('[data-coach]').waitFor();
      await textOf(lesson.part('[data-checks]')).toContain('To do: Create the ConfigMap');
      await lesson.type('kubectl  create configmap   first');
      await expect.poll(() => command(1).getAttribute('data-state')).toBe('done');
      await textOf(lesson.part('[data-result]')).toMatch(/Correct!.*The first explanation/);
      await lesson.button('unfold').waitFor();
      expect(await lesson.part('[data-checks], [data-does=run]').count()).toBe(0);
      await lesson.button('unfold').click();
      await textOf(lesson.part('[data-checks]')).toBe('Passed: Create the ConfigMap');
      await textOf(part('.control.primary')).toBe('Continue');
      expect(await seriousViolations(open.page)).toEqual([]);
    });

    await step('waits for Continue while the engine is at the next step, and then shows that step’s scene', async () => {
      expect((await state()).step).toBe(2);
      await lesson.atStep(1);
      await lesson.button('continue').click();
      await lesson.atStep(2);
      await hasFocus(lesson.part('.lesson-title'));
      await textOf(part('.switcher [aria-current]')).toBe('Node');
      await lesson.button('back').click();
      await expect.poll(() => command(1).getAttribute('data-state')).toBe('done');
      await lesson.button('continue').click();
      await lesson.atStep(2);
      await hasFocus(lesson.part('.lesson-title'));
      await part('.time').waitFor();
    });

    await step('F6 and Shift+F6 go through every region', async () => {
      const regions = ['.scene-stage', '.time', 'section.terminal', 'header[data-pane]', '.lesson-column'];
      for (const [key, order] of [
        ['F6', regions],
        ['Shift+F6', [...regions.toReversed().slice(1), '.lesson-column']],
      ] as const) {
        for (const region of order) {
          await press(key);
          await hasFocus(part(region));
        }
      }
    });

    await step('opens a panel in the dock, below the scene, and Escape returns the focus', async () => {
      const kubelet = part('.scene-stage')
        .getByRole('button', { name: /^kubelet/ })
        .first();
      await kubelet.press('Enter');
      const [scene, panel] = [(await part('.stage').boundingBox())!, (await part('.terminal aside').boundingBox())!];
      expect(panel.y).toBeGreaterThanOrEqual(scene.y + scene.height);
      await expect.poll(() => isInView(part('aside dd').first())).toBe(true);
      expect(await seriousViolations(open.page)).toEqual([]);
      await press('F6');
      await press('F6');
      await hasFocus(part('aside'));
      await press('Escape');
      await part('.xterm').waitFor();
      await hasFocus(kubelet);
    });

    await step('Ctrl+C interrupts a command after a click on Run, unless text is selected', async () => {
      await run(1).click();
      await textOf(part('.xterm-rows')).toMatch(/configmap\/kube-root-ca.crt$/);
      await lesson.part('.lesson-title').click({ clickCount: 3 });
      await press('Control+c');
      await open.sh('kubectl create configmap passing; kubectl delete configmap passing');
      await textOf(part('.xterm-rows')).toContain('configmap/passing');
      await command(1).locator('code').click();
      await press('Control+c');
      await textOf(run(1)).toBe('Run');
      await run(1).click();
      await textOf(part('.xterm-rows')).toMatch(/configmap\/kube-root-ca.crt$/);
      await press('Control+c');
      await textOf(run(1)).toBe('Run');
    });

    await step('holds a command until it’s ready, streams a watch until Stop, and forgets both when the step is reset', async () => {
      await run(0).click();
      await textOf(waits('ready')).toContain('Waiting for the gate');
      await run(1).click();
      await waits('queued').waitFor();
      await open.sh('kubectl create configmap gate');
      await textOf(part('.xterm-rows')).toMatch(/configmap\/gate .* configmap\/first configmap\/gate/);
      await open.sh('sleep 1; kubectl create configmap second');
      expect(await markProblems(command(1), 1)).toEqual([]);
      await textOf(run(1)).toBe('Stop');
      await textOf(lesson.part('[data-left]')).toBe('');
      await run(1).click();
      await hasFocus(lesson.button('continue'));
      await lesson.button('unfold').waitFor();
      expect(await lesson.part('[data-marked]').count()).toBeGreaterThan(0);
      await lesson.choose('Reset this step');
      await lesson.part('[data-open=true]').waitFor();
      await textOf(part(':is([data-marked], [data-mark-badge])')).toBe('');
      expect(await open.sh('kubectl get configmaps -o name')).toBe('configmap/first\nconfigmap/kube-root-ca.crt\n');
    });

    await step('closes its menu with Escape, twice, and returns the focus to the button', async () => {
      await lesson.button('menu').click();
      await hasFocus(lesson.part('[data-menu]'));
      await press('Escape');
      await hasFocus(lesson.button('menu'));
      await press('Enter');
      await hasFocus(lesson.part('[data-menu]'));
      await press('Escape');
      await hasFocus(lesson.button('menu'));
      expect(await lesson.part('[data-menu]').count()).toBe(0);
    });

    await step('opens Your turn only on arrival, lets it be skipped, and keeps the scene beside the summary', async () => {
      await open.sh('kubectl create configmap second');
      await lesson.passed();
      expect((await state()).done).toBe(true);
      expect(await open.sh('kubectl get configmaps')).not.toContain('prepared');
      await lesson.button('continue').click();
      await lesson.part('[data-step="3"][data-open=true]').waitFor();
      expect(await open.sh('kubectl get configmaps')).toContain('prepared');
      await lesson.button('skip').click();
      await textOf(part('.lesson-summary')).toMatch(/Three things to remember.*First point.*ConfigMap.*Workloads.*ConfigMaps/);
      await textOf(lesson.part('[data-predictions] summary')).toBe('Your predictions: 1 of 1 correct');
      await textOf(part('.stage')).toContain('worker-1');
      await lesson.part('[data-solution] summary').click();
      await textOf(lesson.part('[data-solution] pre')).toBe('kubectl create configmap own');
      await lesson.type('kubectl create configmap own');
      await textOf(lesson.part('.passed h4')).toBe('Passed, with 1 hint');
      expect(await isInView(part('[data-does=next-lesson]'))).toBe(true);
      expect(await seriousViolations(open.page)).toEqual([]);
    });

    await step('on a phone, has the summary in the lesson’s column, one click away', async () => {
      await open.page.setViewportSize({ width: 360, height: 740 });
      await lesson.button('summary').click();
      await expect.poll(() => isInView(lesson.part('.lesson-summary li').last())).toBe(true);
      await open.page.setViewportSize({ width: 1280, height: 720 });
    });

    await step('shows an author the file’s warnings, and prints the frame and Your turn', async () => {
      await lesson.choose('For teachers');
      await textOf(lesson.part('[data-warning]')).toContain('no-such-thing');
      await open.page.getByRole('button', { name: 'Answer key' }).click();
      await textOf(part('dialog')).toMatch(/Try every part.*A quote.*A nested item.*Your turn.*configmap own.*First point.*kubernetes\.io/);
      await press('Escape');
    });

    await step('shows the passed Your turn and the summary after a reload', async () => {
      await open.reload();
      await textOf(lesson.part('.passed h4')).toBe('Passed, with 1 hint');
      await part('.lesson-summary').waitFor();
      expect(open.errors).toEqual([]);
    });
  });

  test('grades every kind of question, and offers a way past each obstacle', STORY, async () => {
    const button = (name: string) => lesson.part('button').filter({ hasText: name });
    const left = () => textOf(lesson.part('[data-left]'));
    async function continueTo(place: number): Promise<void> {
      await button('Continue').click();
      await lesson.atStep(place);
    }
    await openLesson('tests/page/ui/features/course/steps', 'questions-lesson.md');

    await step('grades each row, and shows the learner’s answer beside a wrong one', async () => {
      await left().toBe('Answer first');
      expect(await lesson.part('[data-goto="2"]').isDisabled()).toBe(true);
      await lesson.predict(['scoped', 'scoped']);
      await button('Check answer').click();
      await textOf(lesson.part('[data-result]')).toBe('You got 1 of 2 right. Pods Namespaced Nodes Cluster-wide You said: Namespaced');
      await continueTo(2);
    });

    await step('numbers the choices as they are clicked, and a second click takes one back', async () => {
      for (const id of ['start', 'bind', 'start']) await lesson.part(`[data-choice=${id}]`).click();
      await textOf(lesson.part('[data-choice]')).toMatch(/^1 ?Binding Saving Starting$/);
      for (const id of ['save', 'start']) await lesson.part(`[data-choice=${id}]`).click();
      await button('Check answer').click();
      await textOf(lesson.part('[data-result]')).toBe(
        'You got 1 of 3 right. 1. Saving You said: Binding 2. Binding You said: Saving 3. Starting',
      );
      await continueTo(3);
    });

    await step('takes only a number, also with a decimal comma, before the step’s button works', async () => {
      await left().toBe('Predict first');
      await lesson.predict('soon');
      await textOf(lesson.part('fieldset [role=status]')).toBe('Enter a number, such as 12 or 1.5.');
      expect(await lesson.button('act').isDisabled()).toBe(true);
      await lesson.predict('1,5');
      await lesson.button('act').click();
      await textOf(lesson.part('[data-prediction], [data-verdict]')).toBe('Your prediction: 1.5 s Correct! The result: 1.6 s');
      await continueTo(4);
    });

    await step('runs a waiting command on request, resumes a paused cluster for one, and counts what is left', async () => {
      await left().toBe('2 commands left');
      await run(0).click();
      await waits('ready').getByRole('button', { name: 'Run it anyway' }).click();
      await textOf(part('.xterm-rows')).toContain('666');
      await textOf(command(0)).toContain('This command ran too early.');
      await left().toBe('2 commands left');
      await open.page.evaluate(() => lab.time.setRate(0));
      await part('.terminal .paused').waitFor();
      await run(1).click();
      await waits('paused').getByRole('button', { name: 'Resume' }).click();
      await textOf(command(1)).toContain('The command failed with exit code 1.');
      await textOf(run(1)).toBe('Run again');
    });

    await step('opens a hint, and checks again after a forbidden change is gone', async () => {
      await lesson.part('summary').filter({ hasText: 'Hint: Which name?' }).click();
      await textOf(lesson.part('details[open] p')).toBe('Call it last.');
      await open.sh('kubectl create configmap forbidden');
      await textOf(lesson.part('[data-checks]')).toMatch(/^Failed: Create the last ConfigMap/);
      await lesson.part('[data-coach=spoiled]').waitFor();
      const messages = lesson.part('[data-coach], .notice, [data-checks] [data-explanation]');
      expect(await messages.count()).toBe(1);
      await lesson.part('[data-coach=spoiled]').getByRole('button', { name: 'Dismiss' }).click();
      await lesson.part('[data-coach=spoiled]').waitFor({ state: 'detached' });
      await expect.poll(() => messages.count()).toBe(1);
      await open.sh('kubectl delete configmap forbidden');
      await button('Check again').click();
      await textOf(lesson.part('[data-checks]')).toMatch(/^To do: Create the last ConfigMap/);
    });

    await step('finishes a snapshot during which a machine loses its power', async () => {
      await open.page.evaluate(async () => {
        const post = Worker.prototype.postMessage;
        // Cut the power after the machines have noted their state, and before the lab collects it.
        Worker.prototype.postMessage = function (this: Worker, ...args: Parameters<typeof post>) {
          post.apply(this, args);
          if (args[0]?.path?.[0] !== 'release') return;
          Worker.prototype.postMessage = post;
          void lab.machines.powerOff('worker-1');
        } as typeof post;
        await lab.snapshots.take();
      });
      expect((await open.machine('worker-1')).power).toBe('off');
    });

    await step('lets the coach power on a machine that the step needs', async () => {
      await button('Power on worker-1').click();
      await expect.poll(async () => (await open.machine('worker-1')).power).toBe('on');
      await open.sh('kubectl create configmap last');
      await lesson.passed();
      await continueTo(5);
    });

    await step('sums up the predictions, and leads to the next lesson', async () => {
      await textOf(lesson.part('[data-predictions] summary')).toBe('Your predictions: 3 of 6 correct');
      await textOf(lesson.part('.lesson-summary .card')).toBe(
        'Up next · The architecture in 30 minutes · Lesson 1 of 7 · 7 min What runs a cluster?',
      );
      await lesson.button('next-lesson').click();
      await open.page.waitForURL(/lesson=tour-components/);
      expect(open.errors).toEqual([]);
    });
  });

  test("a reset forgets the step's button, so nothing is left to do once the step has passed by hand", async () => {
    await openLesson('tests/page/ui/features/course/steps', 'button-lesson.md');
    await lesson.button('act').click();
    await lesson.passed();
    await textOf(lesson.part('[data-left]')).toMatch(/1 command/);
    await lesson.choose('Reset this step');
    await lesson.part('[data-step="1"][data-open=true]').waitFor();
    await open.sh('kubectl create configmap made');
    await lesson.passed();
    expect((await lesson.part('[data-left]').allInnerTexts()).join('').trim()).toBe('');
  });

  test('a lesson with variants says which case was solved, and offers the next one', async () => {
    await openLesson('tests/page/ui/features/course/steps', 'cases-lesson.md');
    async function solve(): Promise<{ text: string; place: number }> {
      const text = await lesson.part('[data-step="1"][data-open=true]').innerText();
      await lesson.button('continue').click();
      const card = lesson.part('.lesson-summary .card');
      await textOf(card).toMatch(/^You solved case [123] of 3\. Three cases Next lesson$/);
      return { text, place: Number(/\d/.exec(await card.innerText())![0]) };
    }
    const first = await solve();
    await open.page.getByRole('button', { name: 'Try another case' }).click();
    const second = await solve();
    expect(second.text).not.toBe(first.text);
    expect(second.place).toBe((first.place % 3) + 1);
    expect(open.errors).toEqual([]);
  });
});
