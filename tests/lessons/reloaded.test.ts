/** After a reload, a step continues with the coach's advice, the captions and the main button that it would have had without one. */
// @covers src/lessons/engine/attempts/late-log.ts
// @covers src/lessons/engine/coach/logged-lines.ts
// @covers src/lessons/engine/coach/typed-lines.ts
// @covers src/lessons/engine/command-log.ts
import { describe, expect, onTestFinished, test } from 'vitest';
import { commandsIn, lessonHeads, lessonOf, type Command } from '#lessons';
import { masked } from './masked.ts';
import { anyAnswerTo, LessonTab, LIMIT_MS, StepPage } from './step-page.ts';

const heads = (await lessonHeads()).filter(({ part }) => part === 'first-chapter');
const lessons = await Promise.all(heads.map(({ id }) => lessonOf(id)));
/** The first chapter's lessons that have commands. */
const chapter = lessons.flatMap((lesson) => (lesson?.steps.some(({ text }) => commandsIn(text).length > 0) ? lesson.id : []));
const IDLE_MS = 30_000;

class Learner {
  page!: StepPage;

  constructor(readonly tab: LessonTab) {}

  static async open(id: string, at = 0) {
    const tab = await LessonTab.open((await lessonOf(id))!, true);
    onTestFinished(() => tab.visit.lab.close());
    for (let step = 0; step < at; step++) await tab.visit.settle(tab.visit.lab.lessons.solve());
    const learner = new Learner(tab);
    await learner.begin(at);
    return learner;
  }

  get commands(): Command[] {
    return this.page.tasks.filter((task) => task !== 'button');
  }

  show(at: number) {
    this.page = new StepPage(this.tab, at, () => undefined);
  }

  async begin(at: number) {
    this.show(at);
    const { guess, solutions } = this.page.step;
    if (guess && !this.page.isPassed)
      await this.tab.session.guess(solutions[0]?.find((play) => play.do === 'guess')?.answer ?? anyAnswerTo(guess));
    await this.pause();
  }

  /** Waits for as long as the attempt takes to save a command that has changed nothing. */
  async pause() {
    this.tab.fireTimers(500);
    await this.page.wait(600);
  }

  /** Clicks a command's Run button, and returns whether it has changed the cluster. */
  async run(position: number, instead?: string) {
    const command = this.commands[position]!;
    let hasChanged = false;
    expect(await this.page.untilReady(command, LIMIT_MS)).toBe(true);
    const stop = this.tab.visit.lab.on('change', () => (hasChanged = true));
    await this.page.type(command, instead === undefined ? {} : { instead });
    stop();
    return hasChanged;
  }

  async reload() {
    await this.tab.reload({ isAtOnce: true });
    this.show(this.page.at);
  }

  /** What the step shows now, and what the coach suggests if the learner then does nothing. */
  async look() {
    const { page, tab } = this;
    await page.wait(1_000);
    const { advice } = tab.session.state;
    tab.device.nowMs! += IDLE_MS;
    tab.session.coach.wake();
    await page.wait(200);
    return {
      advice,
      openChecks: page.isPassed ? [] : tab.session.state.checks.flatMap(({ id, passed }) => (passed ? [] : id)),
      suggestion: tab.session.state.advice,
      tasksLeft: page.tasksLeft.map((task) => page.tasks.indexOf(task)),
      captions: this.commands.map((command) => page.captionsOf(command).map((words) => [...new Set(words.map(masked))].sort())),
    };
  }
}

/** Follows the lesson's text, and returns what each step shows after each of its commands and its button. */
async function play(id: string, reloads: boolean) {
  const learner = await Learner.open(id);
  const { tab } = learner;
  const seen = [];
  for (const at of tab.session.lesson.steps.keys()) {
    if (at > 0) await learner.begin(at);
    for (const position of learner.page.tasks.keys()) {
      const task = learner.page.tasks[position]!;
      const hasChanged = task === 'button' ? await learner.page.pressButton() : await learner.run(learner.commands.indexOf(task));
      // The reload after a change comes before the attempt could be saved again.
      if (!hasChanged) await learner.pause();
      if (reloads) await learner.reload();
      seen.push({ step: at + 1, position, ...(await learner.look()) });
    }
    if (learner.page.tasks.length === 0 || learner.page.step.checks.length === 0) await tab.visit.settle(tab.session.solve());
    expect(await learner.page.wait(LIMIT_MS, () => learner.page.isPassed), `step ${at + 1} passes`).toBe(true);
  }
  return seen;
}

test.each(chapter)('%s shows the same with a reload after each command as without one', async (id) => {
  const ordinary = await play(id, false);
  expect(ordinary.filter(({ advice }) => advice && advice.kind !== 'idle')).toEqual([]);
  expect(await play(id, true)).toEqual(ordinary);
});

