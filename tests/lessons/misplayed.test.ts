/**
 * Plays every step of a lesson with its commands early, out of order, failing or repeated, or with a reload, and then does what the page
 * offers. A caption must mark the same words as in an ordinary play, and the step must pass. A sample has the first chapter, and the long
 * run all lessons.
 */
// @covers src/lessons
import { describe, expect, test } from 'vitest';
import { lessonHeads, lessonOf, lineText, marksOf, type Command, type Lesson } from '#lessons';
import { outlineOf } from '../../src/lessons/engine/file/targets.ts';
import { isSampled } from '../sample.ts';
import { masked } from './masked.ts';
import { anyAnswerTo, LessonTab, LIMIT_MS, StepPage, tasksOf, type Run, type Task, type Typing } from './step-page.ts';

/** How much longer than in the ordinary play a learner waits for anything. */
const PATIENCE_MS = 20_000;
/** How long the checks may take after the last command. */
const PASS_MS = 90_000;
const RETRY_MS = 10_000;

/** The misplayed steps that only "Reset this step" can save, and why. */
const NEEDS_RESET: Readonly<Record<string, string>> = {
  'quorum-arithmetic, step 1, out of order': 'The third member is stopped after the button, but before the write that needs it.',
  'replace-an-etcd-member, step 3, out of order': 'In step 2, etcd accepts the spare member once the failed one is gone.',
  'scheduler-writes-a-name, step 1, early':
    "The pod starts before the kubelets freeze, and step 2 needs a node that hasn't pulled its image.",
};

/** Of those, the ones for which the learner has to reset the step before. */
const SPOILED_BY_PREVIOUS_STEP = ['replace-an-etcd-member, step 3, out of order'];

/** The lessons whose Run buttons don't pass their steps. */
const ASKS_FOR_OWN_COMMANDS = ['find-the-fault'];

/** The steps whose marks are counts that depend on chance, or on how often a command has run. */
const COUNTS_VARY = [
  'deployments-and-rollbacks, step 5',
  'helm-and-kustomize, step 2',
  'ingress-and-gateway, step 4',
  'pods-and-manifests, step 5',
  'service-is-a-rule, step 2',
  'service-is-a-rule, step 3',
  'service-is-a-rule, step 4',
  'service-is-a-rule, step 5',
  'upgrade-without-downtime, step 4',
  'who-may-talk-to-etcd, step 3',
];

/** How a command went in the ordinary play. */
interface Ordinary {
  readonly run: Run;
  readonly readyAfterMs: number;
}

interface Setback {
  readonly kind: 'needs a reset' | 'stays offered';
  readonly detail: string;
}

const isCommand = (task: Task): task is Command => task !== 'button';

/** One learner's way through a lesson. */
class Learner {
  /** What went wrong, other than a step that doesn't pass. */
  readonly problems: string[] = [];
  page!: StepPage;
  #readyAfterMs = 0;

  /** The ordinary play fills `ordinary`, and the others are compared with it. */
  constructor(
    readonly tab: LessonTab,
    private readonly ordinary: Map<string, Ordinary>,
    private readonly isOrdinary: boolean,
  ) {}

  #show(at: number): void {
    this.page = new StepPage(this.tab, at, (run) => this.#judge(run));
  }

