/**
 * The coach records what happens in a step (record.ts), and shows the advice of the first rule that has any (rule-list.ts). This class
 * decides nothing itself. The rules are general, so they also work for a teacher's lesson.
 *
 * Terms used in this folder: a "call" is one simple command in a line, a "given" call appears in the step's text, a "secret" call belongs
 * to a solution that the step doesn't show, and a "near miss" is a mistyped attempt at a call (its advice has the kind `slip`).
 */
import { deepEqual } from '#apimachinery';
import type { Lab, LabEvents } from '#lab';
import { callsOf, type Call } from '../command-lines/calls.ts';
import { stepAt, type Command, type Lesson, type Play, type Step, type Template } from '../file/lesson.ts';
import { ownObjects, type Finding } from '../findings/finding.ts';
import { requestOf } from '../requests.ts';
import type { SessionOptions } from '../session-state.ts';
import type { Values } from '../values.ts';
import type { Advice, Departure, Effect, FinishedCommand } from './advice.ts';
import { conductAfter, followsText, NO_CONDUCT } from './conduct.ts';
import { EarlyLines } from './early-lines.ts';
import { linesOf } from './footprint.ts';
import type { CoachLog } from './logged-lines.ts';
import { TAKES_DOWN } from './machines.ts';
import { rejectionOf, type Rejection } from './manifests.ts';
import { Mistakes } from './mistakes.ts';
import { changesAt } from './next-command.ts';
import { Path, type PathMark } from './path.ts';
import { PendingChanges } from './pending-changes.ts';
import { earlierPlanOf, planOf, type GivenCall } from './plan.ts';
import type { Situation, StepRecord } from './record.ts';
import { adviceOn } from './rule-list.ts';
import { isMisspelling } from './similarity/differences.ts';
import { closestCall } from './similarity/measure.ts';
import { StepHealth, type HealthMark } from './step-health.ts';
import { writes } from './typed-line.ts';
import { TypedLines } from './typed-lines.ts';

/** The coach's state, which is saved and restored with a snapshot. Its fields are part of the stored format. */
export interface CoachMark extends HealthMark {
  readonly path: PathMark;
}

export class Coach {
  advice: Advice | undefined;
  /** How often the learner has dismissed advice. */
  dismissals = 0;
  readonly #lab: Lab;
  readonly #lesson: Lesson;
  readonly #realNowMs: () => number;
  readonly #onChange: () => void;
  readonly #unsubscribe: readonly (() => void)[];
  readonly #typed = new TypedLines();
  readonly #early: EarlyLines;
  readonly #path: Path;
  readonly #mistakes: Mistakes;
  readonly #health: StepHealth;
  readonly #pending: PendingChanges;
  #held: CoachLog['held'];
  /** The index of the open step, or the number of steps once all have passed. */
  #index = -1;
  /**
   * The state when the running command started: the open step, the step on screen, and any static pod manifest that the kubelet rejected.
   */
  #started: { readonly open: number; readonly shown: number; readonly rejection: Rejection | undefined } | undefined;
  #conduct = NO_CONDUCT;
  #rejection: Rejection | undefined;
  #dismissed: Advice[] = [];
  #activeMs = 0;
  /** The step's commands, until there is new activity. Parsing them takes time, and a hint shouldn't change while it's shown. */
  #given: readonly GivenCall[] | undefined;
  /** The value of the `changed` getter when the advice was last recomputed, to detect when the UI needs an update. */
  #lastChanged: Effect | undefined;