describe('in a step with four commands', () => {
  const TYPO = 'kubectl create deployment helo --image=nginx:1.27';
  const open = () => Learner.open('tour-components', 1);

  test('the advice on a mistyped command outlasts two reloads, with what it has created, until it is dismissed', async () => {
    const learner = await open();
    await learner.run(0, TYPO);
    const before = await learner.look();
    expect(before.advice?.kind).toBe('slip');
    expect(JSON.stringify(before.advice)).toContain('helo');
    await learner.reload();
    expect(await learner.look()).toEqual(before);
    await learner.tab.reload();
    learner.show(1);
    expect(await learner.look()).toEqual(before);
    learner.tab.session.coach.dismiss();
    await learner.pause();
    await learner.reload();
    expect((await learner.look()).advice?.kind).not.toBe('slip');
  });

  test('a command that really was skipped is still named after a reload', async () => {
    const learner = await open();
    await learner.reload();
    await learner.page.type(learner.commands[3]!);
    const before = await learner.look();
    expect(before.advice?.kind).toBe('skipped');
    await learner.pause();
    await learner.reload();
    expect(await learner.look()).toEqual(before);
  });

  test('Undo and Redo take the commands with them, and so does a reload after each', async () => {
    const learner = await open();
    const { lab, settle } = learner.tab.visit;
    const before = await learner.look();
    const undo = await settle(lab.snapshots.take());
    await learner.run(0, TYPO);
    const after = await learner.look();
    const redo = await settle(lab.snapshots.take());
    await settle(lab.snapshots.restore(undo.id));
    expect(await learner.look()).toEqual(before);
    await settle(lab.snapshots.restore(redo.id));
    expect(await learner.look()).toEqual(after);
    await learner.run(0);
    await settle(lab.snapshots.restore(undo.id));
    await learner.tab.reload();
    learner.show(1);
    expect(await learner.look()).toEqual(before);
  });

  test("a reset forgets the step's commands, but not the one that was still running when the step began", async () => {
    const learner = await Learner.open('tour-components');
    await learner.run(0);
    await learner.begin(1);
    await learner.run(0);
    await learner.tab.visit.settle(learner.tab.visit.course().resetStep(2));
    await learner.tab.reload();
    expect(learner.tab.session.runs.map(({ line }) => line.trim())).toEqual(['kubectl get nodes']);
    learner.show(1);
    expect(learner.page.tasksLeft).toHaveLength(4);
  });

  test('a second tab gets the commands so far, and adds its own only after it has taken over', async () => {
    const first = await open();
    await first.run(0);
    const second = new Learner(await first.tab.openAgain());
    onTestFinished(() => second.tab.visit.lab.close());
    second.show(1);
    expect((await second.look()).tasksLeft).toEqual([1, 2, 3]);
    const stored = first.tab.device.storage!.texts.get('late-log');
    await second.run(0, TYPO);
    expect(first.tab.device.storage!.texts.get('late-log')).toBe(stored);
    await first.run(1);
    await second.tab.visit.settle(first.tab.visit.settle(second.tab.visit.course().takeOver()));
    second.show(1);
    expect(await second.look()).toMatchObject({ advice: undefined, tasksLeft: [2, 3] });
  });

  test("a command whose change couldn't be stored doesn't count as run", async () => {
    const learner = await open();
    const { values } = learner.tab.device.storage!;
    const set = values.set.bind(values);
    values.set = () => expect.unreachable('no room');
    await learner.run(0);
    await learner.reload();
    values.set = set;
    expect((await learner.tab.visit.settle(learner.tab.visit.lab.run('kubectl get deployment hello'))).exitCode).toBe(1);
    expect((await learner.look()).tasksLeft).toEqual([0, 1, 2, 3]);
  });

  test('commands are stored only with the attempt, and the late log only until the next save', async () => {
    const learner = await open();
    const { texts } = learner.tab.device.storage!;
    const keysWithCommand = () => [...texts].flatMap(([key, text]) => (text.includes('create deployment') ? key : []));
    await learner.run(0);
    expect(keysWithCommand()).toEqual(['late-log']);
    await learner.pause();
    expect(keysWithCommand()).toEqual([]);
  });

  test("an attempt without a log opens, and the coach doesn't claim that its commands were skipped", async () => {
    const learner = await open();
    for (const position of [0, 1, 2]) await learner.run(position);
    const { settle, course } = learner.tab.visit;
    await settle(course().save());
    const { state } = learner.tab.device.storage!.values.get('body/lesson/tour-components') as { state: { log?: unknown; coach: object } };
    delete state.log;
    state.coach = { ...state.coach, ran: new Set() };
    await learner.reload();
    await learner.tab.reload();
    learner.show(1);
    await learner.run(3);
    expect(await learner.look()).toMatchObject({ advice: undefined, tasksLeft: [] });
  });
});
