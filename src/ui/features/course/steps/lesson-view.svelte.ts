/**
 * One session of a lesson as the page shows it. The engine opens the next step as soon as the checks pass, but the view stays on a step
 * until the learner clicks Continue. The lesson's components share it by context.
 */
import { createContext, untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { fillPlaceholders } from '#code-blocks';
import {
  commandsIn,
  commandsOfStep,
  isTooEarly,
  remainingTasks,
  readsGuess,
  stepAt,
  type Advice,
  type Block,
  type Check,
  type Command,
  type Explanation,
  type Lesson,
  type LessonSession,
  type OpenLesson,
  type SessionState,
  type Step,
  type Template,
} from '#lessons';
import { learnTexts } from '#texts/en/learn.ts';
import { activeLanguage } from '#texts/active-language.svelte.ts';
import type { Views } from '../../../state/context.ts';
import { PassedTimes } from './passed-times.svelte.ts';
import { plainInline } from './plain-inline.ts';
import { activeGlossary } from '../../inspect/glossary/glossary.ts';
import { markTerms } from '../../inspect/glossary/term-marks.ts';
import { commandKey, CommandRuns, type StepCommand } from './command-runs.svelte.ts';
import { StepActions } from './step-actions.svelte.ts';
import { asksForKubectl, stepCommand } from './step-command.ts';
import type { Span } from '../../../model/trace/followed-request.ts';
import { mayReplayCommands } from '../../../state/replays.ts';
import { StepMarks } from './step-marks.svelte.ts';
import type { MapItem } from '../../../model/spots.ts';
import { openLesson } from '../../../state/course/open-lesson.ts';
import { mayDiscard } from '../../../state/course/leave-task.ts';

/** Something that a step asks the learner to do: `guess`, `act`, or the key of a command. */
type StepTask = string;

type TermMarks = ReturnType<typeof markTerms> | undefined;

function termsOf(lesson: Lesson, at: number): TermMarks {
  const step = stepAt(lesson, at);
  const introduction = at === 0 ? lesson.introduction : [];
  return step && markTerms([introduction, step.text, step.why, ...step.hints.map(({ text }) => text)], activeGlossary());
}

export class LessonView {
  readonly #views: Views;
  readonly session: LessonSession;
  readonly runs: CommandRuns;
  readonly marks: StepMarks;
  readonly actions: StepActions;
  /** The lesson in the page's language. */
  readonly lesson: Lesson;
  readonly now: SessionState;
  /** The step on screen, from 0. "Your turn" and the summary come after the last one. */
  readonly at: number;
  /** The step on screen. Undefined at the end of a lesson that has no "Your turn". */
  readonly step: Step | undefined;
  /** The commands of the step on screen, including those in its hints and its "Why" section. */
  readonly commands: readonly StepCommand[];
  /** The step's remaining actions, in order. */
  readonly tasksLeft: readonly StepTask[];
  /** The values that the learner has entered for placeholders. */
  readonly filledIn = new SvelteMap<string, string>();
  /** The glossary terms of the step on screen, which all of its lines share. */
  readonly #terms: TermMarks;
  #chosen = $state(0);
  hasSkippedYourTurn = $state(false);
  isTimelineWanted = $state(false);
  /** The index of the step whose result the learner has seen or asked for, or -1. */
  #revealedAt = $state(-1);
  /** The furthest step that has been on screen since the cluster was last restored. */
  #furthest = $state(0);
  readonly #passedTimes = new PassedTimes();
  /** The map item under the pointer or with the focus. */
  pointed = $state.raw<MapItem>();
  #failure = $state.raw<{ readonly at: number; readonly restores: number; readonly error: unknown }>();

  constructor(views: Views, open: OpenLesson) {
    const { learning } = views;
    this.#views = views;
    this.session = open.session;
    this.lesson = $derived(learning.lesson?.session === open.session ? learning.lesson.lesson : open.lesson);
    this.now = $derived(learning.watch(open.session).state);
    this.at = $derived(this.isPrepared ? Math.min(this.#chosen, this.now.step) : open.session.firstStep);
    this.step = $derived(stepAt(this.lesson, this.at));
    this.#terms = $derived(termsOf(this.lesson, this.at));
    this.commands = $derived(this.#listCommands());
    this.runs = new CommandRuns(views, open.session, this);
    this.actions = new StepActions(views, this);
    this.marks = new StepMarks(views, this);
    this.tasksLeft = $derived(this.#listTasksLeft());
    this.#chosen = open.session.firstStep;
    const { attempt } = learning;
    const { hasSkippedYourTurn = false, furthestStep = 0, revealedStep = -1 } = attempt?.head.view ?? {};
    [this.hasSkippedYourTurn, this.#furthest, this.#revealedAt] = [hasSkippedYourTurn, furthestStep, revealedStep];
    $effect(() => {
      if (!this.isPrepared) return;
      const furthest = untrack(() => this.#furthest);
      this.#furthest = Math.min(Math.max(furthest, this.at), this.now.step);
    });
    $effect(() => {
      if (this.isPrepared) this.#revealedAt = this.hasResult ? this.at : -1;
    });
    $effect(() =>
      attempt?.setView({
        step: this.at,
        furthestStep: this.#furthest,
        revealedStep: this.#revealedAt,
        hasSkippedYourTurn: this.hasSkippedYourTurn,
      }),
    );
    this.#passedTimes.follow(
      () => (this.isPrepared ? this.now.step + Number(this.now.yourTurn === 'passed') : undefined),
      () => views.lab.lab?.time.now ?? 0,
    );
    // An undo or a restart can move `at` below `#chosen`. Lower `#chosen` too, or the view would jump ahead once the step passes again.
    $effect(() => void (this.#chosen = this.at));
    $effect(() => void (this.hasSkippedYourTurn &&= this.now.phase !== 'working'));
    $effect(() => {
      learning.watch(open.session);
      untrack(() => this.#addUndoSteps());
    });
  }

  /** When the step on screen began, on the lab's wall clock. */
  get startMs(): number {
    return this.#passedTimes.of(this.at - 1) ?? 0;
  }

  /** The command that the step on screen replays on the map, once it has passed. */
  get replayedCommand(): Span | undefined {
    const { at, step } = this;
    const passedMs = this.#passedTimes.of(at);
    if (step?.scene?.replay !== 'beats' || passedMs === undefined || !mayReplayCommands(this.#views)) return undefined;
    const times = { openedMs: this.startMs, passedMs, nextPassedMs: this.#passedTimes.of(at + 1) ?? Infinity };
    const wanted = step.scene.command && this.text(step.scene.command, at);
    return stepCommand(this.#views.trace.recentCommands, times, wanted, asksForKubectl(step));
  }

  /** Returns the glossary terms to underline in a step. */
  termsAt(at: number): TermMarks {
    return at === this.at ? this.#terms : termsOf(this.lesson, at);
  }

  /**
   * Adds the session's new snapshots to the undo history. A snapshot from the start of a step is added as pending, because there's nothing
   * to undo yet.
   */
  #addUndoSteps(): void {
    for (const { info, step, before } of this.session.collectSnapshots()) {
      const button = before === 'button' ? this.lesson.steps[step]?.act?.says : undefined;
      // Fill in the label now, because its values can change once the button has acted.
      const label = button && plainInline(button, (text) => this.text(text, step));
      this.#views.lab.undo.add(info, () => label ?? this.lesson.steps[step]?.title ?? learnTexts().undo.step(step + 1), before === 'step');
    }
  }

  #listCommands(): StepCommand[] {
    const { step, at } = this;
    if (!step) return [];
    const afterButton = this.isOpen && this.now.isActing ? commandsIn(step.text.slice(step.before.act)) : [];
    const afterGuess = this.needsGuess ? commandsIn(step.text.slice(step.before.guess)) : [];
    const isStarting = !this.isPrepared || this.now.yourTurn === 'preparing';
    return commandsOfStep(this.lesson, at).map((block, index) => ({
      key: commandKey(at, index),
      block,
      line: this.#lineOf(block),
      awaits: isStarting ? 'start' : afterGuess.includes(block) ? 'guess' : afterButton.includes(block) ? 'button' : undefined,
      isStepPassed: this.isPassed,
    }));
  }

  #lineOf(block: Command): string | undefined {
    const text = this.wholeText(block.text, this.at);
    return text === undefined || block.placeholders?.some((each) => !this.filledIn.get(each))
      ? undefined
      : this.fill(block, text).trimEnd();
  }

  /** Replaces those of a command's placeholders that the learner has filled in. */
  fill({ placeholders }: Command, text: string): string {
    if (!placeholders) return text;
    const values = [...this.filledIn].filter(([name, value]) => value && placeholders.includes(name));
    return fillPlaceholders(text, new SvelteMap(values.map(([name, value]) => [name, value.trim()])));
  }

  /**
   * Returns the keys of the commands in these blocks of the step on screen. Commands in collapsed sections are optional, so they're left
   * out.
   */
  keysIn(blocks: readonly Block[]): string[] {
    const among = commandsIn(blocks, false);
    return this.mayRun ? this.commands.filter(({ block }) => among.includes(block)).map(({ key }) => key) : [];
  }

  #listTasksLeft(): StepTask[] {
    const { step, isPassed } = this;
    if (!step) return [];
    const { text, before } = step;
    const tasks = [
      ...this.keysIn(text.slice(0, before.guess)),
      ...(step.guess && !isPassed ? ['guess'] : []),
      ...this.keysIn(text.slice(before.guess, before.act)),
      ...(step.act && !isPassed ? ['act'] : []),
      ...this.keysIn(text.slice(before.act)),
    ];
    // Nothing is left to do if the learner has passed the step without its button or any of its commands.
    const hasPressed = this.now.clickedStep === this.at;
    if (isPassed && !hasPressed && !tasks.some((key) => this.runs.runOf(key))) return [];
    // Whether a command is a watch that comes right before the step's button, and so keeps running while the learner clicks that button.
    const staysOpen = (key: string): boolean =>
      this.commands.some(({ key: each, block }) => each === key && block.output?.runsUntilStopped) &&
      this.keysIn(text.slice(0, before.act)).at(-1) === key &&
      !!step.act;
    const isDone = (task: StepTask): boolean =>
      task === 'act' ? this.isOpen && this.now.hasActed : this.runs.counts(task) && (!this.runs.isBusy(task) || staysOpen(task));
    const isButtonDone = step.act !== undefined && (isPassed ? hasPressed : isDone('act'));
    const firstOpen = isButtonDone ? tasks.length - this.keysIn(text.slice(before.act)).length : 0;
    const needsRepeat = (task: StepTask): boolean => this.runs.needsRepeat(task);
    const left = remainingTasks(tasks, { isDone, needsRepeat, firstOpen }).filter((task) => task !== 'guess');
    return this.needsGuess ? [...left.filter((task) => tasks.indexOf(task) < tasks.indexOf('guess')), 'guess'] : left;
  }

  get isPrepared(): boolean {
    return this.now.phase === 'working' || this.now.phase === 'finished';
  }

  get isAtEnd(): boolean {
    return this.at >= this.lesson.steps.length;
  }

  /** Whether the step on screen is the one whose checks the engine is watching. */
  get isOpen(): boolean {
    return this.isPrepared && (this.isAtEnd ? this.now.yourTurn === 'open' : this.at === this.now.step);
  }

  get isPassed(): boolean {
    return this.isPrepared && (this.isAtEnd ? this.now.yourTurn === 'passed' : this.at < this.now.step);
  }

  /**
   * Whether to show the step's result. A step can pass before the command that shows the evidence has run, so a prediction's result waits
   * for that command, though not for a watch to end.
   */
  get hasResult(): boolean {
    const isAwaited = ({ key, block }: StepCommand): boolean =>
      this.tasksLeft.includes(key) && !(block.output?.runsUntilStopped && this.runs.runOf(key));
    const isRevealed = this.#revealedAt === this.at || this.at < this.#furthest;
    return this.isPassed && (!this.step?.guess || isRevealed || !this.commands.some(isAwaited));
  }

  /** The replay that the passed step has opened, until its last beat. The main button steps through it, and the explanation follows. */
  get replayAhead(): Views['spotlight']['playback'] {
    const { router, spotlight } = this.#views;
    const { playback } = spotlight;
    const isOfStep = this.isPassed && this.step?.scene?.replay !== undefined && router.replay !== undefined;
    return isOfStep && playback && playback.index < playback.length - 1 ? playback : undefined;
  }

  revealResult(): void {
    this.#revealedAt = this.at;
  }

  /**
   * Whether the step's question is a prediction, meaning that an experiment follows it. Otherwise it asks about what the learner has
   * already seen.
   */
  get isPrediction(): boolean {
    const { step } = this;
    return !!step && (step.checks.length > 0 || !!step.act || commandsIn(step.text.slice(step.before.guess)).length > 0);
  }

  get hasSummary(): boolean {
    return this.isPrepared && this.isAtEnd && (!this.step || this.isPassed || this.hasSkippedYourTurn);
  }

  get needsGuess(): boolean {
    return this.step?.guess !== undefined && !this.isPassed && (!this.isOpen || this.now.answer === undefined);
  }

  /** Whether a check waits for the right answer, so that the learner may try again. */
  get isJudged(): boolean {
    return this.step?.checks.some(({ when, never }, index) => [when, never].some(readsGuess) && !this.now.checks[index]?.passed) === true;
  }

  /** Whether the answer is locked, which it is once the learner has started on the step's commands or button. */
  get isAnswerFixed(): boolean {
    const { step, now } = this;
    if (this.isPassed) return true;
    if (!step || !this.isOpen || now.answer === undefined || this.isJudged) return false;
    const hasRun = this.keysIn(step.text.slice(step.before.guess)).some((key) => this.runs.runOf(key));
    return hasRun || now.isActing || now.hasActed || now.checks.some(({ passed }) => passed);
  }

  /** Whether to hide the text after an unanswered question. A read-only lesson can't be answered, so it shows everything. */
  get hidesRest(): boolean {
    return this.needsGuess && this.step?.guess?.hidesRest === true && !this.#views.parameters.readonly;
  }

  /** Returns what would be wrong with running a command now. */
  mistiming(key: string): 'early' | 'late' | undefined {
    const { step, session, commands } = this;
    const command = commands.find((each) => each.key === key)?.block;
    // `ready` can depend on the time.
    void this.#views.lab.nowMs;
    if (!step || !command || this.lesson.isPage) return undefined;
    if (!this.isOpen) return this.at < this.#furthest && !session.isReady(command) ? 'late' : undefined;
    const hasRun = (earlier: Command): boolean => commands.some((each) => each.block === earlier && this.runs.counts(each.key));
    return isTooEarly(session, step, command, hasRun) ? 'early' : undefined;
  }

  showOutput(): void {
    this.actions.showOutput();
  }

  get isOffPath(): boolean {
    return this.isOpen && (this.now.isDisturbed || this.now.advice?.kind === 'slip');
  }

  /** Whether each command's output is shown below it in the lesson. That's so on a phone, and in an embed without an open terminal. */
  get isOutputInText(): boolean {
    const { embed, readonly, panels } = this.#views.parameters;
    if (readonly) return false;
    return embed ? !panels.includes('terminal') || this.#views.terminals.isHidden : this.#views.layout.isCompact && this.hasTerminal;
  }

  get mayRun(): boolean {
    return this.hasTerminal || this.isOutputInText;
  }

  /** Whether the page has a shell that the learner may use. */
  get hasTerminal(): boolean {
    const { readonly, panels } = this.#views.parameters;
    return !readonly && panels.includes('terminal');
  }

  /**
   * Whether a lesson button may be styled as primary. A screen has only one primary button, and those of a paused or rewound timeline,
   * of Compare and of the coach take priority.
   */
  get mayLead(): boolean {
    const { lab, router } = this.#views;
    return (
      this.isPrepared &&
      (lab.clock.status.rate > 0 || router.replay !== undefined) &&
      !lab.recording.shown &&
      router.stage !== 'compare' &&
      router.stage !== 'drill' &&
      (this.now.advice?.fix.do ?? 'nothing') === 'nothing'
    );
  }

  /** The error from the learner's last action in this step. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure?.at === this.at && this.#failure.restores === this.now.restores ? this.#failure : undefined;
  }

  /**
   * Fills in a template, or returns undefined while one of its values is unknown. It reads the clock, so that callers update as lab time
   * passes.
   */
  wholeText(template: Template, step: number): string | undefined {
    if (template.every((part) => typeof part === 'string')) return template.join('');
    void this.#views.lab.nowMs;
    return this.isPrepared ? this.session.textOf(template, step) : undefined;
  }

  /**
   * The coach's advice, if it's shown. The column has one message at a time, and only an offer of help to an idle learner gives way to a
   * check's explanation, which says more.
   */
  get advice(): Advice | undefined {
    const { advice } = this.now;
    if (this.#views.parameters.readonly) return undefined;
    const isOffer = advice?.kind === 'idle' && !advice.followsCommand && advice.fix.do !== 'resume';
    return isOffer && this.step?.checks.some((check) => this.explain(check)?.isInterim === false) ? undefined : advice;
  }

  /** The one check whose Found and Expected appear in the list of checks. There's none while the coach is speaking. */
  get explained(): { readonly check: Check; readonly explanation: Explanation } | undefined {
    if (this.advice) return undefined;
    const all = (this.step?.checks ?? []).flatMap((check) => {
      const explanation = this.explain(check);
      return explanation ? { check, explanation } : [];
    });
    return all.find(({ explanation }) => !explanation.isInterim) ?? all[0];
  }

  /**
   * Explains why a check hasn't passed. While the learner is following the step's instructions, it returns undefined until they've tried
   * all of them.
   */
  explain(check: Check): Explanation | undefined {
    void this.#views.lab.nowMs;
    const hasTriedAll = this.tasksLeft.every((task) => this.runs.needsRepeat(task) && !this.runs.isBusy(task));
    const isDue = this.isOpen && (hasTriedAll || this.session.coach.isOffText || this.now.advice?.kind === 'mismatch');
    return isDue ? this.session.explain(check, activeLanguage()) : undefined;
  }

  /** Fills in a template, with an ellipsis for each value that isn't known yet. */
  text(template: Template, step: number): string {
    return template.map((part) => this.wholeText([part], step) ?? '…').join('');
  }

  /** Shows a step that has passed, or the open one. */
  show(step: number): void {
    if (step === this.at || step > this.now.step) return;
    this.runs.leaveStep();
    this.#chosen = step;
  }

  /** Runs a learner's action, and stores any error in `failure`. */
  async attempt(action: () => Promise<unknown> | undefined): Promise<void> {
    const { at } = this;
    const { restores } = this.now;
    this.#failure = undefined;
    try {
      await action();
    } catch (error) {
      this.#failure = { at, restores, error };
    }
  }

  /** Restarts the lesson at its first step. The restart itself can usually be undone. */
  async restart(): Promise<void> {
    const isComplete = this.hasSummary && (!this.step || this.isPassed);
    if (!isComplete && !(await (this.lesson.variant ? mayDiscard(this.#views) : this.#mayGoBackTo(0)))) return;
    return this.#views.lab.undo.run(
      () => learnTexts().lesson.reset,
      () => openLesson(this.#views, this.lesson.id, 1),
    );
  }

  async #mayGoBackTo(step: number): Promise<boolean> {
    return (await this.session.canReopen(step)) || mayDiscard(this.#views);
  }

  async resetStep(step = this.at): Promise<void> {
    if (!(await this.#mayGoBackTo(step))) return;
    await this.actions.closeReplayAndCompare();
    await this.attempt(() => this.#views.learning.course?.resetStep(step + 1));
  }

  /** The step's file, if the learner may edit it. */
  get file(): string | undefined {
    const file = this.step?.scene?.file;
    return file && this.hasTerminal ? this.wholeText(file, this.at) : undefined;
  }
}

export const [getLesson, setLesson] = createContext<LessonView>();