  /**
   * Creates the coach. `wake` asks the session to recompute the advice soon, which nothing else would trigger while the cluster is paused.
   */
  constructor(
    { lab, lesson, realNowMs, onChange }: SessionOptions,
    private readonly values: Values,
    private readonly textOf: (template: Template, step?: number) => string | undefined,
    findingOf: (check: string) => Finding | undefined,
    isReady: (command: Command) => boolean,
    readonly wake: () => void,
  ) {
    this.#lab = lab;
    this.#lesson = lesson;
    this.#onChange = onChange;
    this.#realNowMs = realNowMs ?? (() => lab.time.now);
    this.#path = new Path(lab, lesson, values, textOf);
    this.#early = new EarlyLines(isReady);
    this.#mistakes = new Mistakes(values, textOf, findingOf);
    this.#health = new StepHealth(lesson);
    this.#pending = new PendingChanges(lab, () => this.#callsSoFar(), wake);
    const stopChanges = lab.on('change', () => this.#pending.expire());
    const stopLogs = lab.on('log', (log) => void (this.#rejection = rejectionOf(log) ?? this.#rejection));
    const stopSpans = lab.on('span', (span) => this.#noteSpan(span));
    this.#unsubscribe = [stopChanges, stopLogs, stopSpans];
  }

  #noteSpan(span: LabEvents['span']): void {
    const request = requestOf(span, 0);
    // A cleanup's request can arrive before the terminal reports the start of its command.
    if (request?.agent === 'kubectl' && request.verb === 'delete') this.#path.markDeletable(this.#typed.leftovers);
    this.#path.noteSpan(span);
    if (request) this.#typed.noteRequest(request);
    // Add a late request's effect here, because the session stops calling `consult` after the last step.
    if (request && this.#held && this.advice && 'effect' in this.advice) this.#showTypedAdvice();
  }

  /** The commands that the learner has typed, or has seen in the text of this step and earlier ones. */
  #callsSoFar(): Call[] {
    const steps = Array.from({ length: this.#path.mark.step + 1 }, (_, at) => at);
    const shown = steps.flatMap((at) => planOf(this.#lesson, at, (template) => this.textOf(template, at), true).given);
    return [...shown, ...this.#typed.recordOf(this.#shown).lines.flatMap(({ hasFailed, calls }) => (hasFailed ? [] : calls))];
  }

  get #step(): Step | undefined {
    return stepAt(this.#lesson, this.#path.mark.step);
  }

  /** The step on screen. */
  get #shown(): number {
    return this.#held?.step ?? this.#index;
  }

  get isDisturbed(): boolean {
    return this.#health.mark.isDisturbed;
  }

  get hasImprovised(): boolean {
    return this.#conduct.hasImprovised;
  }

  get isOffText(): boolean {
    return this.#conduct.isOffText;
  }

  /** The object that the learner last changed with a command of their own, for which the UI shows a diagnosis. */
  get changed(): Effect | undefined {
    return this.#typed.changedIn(this.#index);
  }

  /**
   * Whether the open step's command at `position` makes a change that is still missing, because the learner has run neither that command
   * nor an equivalent.
   */
  isChangeMissing(position: number): boolean {
    const at = this.#index;
    if (!stepAt(this.#lesson, at) || this.#typed.hasOwnSolutionIn(at)) return false;
    const { given } = planOf(this.#lesson, at, this.textOf, true);
    return changesAt(position, given, this.#typed.ranIn(at)).length > 0;
  }

  /** Opens a step. `isFresh` means that the learner hasn't changed this cluster yet. */
  begin(index: number, step: Step | undefined, isFresh: boolean): void {
    // If the same step begins again because its button replaced the cluster, keep the advice on lines typed during this step.
    const before = isFresh && index === this.#index ? index : index - 1;
    this.#index = index;
    this.#typed.begin(index);
    this.#path.markDeletable(this.#typed.leftovers);
    if (!step) return this.#forget();
    this.#path.begin(index, step, isFresh);
    this.#health.begin(index, this.#path.departures());
    this.#forget(before);
  }

  #forget(before = this.#index - 1): void {
    this.advice = undefined;
    this.#dismissed = [];
    this.#conduct = NO_CONDUCT;
    this.#rejection = undefined;
    this.#mistakes.forget();
    this.#pending.forget();
    this.#typed.forget(before);
    this.noteActivity();
  }

  mark(): CoachMark {
    const beganOffPath = this.#health.mark.beganOffPath || this.#path.departures().length > 0;
    return { ...this.#health.mark, beganOffPath, path: this.#path.mark };
  }

  log(): CoachLog {
    return { ...this.#typed.log(this.#early.lines), conduct: this.#conduct, held: this.#held };
  }

  /** Goes back to a saved state, in which the step with this `index` was open. */
  restore(mark: CoachMark, index: number, log: CoachLog): void {
    const { path, isDisturbed, beganOffPath, improvised } = mark;
    // Only a page that has just opened the lesson can't have said yet which step it shows.
    if (this.#index < 0 && log.held && log.held.step < index) this.#held = log.held;
    this.#index = index;
    this.#started = undefined;
    this.#path.restore(path);
    this.#health.mark = { isDisturbed, beganOffPath, improvised };
    this.#forget();
    this.#conduct = log.conduct;
    this.#early.forget();
    // An author may have removed a step since.
    const logged = log.lines.filter(({ step }) => stepAt(this.#lesson, step));
    const lines = this.#typed.restore({ ...log, lines: logged }, (line) => earlierPlanOf(this.#lesson, line.step, line));
    for (const [at, { step, early }] of logged.entries())
      if (early) this.#early.restore(lines[at]!, stepAt(this.#lesson, step)!, early.readyMs);
    if (this.#held) this.#showTypedAdvice();
  }

  /** Whether the running command began in an earlier step than the open one. */
  get hasCommandOutlastedStep(): boolean {
    return this.#started !== undefined && this.#started.open < this.#index;
  }

  /** Whether restoring the snapshot that was saved with `mark` is enough to reset its step. */
  trusts(mark: CoachMark): boolean {
    return this.#health.trusts(mark.path.step, mark);
  }

  /** Called while `step` has passed but is still on screen. Until `release`, the coach gives advice only on typed commands. */
  hold(step = this.#index - 1): void {
    const isNew = this.#held?.step !== step;
    this.#held = { step, hasRun: this.#held?.hasRun ?? false };
    if (isNew) this.#clearAdvice();
    this.wake();
  }

  #clearAdvice(): void {
    this.#typed.forget(this.#held?.step);
    this.#showTypedAdvice();
  }

  #showTypedAdvice(): void {
    const advice = this.#lesson.isPage ? undefined : this.#typed.adviceIn(this.#shown);
    if (deepEqual(advice, this.advice)) return;
    this.advice = advice;
    this.#onChange();
  }

  /** Ends `hold`. Returns whether the learner ran a command in the meantime. */
  release(): boolean {
    const held = this.#held;
    this.#held = undefined;
    if (held) this.#clearAdvice();
    this.noteActivity();
    this.wake();
    return held?.hasRun ?? false;
  }

  noteActivity(): void {
    this.#activeMs = this.#realNowMs();
    this.#given = undefined;
  }

  /** Called before the lesson runs one of its own actions, so that a machine it takes down isn't reported as the learner's mistake. */
  notePlay(play: Play): void {
    const machine = 'machine' in play ? this.textOf(play.machine) : undefined;
    const isPower = play.do === 'remove' || ('name' in play && TAKES_DOWN.includes(play.name));
    if (machine !== undefined && isPower) this.#path.accept(machine);
    if (this.#conduct.isPastButton && this.advice?.kind === 'idle') this.#typed.forget();
    this.noteActivity();
  }

  noteProgress(): void {
    this.#path.noteProgress();
    // A check has passed, so drop any advice about an unreachable server, which may be back.
    if (this.advice?.kind === 'failed' && /^(?:unreachable|no-ssh)$/.test(this.advice.reason)) this.#typed.forget();
    this.#mistakes.forget();
    this.noteActivity();
  }

  /** Called when a command starts in one of the learner's terminals. */
  noteStart(): void {
    this.#started = { open: this.#index, shown: this.#shown, rejection: this.#rejection };
    this.#path.markDeletable(this.#typed.leftovers);
    this.#typed.noteStart();
    this.#early.noteStart(stepAt(this.#lesson, this.#shown));
  }

  /** Called when a command ends in a terminal. `isAnswered` says whether the learner has answered the open step's prediction question. */
  noteCommand(command: FinishedCommand, isAnswered: boolean): void {
    const { open, shown, rejection } = this.#started ?? { open: this.#index, shown: this.#shown, rejection: undefined };
    this.#started = undefined;
    this.#held &&= { ...this.#held, hasRun: true };
    if (shown > this.#path.mark.step || !stepAt(this.#lesson, shown)) return;
    const plan = planOf(this.#lesson, shown, (template) => this.textOf(template, shown), isAnswered || shown < this.#index);
    if (this.#isLateSlip(command, shown, plan.given)) return;
    const hasOwnFault = !this.#step?.act && this.#typed.ranIn(shown).size === 0 && this.#path.hasOtherOutages;
    const ran = this.#typed.ranIn(shown);
    const line = this.#typed.noteEnd(command, shown, plan, hasOwnFault);
    this.#early.noteEnd(line, ran);
    // Forget the rejected static pod manifest, because this command may have repaired it.
    if (rejection === this.#rejection && writes(line)) this.#rejection = undefined;
    // If the step passed while the command was running, drop the advice that no longer applies.
    if (open !== this.#index) this.#typed.forget(shown);
    this.#mistakes.expire();
    this.#pending.expire();
    if (shown === this.#index) this.#conduct = conductAfter(this.#conduct, line, !isAnswered && this.#step?.guess !== undefined);
    if (line.unknown.length > 0) this.#health.noteOwnCommand();
    // Update the advice here, because the session stops calling `consult` after the last step.
    if (this.#held && !this.#lesson.isPage) {
      this.advice = this.#typed.adviceIn(this.#shown);
      this.#onChange();
    }
    this.noteActivity();
    this.wake();
  }

  /**
   * Whether a failed line is a mistyped command of the previous step. On a busy computer, the terminal can report a step's lines only after
   * the step has passed and the learner has moved on. The coach has then seen neither that command nor any of this step's.
   */
  #isLateSlip({ line, exitCode }: FinishedCommand, shown: number, given: readonly GivenCall[]): boolean {
    const [call] = callsOf(line);
    if (!call || exitCode === 0 || shown === 0 || this.#typed.ranIn(shown).size + this.#typed.ranIn(shown - 1).size > 0) return false;
    const earlier = planOf(this.#lesson, shown - 1, (template) => this.textOf(template, shown - 1), true).given;
    const closest = closestCall(call, [...given, ...earlier]);
    return closest !== undefined && earlier.includes(closest.expected) && closest.differences.some(isMisspelling);
  }

  /** Hides the current advice until the coach has different advice. */
  dismiss(): void {
    const { advice } = this;
    const isTyped = deepEqual(advice, this.#typed.adviceIn(this.#shown)) && advice?.kind !== 'blocked';
    if (advice?.kind === 'early') this.#early.forget();
    if (isTyped || advice?.kind === 'early') this.#typed.forget();
    else if (advice) this.#dismissed.push(advice);
    this.advice = undefined;
    this.dismissals++;
    this.#onChange();
  }

  /** Brings the record up to date and applies the rules to it. Returns whether anything visible has changed. */
  consult(situation: Situation): boolean {
    const step = this.#step;
    if (!step) return false;
    const before = [this.advice, this.isDisturbed, this.#lastChanged];
    const { now, rate } = this.#lab.time;
    const departures = this.#path.departures();
    this.#health.noteDepartures(this.#path.mark.step, step, departures);
    this.#lastChanged = this.changed;
    if (situation.isActing) this.noteActivity();
    if (!this.#held && !followsText(this.#conduct, step, this.#typed.ranIn(this.#index))) this.#mistakes.search(step, now, rate);
    const realNowMs = this.#realNowMs();
    if (!this.#held) this.#pending.update(realNowMs, realNowMs - this.#activeMs, 1_000 * Number(this.values('seconds')));
    const advice = adviceOn(this.#recordOf(step, situation, departures), this.#dismissed);
    if (!deepEqual(advice, this.advice)) this.advice = advice;
    return !deepEqual(before, [this.advice, this.isDisturbed, this.#lastChanged]);
  }

  #recordOf(step: Step, { checks, answer, isActing, hasActed }: Situation, departures: readonly Departure[]): StepRecord {
    const index = this.#path.mark.step;
    const { now, rate } = this.#lab.time;
    const readGiven = (): readonly GivenCall[] => (this.#given ??= planOf(this.#lesson, index, this.textOf, true).given);
    const readSolutions = (): Call[] => linesOf(step, this.textOf).flatMap((line) => callsOf(line));
    const readCreated = (): StepRecord['created'] => ownObjects(this.values);
    return {
      step,
      index,
      checks,
      answer,
      isActing,
      hasActed,
      ...this.#conduct,
      hasVariants: Boolean(this.#lesson.variant),
      isHeld: this.#held !== undefined,
      typed: this.#typed.recordOf(this.#shown),
      earlyLines: this.#early.update(this.#shown, now),
      isCommandRunning: this.#started !== undefined,
      departures,
      hasOtherOutages: this.#path.hasOtherOutages,
      hasEtcdMajority: this.#path.hasMajority,
      rejection: this.#rejection,
      mistake: this.#mistakes.found,
      pending: this.#pending,
      nowMs: now,
      rate,
      idleMs: this.#realNowMs() - this.#activeMs,
      onCommands: this.#typed.adviceIn(this.#shown),
      shownAdvice: this.advice,
      // These are costly and rarely needed, so they're computed only if a rule reads them.
      get given() {
        return readGiven();
      },
      get solutionCalls() {
        return readSolutions();
      },
      get created() {
        return readCreated();
      },
    };
  }

  close(): void {
    for (const stop of this.#unsubscribe) stop();
  }
}
