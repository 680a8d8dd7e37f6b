/**
 * The coach gives advice when the cluster departs from what the step expects (path.ts), when a typed line fails or differs from the step's
 * command (typed-lines.ts), or when the learner is idle. Its rules are general, so they also work for a teacher's lesson.
 *
 * Terms used in this folder: a "call" is one simple command in a line, a "given" call appears in the step's text, a "secret" call belongs
 * to a solution that the step doesn't show, and a "near miss" is a mistyped attempt at a call (its advice has the kind `slip`).
 */
import type { Lab } from '#lab';
import type { CheckState } from '../check-run.ts';
import { commandsIn } from '../file/commands.ts';
import { readsGuess, stepAt, type Command, type Lesson, type Play, type Step, type Template } from '../file/lesson.ts';
import type { SessionOptions } from '../session-state.ts';
import type { Values } from '../values.ts';
import type { Advice, Effect, FinishedCommand, Fix } from './advice.ts';
import { isAttempt, onlyReads } from '../command-lines/calls.ts';
import { differencesOf, isSameCommand } from '../command-lines/compare.ts';
import { requestOf } from '../requests.ts';
import { EarlyLines } from './early-lines.ts';
import { hasBackgroundJob, linesOf, solutionPlaysOf } from './footprint.ts';
import { TAKES_DOWN } from './machines.ts';
import { rejectionOf, type Rejection } from './manifests.ts';
import { Path, type PathMark } from './path.ts';
import { ownObjects, type Finding } from '../findings/finding.ts';
import { isLessonsImage, mismatchOf } from './mismatch.ts';
import { isInTheWay } from './fixes.ts';
import { planOf } from './plan.ts';
import { TypedLines } from './typed-lines.ts';
import { hasRun } from './verdict.ts';

/** The learner counts as idle after this much real time without a command, keystroke, click or passed check. */
const IDLE_MS = 30_000;
/** The minimum interval between diagnoses of a failing check. A diagnosis costs more than evaluating the check. */
const MISMATCH_EVERY_MS = 1_000;
/** The shortest wait in a step's solution for which the coach offers to fast-forward. */
const LONG_WAIT_MS = 20_000;

/** The part of the open step's state that the coach reads. */
export interface Situation {
  readonly checks: readonly CheckState[];
  readonly answer?: unknown;
  readonly isActing: boolean;
  readonly hasActed: boolean;
}

/** The coach's state, which is saved and restored with a snapshot. */
export interface CoachMark {
  readonly path: PathMark;
  readonly ran: ReadonlySet<string>;
  /** The namespace of the learner's kubectl context. It's missing in state saved by earlier releases. */
  readonly namespace?: string;
  readonly isDisturbed: boolean;
  /**
   * Whether the cluster already differed from what the lesson expects when the step began. If so, the step's snapshot has the same problem.
   */
  readonly beganOffPath: boolean;
  /** Whether the learner has run a command that isn't in the lesson. `before` counts only earlier steps, and `ever` this one too. */
  readonly improvised: { readonly before: boolean; readonly ever: boolean };
}

export class Coach {
  advice: Advice | undefined;
  /** Whether the learner has run a command in this step that isn't in the step's text. */
  hasImprovised = false;
  /** Whether the learner's last attempt differed from the step's commands. Running one of the step's commands clears it. */
  isOffText = false;
  /** The step that has passed but is still on screen, and whether the learner has run a command since. Otherwise undefined. */
  #held: { readonly step: number; readonly hasRun: boolean } | undefined;
  /** The index of the open step, or the number of steps once all have passed. */
  #index = -1;
  /**
   * The state when the running command started: the open step, the step on screen, and any static pod manifest that the kubelet rejected.
   */
  #started: { readonly open: number; readonly shown: number; readonly rejection: Rejection | undefined } | undefined;
  readonly #typed = new TypedLines();
  readonly #early: EarlyLines;
  /** The value of the `changed` getter when the advice was last recomputed, to detect when the UI needs an update. */
  #lastChanged: Effect | undefined;
  readonly #lab: Lab;
  readonly #lesson: Lesson;
  readonly #realNowMs: () => number;
  readonly #onChange: () => void;
  readonly #path: Path;
  readonly #unsubscribe: () => void;
  #known: Omit<CoachMark, 'path' | 'ran'> = { isDisturbed: false, beganOffPath: false, improvised: { before: false, ever: false } };
  #mismatch: { readonly advice: Advice | undefined; readonly atMs: number } | undefined;
  #rejection: Rejection | undefined;
  #dismissed: string[] = [];
  #activeMs = 0;
  /** Caches the step's next command until there is new activity. */
  #next: { readonly line: string | undefined } | undefined;
  /** Whether the learner has run a command that comes after the step's action button in the text. */
  #isPastButton = false;
  #resetStep: number | undefined;
  /** The steps whose snapshots turned out to hold an earlier step's mistake. */
  readonly #tainted = new Set<number>();