  #keyOf(command: Command): string {
    return `${this.page.at}/${this.page.tasks.indexOf(command)}`;
  }

  #note(problem: string): void {
    this.problems.push(`step ${this.page.at + 1}: ${problem}`);
  }

  #judge(run: Run): void {
    const { command, line, output, captions } = run;
    if (this.isOrdinary) return void this.ordinary.set(this.#keyOf(command), { run, readyAfterMs: this.#readyAfterMs });
    const { tasks, awaitsButton } = this.page;
    const isBehindButton = awaitsButton && tasks.indexOf(command) > tasks.indexOf('button');
    const usual = this.ordinary.get(this.#keyOf(command))!.run.captions;
    const countsVary = COUNTS_VARY.includes(`${this.tab.session.lesson.id}, step ${this.page.at + 1}`);
    const mask = (words: string): string => (countsVary ? masked(words).replace(/\d/g, '#') : masked(words));
    for (const [at, words] of captions.entries()) {
      const expected = usual[at]?.map(mask) ?? [];
      const caption = `"${lineText(marksOf(command.output)[at]!.says)}"`;
      const wrong = words.find((each) => !expected.includes(mask(each)));
      if (isBehindButton && words.length > 0) this.#note(`${caption} is shown before the button\n$ ${line}\n${output}`);
      else if (wrong !== undefined) this.#note(`${caption} marks "${wrong}" instead of "${expected.join('", "')}"\n$ ${line}\n${output}`);
    }
  }

  /** Types a command without waiting for `ready`, and interrupts it if it hangs. */
  async type(command: Command, typing: Typing = {}): Promise<void> {
    const usualMs = this.ordinary.get(this.#keyOf(command))?.run.durationMs ?? LIMIT_MS;
    await this.page.type(command, { patienceMs: 2 * usualMs + PATIENCE_MS, ...typing });
  }

  /** Clicks a command's Run button. Returns whether the command started. */
  async run(command: Command, typing?: Typing): Promise<boolean> {
    const { time } = this.tab.visit.lab;
    const startMs = time.now;
    const usualMs = this.ordinary.get(this.#keyOf(command))?.readyAfterMs ?? LIMIT_MS;
    if (!(await this.page.untilReady(command, usualMs + PASS_MS))) return false;
    this.#readyAfterMs = time.now - startMs;
    await this.type(command, typing);
    return true;
  }

  /** Clicks these buttons in order. A watch stays open while the step's button after it acts. */
  async click(tasks: readonly Task[]): Promise<void> {
    const pressButton = (): Promise<void> => this.page.pressButton();
    for (const [at, task] of tasks.entries()) {
      if (task === 'button') await pressButton();
      else await this.run(task, tasks[at + 1] === 'button' ? { meanwhile: pressButton } : {});
    }
  }

  async reload(): Promise<void> {
    const { page } = this;
    await this.tab.reload();
    this.#show(page.at);
  }

  /** Opens a step, answers a question that hides its commands, and does what its text asks for in the dashboard. */
  async begin(at: number): Promise<void> {
    this.#show(at);
    const { session, visit } = this.tab;
    const { guess, solutions } = this.page.step;
    const [plays = []] = solutions;
    if (guess?.hidesRest && !this.page.isPassed)
      await session.guess(plays.find((play) => play.do === 'guess')?.answer ?? anyAnswerTo(guess));
    const clicks = plays.filter((play) => play.do === 'request' && play.agent === 'dashboard');
    if (clicks.length > 0) await visit.settle(session.play(clicks));
  }

  /** Clicks what the page still offers, and once more after a pause. Returns the commands that it offers even then. */
  async #clickOffered(): Promise<Command[]> {
    const { page } = this;
    await this.click(page.tasksLeft);
    const offered = (): Command[] => page.tasksLeft.filter(isCommand).filter((command) => !page.counts(command));
    if (offered().length > 0) await page.wait(RETRY_MS);
    await this.click(offered());
    return offered();
  }

  /** Does what has no Run button, such as answering. Returns whether the step passes. */
  async #doTheRest(): Promise<boolean> {
    const { page } = this;
    const { session, visit } = this.tab;
    if (page.isPassed) return true;
    if (!page.tasks.some(isCommand) || ASKS_FOR_OWN_COMMANDS.includes(session.lesson.id)) await visit.settle(session.solve());
    else if (page.step.checks.length === 0) await visit.settle(session.next());
    for (const play of page.step.solutions[0] ?? [])
      if (!['act', 'run', 'request'].includes(play.do) && !page.isPassed) await visit.settle(session.play([play]));
    return page.wait(PASS_MS, () => page.isPassed);
  }

  /** Finishes the step as the page suggests. Returns nothing if that works. */
  async finish(): Promise<Setback | undefined> {
    const { page } = this;
    const [offered] = await this.#clickOffered();
    if (!(await this.#doTheRest())) {
      const open = this.tab.session.state.checks.filter(({ passed }) => !passed).map(({ id }) => id);
      return { kind: 'needs a reset', detail: `open checks: ${open.join(', ')}` };
    }
    const run = offered && page.latestRunOf(offered);
    return offered && { kind: 'stays offered', detail: run ? `$ ${run.line}\n${run.output}` : `line ${offered.line} never starts` };
  }
}

interface Misplay {
  suits(tasks: readonly Task[]): boolean;
  play(learner: Learner, tasks: readonly Task[]): Promise<void>;
}

/** Splits a step's tasks into the commands before its button and those after it. */
function aroundButton(tasks: readonly Task[]): [Command[], Command[]] {
  const at = tasks.includes('button') ? tasks.indexOf('button') : tasks.length;
  return [tasks.slice(0, at).filter(isCommand), tasks.slice(at).filter(isCommand)];
}

/** Makes kubectl and Helm fail for want of a kubeconfig. It interrupts any other command, a pipeline, and one that fails anyway. */
function failing({ text, output }: Command): Typing {
  const line = outlineOf(text);
  const needsKubeconfig = /^(?:kubectl|helm) (?!config)/.test(line) && !/&\s*$|\|/.test(line);
  if (output?.fails || !needsKubeconfig) return { patienceMs: 0 };
  return { sabotage: (typed) => `(export KUBECONFIG=/dev/null\n${typed}\n)` };
}

const MISPLAYS: Readonly<Record<string, Misplay>> = {
  early: {
    suits: (tasks) => tasks.some(isCommand),
    async play(learner, tasks) {
      for (const command of tasks.filter(isCommand)) await learner.type(command);
    },
  },
  'out of order': {
    suits: (tasks) => aroundButton(tasks).some((commands) => commands.length > 1),
    async play(learner, tasks) {
      const [before, after] = aroundButton(tasks);
      for (const command of before.toReversed()) await learner.type(command);
      if (after.length === 0) return;
      await learner.click(learner.page.tasksLeft.filter((task) => !isCommand(task) || before.includes(task)));
      for (const command of after.toReversed()) await learner.type(command);
    },
  },
  failing: {
    suits: (tasks) => tasks.some(isCommand),
    async play(learner, tasks) {
      for (const task of tasks) {
        if (isCommand(task) && !task.output?.runsUntilStopped) await learner.run(task, failing(task));
        if (!isCommand(task) || !learner.page.counts(task)) await learner.click([task]);
      }
    },
  },
  repeated: {
    suits: (tasks) => tasks.some(isCommand),
    async play(learner, tasks) {
      for (const task of tasks) {
        await learner.click([task]);
        if (isCommand(task)) await learner.type(task);
      }
    },
  },
  reloaded: {
    suits: (tasks) => tasks.some(isCommand),
    async play(learner, tasks) {
      await learner.click(tasks.slice(0, Math.ceil(tasks.length / 2)));
      await learner.reload();
    },
  },
};

/** Plays the lesson up to the last step that suits the misplay. Without a misplay, it follows the text. */
async function play(lesson: Lesson, ordinary: Map<string, Ordinary>, name?: string): Promise<string[]> {
  const misplay = name === undefined ? undefined : MISPLAYS[name]!;
  const suits = (at: number): boolean => misplay?.suits(tasksOf(lesson, at)) ?? tasksOf(lesson, at).some(isCommand);
  const last = lesson.steps.findLastIndex((_, at) => suits(at));
  if (last < 0) return [];
  const learner = new Learner(await LessonTab.open(lesson, name === 'reloaded'), ordinary, !misplay);
  const { tab, problems } = learner;
  try {
    for (let at = 0; at <= last; at++) {
      await learner.begin(at);
      if (misplay && suits(at)) await misplay.play(learner, learner.page.tasks);
      const setback = await learner.finish();
      const place = `${lesson.id}, step ${at + 1}, ${name}`;
      const known = place in NEEDS_RESET ? 'needs a reset' : undefined;
      if (setback?.kind !== known) problems.push(`step ${at + 1} ${setback?.kind ?? `no longer ${known}`}\n${setback?.detail ?? ''}`);
      if (setback?.kind !== 'needs a reset') continue;
      const from = SPOILED_BY_PREVIOUS_STEP.includes(place) ? at - 1 : at;
      await tab.visit.settle(tab.visit.lab.lessons.resetStep(from + 1));
      for (let again = from; again <= at; again++) {
        await learner.begin(again);
        const afterReset = await learner.finish();
        if (afterReset) return [...problems, `even after a reset, step ${again + 1} ${afterReset.kind}\n${afterReset.detail}`];
      }
    }
    return problems;
  } finally {
    tab.visit.lab.close();
  }
}

const ids = (await lessonHeads()).map(({ id }) => id).filter((id) => !isSampled || id.startsWith('tour-'));

describe.each(ids)('%s', (id) => {
  test('shows no wrong caption and can be finished, however its commands are run', async () => {
    const lesson = (await lessonOf(id))!;
    const ordinary = new Map<string, Ordinary>();
    for (const name of [undefined, ...Object.keys(MISPLAYS)]) {
      const problems = await play(lesson, ordinary, name);
      if (name === undefined) expect(problems, 'the ordinary play').toEqual([]);
      else expect.soft(problems, name).toEqual([]);
    }
  });
});
