/** Learn as a newcomer meets it, in the first lesson. */
// @covers src/ui/components/announce.ts
// @covers src/ui/features/cluster/map/workstation.svelte
// @covers src/ui/features/cluster/panel/lesson-about.svelte
// @covers src/ui/features/cluster/panel/ruled-list.svelte
// @covers src/ui/features/cluster/panel/talks-to.svelte
// @covers src/ui/features/course/lesson/lesson-announcements.svelte
// @covers src/ui/features/course/lesson/stepper.svelte
// @covers src/ui/features/course/steps/map-answers.svelte
// @covers src/ui/features/course/steps/map-targets.ts
// @covers src/ui/features/course/steps/outcomes.svelte
// @covers src/ui/features/course/steps/see-link.svelte
// @covers src/ui/state/course/open-lesson.ts
// @covers src/ui/state/course/path-view.svelte.ts
// @covers src/ui/state/learning.svelte.ts
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lessonOf } from '#lessons';
import { seriousViolations } from '../../../../axe.ts';
import { openSettings, openView, showTab } from '../../../../dock.ts';
import { openLab, SMALL, type LabPage } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';
import { hearsOnce, recordSpeech, speech } from '../../../../speech.ts';
import { step, STORY } from '../../../../story.ts';

const DESK = { width: 1280, height: 720 };
const PHONE = { width: 360, height: 740 };

const first = (await lessonOf('tour-components'))!;