  /**
   * Creates the coach. `wake` asks the session to recompute the advice soon, which nothing else would trigger while the cluster is paused.
   */
  constructor(
    { lab, lesson, realNowMs, onChange }: SessionOptions,
    private readonly values: Values,
    private readonly textOf: (template: Template, step?: number) => string | undefined,
    private readonly findingOf: (check: string) => Finding | undefined,
    isReady: (command: Command) => boolean,
    readonly wake: () => void,
  ) {
    [this.#lab, this.#lesson, this.#onChange] = [lab, lesson, onChange];
    this.#realNowMs = realNowMs ?? (() => lab.time.now);
    this.#path = new Path(lab, lesson, values, textOf);
    this.#early = new EarlyLines(isReady);
    const stopLogs = lab.on('log', (log) => void (this.#rejection = rejectionOf(log) ?? this.#rejection));
    const stopSpans = lab.on('span', (span) => {
      const request = requestOf(span, 0);
      this.#path.noteSpan(span);
      if (request) this.#typed.noteRequest(request);
    });
    this.#unsubscribe = () => [stopLogs, stopSpans].forEach((stop) => stop());
  }

  get #step(): Step | undefined {
    return stepAt(this.#lesson, this.#path.mark.step);
  }

  /** The step on screen. */
  get #shown(): number {
    return this.#held?.step ?? this.#index;
  }

  /** Whether an unplanned outage or deletion during this step may have changed the outcome that the learner was asked to predict. */
  get isDisturbed(): boolean {
    return this.#known.isDisturbed;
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
    return given.some((call) => call.id.startsWith(`#${position}.`) && !onlyReads(call) && !hasRun(call, this.#typed.ranIn(at)));
  }

  /** Opens a step. `isFresh` means that the learner hasn't changed this cluster yet. */
  begin(index: number, step: Step | undefined, isFresh: boolean): void {
    // If the same step begins again because its button replaced the cluster, keep the advice on lines typed during this step.
    const before = isFresh && index === this.#index ? index : index - 1;
    this.#index = index;
    this.#typed.ranIn(index).clear();
    this.#path.markDeletable(this.#typed.leftovers);
    if (!step) return this.#forget();
    this.#path.begin(index, step, isFresh);
    this.#tainted.delete(index);
    const { ever } = this.#known.improvised;
    this.#known = {
      isDisturbed: false,
      beganOffPath: this.#path.departures().length > 0,
      improvised: { before: ever, ever },
    };
    this.#forget(before);
  }

  #forget(before = this.#index - 1): void {
    [this.advice, this.#dismissed, this.#mismatch, this.hasImprovised] = [undefined, [], undefined, false];
    [this.#isPastButton, this.isOffText, this.#rejection] = [false, false, undefined];
    this.#typed.forget(before);
    this.noteActivity();
  }

  mark(): CoachMark {
    const beganOffPath = this.#known.beganOffPath || this.#path.departures().length > 0;
    const path = this.#path.mark;
    return { ...this.#known, beganOffPath, path, ran: new Set(this.#typed.ranIn(path.step)), namespace: this.#typed.namespace };
  }

  restore({ path, ran, namespace = 'default', ...known }: CoachMark): void {
    [this.#index, this.#started] = [path.step, undefined];
    this.#typed.restore(path.step, ran, namespace);
    this.#early.forget();
    this.#path.restore(path);
    this.#known = known;
    this.#forget();
  }

  /**
   * Whether the step can be reset just by restoring the snapshot that was saved with this coach state. It can't if the snapshot contains an
   * earlier mistake, or if the lesson has a background job.
   *
   * Mistakes can go undetected, so a second reset in a row also rejects any snapshot taken after the learner ran commands of their own.
   */
  trusts({ path, beganOffPath, improvised }: CoachMark): boolean {
    const isRepeated = this.#resetStep === path.step;
    this.#resetStep = path.step;
    return (
      !beganOffPath && !this.#tainted.has(path.step) && !hasBackgroundJob(this.#lesson, path.step) && !(isRepeated && improvised.before)
    );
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
    const advice = this.#lesson.isPage ? undefined : this.#typed.adviceIn(this.#shown);
    if (advice === this.advice) return;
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
    [this.#activeMs, this.#next] = [this.#realNowMs(), undefined];
  }

  /** Called before the lesson runs one of its own actions, so that a machine it takes down isn't reported as the learner's mistake. */
  notePlay(play: Play): void {
    const machine = 'machine' in play ? this.textOf(play.machine) : undefined;
    const isPower = play.do === 'remove' || ('name' in play && TAKES_DOWN.includes(play.name));
    if (machine !== undefined && isPower) this.#path.accept(machine);
    if (this.#isPastButton && this.advice?.kind === 'idle') this.#typed.forget();
    this.noteActivity();
  }

  noteProgress(): void {
    this.#path.noteProgress();
    // A check has passed, so drop any advice about an unreachable server, which may be back.
    if (this.advice?.kind === 'failed' && /^(?:unreachable|no-ssh)$/.test(this.advice.reason)) this.#typed.forget();
    this.#mismatch = undefined;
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
    const hasOwnFault = !this.#step?.act && this.#typed.ranIn(shown).size === 0 && this.#path.hasOtherOutages;
    const ran = new Set(this.#typed.ranIn(shown));
    const line = this.#typed.noteEnd(command, shown, plan, hasOwnFault);
    const { calls, matched, unknown } = line;
    this.#early.noteEnd(line, ran);
    // Forget the rejected static pod manifest, because this command may have repaired it.
    if (rejection === this.#rejection && !calls.every(onlyReads)) this.#rejection = undefined;
    // If the step passed while the command was running, drop the advice that no longer applies.
    if (open !== this.#index) this.#typed.forget(shown);
    this.#mismatch &&= { ...this.#mismatch, atMs: -Infinity };
    // Find the calls that differ from the step's. Even one that matched may have an extra flag, and so a different result.
    const altered = calls.filter((call) => !onlyReads(call) && matched.every((each) => differencesOf(call, each).length > 0));
    if (shown === this.#index && matched.length > 0)
      this.isOffText = altered.length > 0 && !isSameCommand(command.line, matched.at(-1)!.line, command.login);
    else if (shown === this.#index) this.isOffText ||= calls.some(isAttempt);
    this.hasImprovised ||= shown === this.#index && (matched.length < calls.length || altered.length > 0);
    const isPastButton = matched.some(
      (call) => call.followsButton && (command.exitCode !== 0 || (call.verb !== 'get' && !/^(?:source|export|cat)$/.test(call.program))),
    );
    this.#isPastButton ||= shown === this.#index && (isAnswered || !this.#step?.guess) && isPastButton;
    if (unknown.length > 0) this.#known = { ...this.#known, improvised: { ...this.#known.improvised, ever: true } };
    // Update the advice here, because the session stops calling `consult` after the last step.
    if (this.#held && !this.#lesson.isPage) {
      this.advice = this.#typed.adviceIn(this.#shown);
      this.#onChange();
    }
    this.noteActivity();
    this.wake();
  }

  /** Hides the current advice until the coach has different advice. */
  dismiss(): void {
    const isTyped = JSON.stringify(this.advice) === JSON.stringify(this.#typed.adviceIn(this.#shown)) && this.advice?.kind !== 'blocked';
    if (this.advice?.kind === 'early') this.#early.forget();
    if (isTyped || this.advice?.kind === 'early') this.#typed.forget();
    else if (this.advice) this.#dismissed.push(JSON.stringify(this.advice));
    this.advice = undefined;
    this.#onChange();
  }

  /**
   * Returns advice on a mistake that a failing check has found. There is none while the learner follows the text, because an apparent
   * mistake is then part of the lesson.
   */
  #mismatchIn(step: Step): Advice | undefined {
    const { now, rate } = this.#lab.time;
    const followsText = !this.hasImprovised && (this.#typed.ranIn(this.#index).size > 0 || step.act !== undefined);
    if (followsText) return undefined;
    if (this.#mismatch && now - this.#mismatch.atMs < MISMATCH_EVERY_MS * Math.max(1, rate)) return this.#mismatch.advice;
    const created = ownObjects(this.values);
    const [advice] = step.checks.flatMap(({ id }) => {
      const finding = this.findingOf(id);
      return finding?.isMistake && !isLessonsImage(finding, linesOf(step, this.textOf))
        ? mismatchOf(id, finding, created, this.#path.mark.step)
        : [];
    });
    this.#mismatch = { advice, atMs: now };
    return advice;
  }

  /** Returns the step's next command to suggest, or undefined if the learner's own changes may keep it from working. */
  #nextLine(): string | undefined {
    const [typed, at] = [this.#typed, this.#path.mark.step];
    if (typed.hasOwnSolutionIn(at) || this.#mismatch?.advice || this.#path.departures().length > 0) return undefined;
    if (this.#next) return this.#next.line;
    const { given } = planOf(this.#lesson, at, this.textOf, true);
    const last = given.findLastIndex((call) => hasRun(call, typed.ranIn(at)));
    const next = given.find((call, index) => !hasRun(call, typed.ranIn(at)) && (!onlyReads(call) || (index > last && !call.isPiped)));
    const isBlocked = next && typed.leftovers.some((each) => isInTheWay(each, next, typed.namespace));
    this.#next = { line: isBlocked ? undefined : next?.line };
    return this.#next.line;
  }

  #nextAction(step: Step, { answer, hasActed, checks }: Situation): Fix | undefined {
    if (this.#lab.time.rate === 0) return { do: 'resume' };
    if (step.guess && answer === undefined) return { do: 'predict' };
    if (checks.length === 0) return undefined;
    const next = this.#nextLine();
    const [wait] = (solutionPlaysOf(step)[0] ?? []).filter((play) => play.do === 'wait' && play.ms >= LONG_WAIT_MS);
    const isButtonFirst = step.act && !hasActed && !step.text.slice(0, step.before.act).some(({ kind }) => kind === 'commands');
    if (next !== undefined && !isButtonFirst) return { do: 'run', line: next };
    // Suggest the button, unless the learner is working on a file or their own solution, which the button may be meant to test.
    if (step.act && !hasActed) return step.scene?.file || this.#typed.hasOwnSolutionIn(this.#index) ? undefined : { do: 'act' };
    return wait && checks.some(({ passed }) => passed) && this.#lab.time.rate <= 1 ? { do: 'fast-forward', play: wait } : undefined;
  }

  /** Returns advice if the learner has skipped the step's button, unless they may have done its work by hand. */
  #skippedButton({ hasActed, isActing, checks }: Situation): Advice | undefined {
    if (!this.#isPastButton || hasActed || isActing || checks.some(({ passed }) => passed)) return undefined;
    if (this.#path.hasOtherOutages || this.#typed.hasOwnSolutionIn(this.#index)) return undefined;
    // If the button prepares the cluster and the learner has already created objects, it's too late for the button, so advise a reset. A
    // button that only waits or ends a fault prepares nothing.
    const prepares = this.#step?.act?.plays.some((play) => play.do !== 'wait' && play.do !== 'end');
    const isTooLate = prepares && ownObjects(this.values).length > 0;
    return { kind: 'idle', followsCommand: true, fix: isTooLate ? { do: 'reset', step: this.#index } : { do: 'act' } };
  }

  /** Returns advice if the learner clicked a button that waits for a change before running the command that makes that change. */
  #earlyButton({ act, text, before }: Step, { hasActed, isActing, checks }: Situation): Advice | undefined {
    const onlyWaits = act?.plays.every((play) => play.do === 'wait') && commandsIn(text.slice(0, before.act)).length > 0;
    const hasBegun = this.hasImprovised || this.#started || this.#typed.ranIn(this.#index).size > 0 || checks.some(({ passed }) => passed);
    const line = onlyWaits && (hasActed || isActing) && !hasBegun && this.isChangeMissing(0) && this.#nextLine();
    return line ? { kind: 'idle', fix: { do: 'run', line } } : undefined;
  }

  #tooEarly(step: Step, { checks, hasActed, isActing }: Situation): Advice | undefined {
    const isWaiting = !this.#held && !this.#started && !isActing && (hasActed || !step.act) && checks.some(({ passed }) => !passed);
    return this.#early.adviceIn(this.#shown, this.#lab.time.now, () => isWaiting && !this.isOffText && this.#nextLine() === undefined);
  }

  #idle(step: Step, situation: Situation): Advice | undefined {
    if (situation.isActing) this.noteActivity();
    const isIdle = this.#realNowMs() - this.#activeMs >= IDLE_MS;
    const said = this.advice?.kind === 'idle' ? this.advice.fix : undefined;
    if (situation.isActing || (!isIdle && !said)) return undefined;
    const fix = this.#nextAction(step, situation);
    // Keep an idle hint that is already shown, or it would disappear as the learner tries to click it.
    if (!fix || (!isIdle && JSON.stringify(said) !== JSON.stringify(fix))) return undefined;
    return { kind: 'idle', fix };
  }

  /** Recomputes the advice, and returns whether anything visible has changed. */
  consult(situation: Situation): boolean {
    const step = this.#step;
    if (!step) return false;
    const was = JSON.stringify([this.advice, this.isDisturbed, this.#lastChanged]);
    this.#lastChanged = this.changed;
    const departures = this.#path.departures();
    const { step: at } = this.#path.mark;
    if (departures.some(({ fix }) => fix.do === 'reset' && fix.step < at)) this.#tainted.add(at);
    if (step.guess && step.checks.length > 0 && departures.some(({ kind }) => kind !== 'misnamed'))
      this.#known = { ...this.#known, isDisturbed: true };
    // Advise a reset for each check whose `never` condition was met. Skip conditions on the learner's answer, which answering again can
    // fix.
    const spoiled = step.checks
      .filter(({ never }, at) => situation.checks[at]?.isSpoiled && !readsGuess(never))
      .map(({ id, never }): Advice => ({
        kind: 'spoiled',
        check: id,
        ...(never?.text.includes('etcd.running') && !this.#path.hasMajority && { hasNoQuorum: true }),
        fix: { do: 'reset', step: at },
      }));
    const typed = this.#typed.adviceIn(this.#shown);
    // Misnamed objects get a lower priority, because advice on the command that created them is more useful.
    const [misnamed, serious] = [true, false].map((is) => departures.filter(({ kind }) => (kind === 'misnamed') === is));
    // Don't report a rejected manifest in a lesson with variants, where it may be the fault that the learner has to find.
    const isRejected = this.hasImprovised && !this.#lesson.variant && this.#lab.time.now < (this.#rejection?.untilMs ?? 0);
    const rejected = isRejected ? this.#rejection?.advice : undefined;
    const button = !typed || typed.kind === 'failed' ? (this.#skippedButton(situation) ?? this.#earlyButton(step, situation)) : undefined;
    const deletion = typed?.kind === 'slip' && typed.effect?.did === 'deleted' && typed.fix.do === 'reset' ? typed : undefined;
    const early = !typed || (typed.kind === 'failed' && !this.isOffText) ? this.#tooEarly(step, situation) : undefined;
    const all = this.#held
      ? [early ?? typed]
      : [
          deletion,
          ...serious!,
          ...spoiled,
          button,
          early ?? typed,
          rejected,
          ...misnamed!,
          this.#mismatchIn(step),
          this.#idle(step, situation),
        ];
    const advice = all.find((each) => each && !this.#dismissed.includes(JSON.stringify(each)));
    if (JSON.stringify(advice) !== JSON.stringify(this.advice)) this.advice = advice;
    return was !== JSON.stringify([this.advice, this.isDisturbed, this.#lastChanged]);
  }

  close(): void {
    this.#unsubscribe();
  }
}