describe('Learn', () => {
  let open: LabPage;
  let lesson: LessonPage;
  const part = (selector: string) => open.page.locator(`${selector}:visible`);
  const says = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' ').replace(/\s+/g, ' ').trim());
  const button = (name: string | RegExp) => open.page.getByRole('button', { name, exact: true }).first();
  const atStep = (step: number) => lesson.atStep(step);
  const enter = (line: string) => lesson.type(line);

  /** For words that stand only while a cluster boots, which may be over between two looks from here. */
  async function showsOnClick(name: string | RegExp, selector: string, words: string): Promise<void> {
    const shown = await open.page.evaluateHandle((where) => {
      const texts = new Set<string | undefined>();
      const observer = new MutationObserver(() => texts.add(document.querySelector<HTMLElement>(where)?.innerText));
      observer.observe(document, { subtree: true, childList: true, characterData: true });
      return { texts, observer };
    }, selector);
    await button(name).click();
    await expect.poll(() => shown.evaluate(({ texts }) => [...texts].join())).toContain(words);
    await shown.evaluate(({ observer }) => observer.disconnect());
  }

  beforeAll(async () => {
    open = await openLab(null, { viewport: DESK });
    await recordSpeech(open.page);
    await open.open(SMALL);
    lesson = new LessonPage(open.page);
    await open.ready();
  });
  afterAll(() => open?.close());

  test('a newcomer starts the first lesson, leaves it, returns to it and starts over', STORY, async () => {
    await step('one blue button starts the first lesson, on a cluster of its own', async () => {
      await enter('MINE=kept; kubectl create configmap mine');
      await says('.xterm-rows').toContain('configmap/mine created');
      await open.page.evaluate(() => lab.time.setRate(0.5));
      await says('.control.primary').toBe('Start lesson 1');
      await showsOnClick('Start lesson 1', '[data-phase=preparing]', first.steps[0]!.title);
      await atStep(1);
      expect(open.page.url()).toContain('lesson=tour-components');
      await says('.page > header').toMatch(/Healthy/);
      // The number of nodes would answer the first prediction.
      await says('.page > header').not.toMatch(/nodes/);
      expect(await open.page.title()).toContain(first.title);
      expect(await open.page.getByText('Power off the etcd leader').count()).toBe(0);
      expect(await open.sh('kubectl get configmaps')).not.toContain('mine');
    });

    await step('a step is passed by its buttons, and shows how the prediction turned out', async () => {
      expect(await lesson.part('[data-checks]').count()).toBe(0);
      expect(await lesson.part('[data-term=cluster]').getAttribute('aria-description')).toMatch(/^[^`*]+\.$/);
      expect(await part('.map [data-component=kubelet]').count()).toBe(0);
      // The question is answered on the map, by key and by click, and nothing else is singled out meanwhile.
      await part('.map [data-machine=control-plane] > .title').press('Enter');
      await expect.poll(() => lesson.part('[data-state=on]').getAttribute('data-choice')).toBe('3');
      await part('.map [data-machine=workstation]').click();
      await expect.poll(() => lesson.part('[data-state=on]').getAttribute('data-choice')).toBe('5');
      expect([await part('aside').count(), await part('[data-spot=lit]').count()]).toEqual([0, 0]);
      await says('.control.primary').toBe('Run');
      await lesson.run(lesson.commands.first());
      await lesson.passed();
      await says('.xterm-rows').toContain('control-plane Ready');
      await part('[data-mark-words]').first().waitFor();
      await says('[data-verdict=wrong]').toContain('Not quite.');
      const verdict = (await part('[data-verdict]').innerText()).trim();
      expect(verdict).toMatch(/^Not quite\. The answer: \w/);
      for (const words of ['NAME STATUS ROLES', 'Mark 1:', `Step complete: ${first.steps[0]!.title}`, verdict, 'Why.'])
        await hearsOnce(open.page, words);
      await says('[data-spot=lit][data-machine=control-plane][data-component=kubelet]').toContain('kubelet');
      await says('[data-spot=lit][data-component=kube-apiserver]').toContain('listed 3 nodes');
      // The only scheduler has no rival, so its tile has no role.
      await says('.map [data-component=kube-scheduler]').not.toContain('active');
      expect(await seriousViolations(open.page)).toEqual([]);
    });

    await step('words and things highlight each other, a click explains, Escape closes, and other views keep the lesson', async () => {
      await part('[data-thing=machine][data-machine=workstation]').hover();
      await says('[data-see].lit').toBe('workstation');
      await part('[data-see=kube-apiserver]').click();
      expect(await part('[data-spot=acting]').getAttribute('data-component')).toBe('kube-apiserver');
      await says('aside').toContain('Talks to');
      await open.page.keyboard.press('Escape');
      await says('aside').toBe('');
      await button('Dashboard').click();
      await says('.stage').toContain('kube-proxy');
      await lesson.button('continue').click();
      await atStep(2);
      await button('Map').click();
    });

    await step('on a phone the lesson, the map, the dashboard and the terminal are tabs, and the places are a menu', async () => {
      await open.page.setViewportSize(PHONE);
      await says('nav.tabs').toBe('Lesson Map Dashboard Terminal');
      await part('.scene-stage [data-machine=worker-1]').first().waitFor();
      await openView(open.page, 'Help');
      await openView(open.page, 'Learn');
      await lesson.predict('worker');
      await lesson.run(lesson.commands.first());
      for (const does of ['run', 'continue']) expect((await lesson.button(does).boundingBox())!.height).toBeGreaterThanOrEqual(44);
      await showTab(open.page, 'terminal');
      await says('.xterm-rows').toContain('created');
      // The checks have passed, but the step still offers a command.
      await says('.lesson-back').toContain('Step 2 of');
      await showTab(open.page, 'lesson');
      expect(await seriousViolations(open.page)).toEqual([]);
      // The second command hasn't run, so the verdict waits until the learner asks for it.
      await button('Check answer').click();
      await says('[data-verdict]').toBe('Correct!');
      await hearsOnce(open.page, 'Correct!');
      await showTab(open.page, 'terminal');
      await says('.lesson-back').toContain('Step complete');
      await showTab(open.page, 'lesson');
      await lesson.button('continue').click();
      await atStep(3);
      await open.page.setViewportSize(DESK);
    });

    await step('a comparison stops the lesson’s cluster until a command of the lesson is run', async () => {
      const rate = () => expect.poll(() => open.page.evaluate(() => lab.time.rate));
      await open.page.evaluate(() => (location.hash = 'compare'));
      await button('Start both').click();
      await rate().toBe(0);
      await lesson.button('back').click();
      await lesson.unfold();
      await lesson.run(lesson.commands.nth(1));
      await rate().toBe(1);
      await expect.poll(() => speech(open.page)).toMatch(/hello-[^]*Mark \d: /);
    });

    await step('another language changes the words and keeps the step and its marks', async () => {
      await button(/Appearance and language/).click();
      await open.page.getByLabel('Deutsch').click();
      await says('[data-step="2"]').toMatch(/Richtig!/);
      await part('[data-mark-words]').first().waitFor();
      await open.page.getByLabel('English').click();
      await open.page.keyboard.press('Escape');
      await atStep(2);
    });

    await step('Lab leads back to the own cluster, with its objects, its shell and its pace', async () => {
      await open.page.evaluate(() => (location.hash = 'map'));
      await part('.map').first().waitFor();
      await button('Lab').click();
      await says('.page > header').toMatch(/2 of 2 nodes/);
      expect(open.page.url()).not.toContain('lesson');
      expect(await part('[data-does=clock]').innerText()).toContain('0.5×');
      await enter('echo $MINE $(kubectl get configmap mine -o name)');
      await says('.xterm-rows').toContain('kept configmap/mine');
    });

    await step('the path goes on where one was, and so does a reload, with the guesses', async () => {
      await button('Learn').click();
      await says('.path').toContain('Step 3 of');
      expect(await seriousViolations(open.page)).toEqual([]);
      await showsOnClick('Continue', '.lesson-pane', 'Restoring your progress');
      await open.reload();
      await atStep(2);
      await lesson.passed();
      await lesson.part('[data-goto="1"]').click();
      await says('[data-verdict=wrong]').toContain('Not quite.');
      await lesson.part('[data-goto="3"]').click();
    });

    await step('starting over brings back the first cluster; progress can be forgotten, and a panel leads to its lesson', async () => {
      await lesson.choose('Start over');
      await button('Discard my work').click();
      await atStep(1);
      expect(await open.sh('kubectl get deployments')).toBe('');
      // Since the reload, the verdict has only been revisited, which isn't news.
      expect(await speech(open.page)).not.toContain('Not quite.');
      await lesson.button('all').click();
      await openSettings(open.page);
      await button('Reset progress…').click();
      await button('Reset progress').click();
      await says('.control.primary').toBe('Start lesson 1');
      await open.page.evaluate(() => (location.hash = 'map/machine/control-plane/kube-scheduler'));
      await button('Related lesson').click();
      await expect.poll(async () => open.page.url()).toContain('lesson=scheduler-writes-a-name');
    });

    await step('alone and only to look at, it has no verbs; progress that cannot be kept is said', async () => {
      await open.page.addInitScript(() => localStorage.setItem(`tabernetes-progress@${location.pathname}`, '[]'));
      await open.open('?lesson=who-is-who&step=2&panels=lesson&readonly');
      await atStep(2);
      expect(open.page.url()).not.toContain('step');
      expect(await lesson.part('[data-choice=worker]').isDisabled()).toBe(true);
      expect(await lesson.part('[data-does=run], [data-does=reset]').count()).toBe(0);
      await says('.lesson-pane').toContain('Your progress can’t be saved');
      expect(open.errors).toEqual([]);
    });
  });
});
