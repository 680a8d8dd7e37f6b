/**
 * The coach of one session. It speaks when the cluster has left the step's path, when a command fails or has a wrong value, or when nothing happens for a while.
 * Its rules are general, so that a teacher's lesson gets it too.
 */
import type { Lab } from '#lab';
import type { CheckState } from '../check-run.ts';
import { readsGuess, stepAt, type Lesson, type Play, type Step } from '../file/lesson.ts';
import type { SessionOptions } from '../session-state.ts';
import type { Values } from '../values.ts';
import type { Advice, FinishedCommand, Fix } from './advice.ts';
import { failureOf, givenCommands, ONLY_READS } from './failures.ts';
import { hasBackgroundJob, linesOf, normalized, waysOf, type TextOf } from './footprint.ts';
import { TAKES_DOWN } from './machines.ts';
import { Path, type PathMark } from './path.ts';
import { ownObjects, type Finding } from '../findings/finding.ts';
import { isLessonsImage, mismatchOf } from './mismatch.ts';
import { createsAgain } from './objects.ts';

/** Real time without a command, a key, a click or a passed check. */
const IDLE_MS = 30_000;
/** Explaining a check costs more than evaluating it. */
const MISMATCH_EVERY_MS = 1_000;
/** A solution that waits this long is worth fast-forwarding. */
const LONG_WAIT_MS = 20_000;

/** The open step, as far as the coach needs it. */
export interface Situation {
  readonly checks: readonly CheckState[];
  readonly answer?: unknown;
  readonly isActing: boolean;
  readonly hasActed: boolean;
}

/** Everything that a restore takes back. */
export interface CoachMark {
  readonly path: PathMark;
  readonly ran: ReadonlySet<string>;
  readonly isDisturbed: boolean;
  /** The cluster was off its path when the step began, so the step's snapshot is too. */
  readonly beganOffPath: boolean;
  /** The learner has run a command that isn't the lesson's before this step, and until now. */
  readonly improvised: { readonly before: boolean; readonly ever: boolean };
}

export class Coach {
  advice: Advice | undefined;
  /** Whether the learner has run a command in this step that its text doesn't give. */
  hasImprovised = false;
  /** It's set while the learner is still reading the step before, and counts the commands that they run meanwhile. */
  #held: number | undefined;
  readonly #lab: Lab;
  readonly #lesson: Lesson;
  readonly #realNowMs: () => number;
  readonly #onChange: () => void;
  readonly #path: Path;
  readonly #unsubscribe: () => void;
  #known: Omit<CoachMark, 'path'> = { ran: new Set(), isDisturbed: false, beganOffPath: false, improvised: { before: false, ever: false } };
  #failure: Advice | undefined;
  /** These normalized commands have failed, and nothing has happened since that could help them. */
  #failed = new Set<string>();
  #mismatch: { readonly advice: Advice | undefined; readonly atMs: number } | undefined;
  #dismissed: string[] = [];
  #activeMs = 0;
  #resetStep: number | undefined;
  /** The steps whose snapshots turned out to hold an earlier step's mistake. */
  readonly #tainted = new Set<number>();

  /** `wake` makes the session consult the coach soon. Nothing else does while the cluster is paused. */
  constructor(
    { lab, lesson, realNowMs, onChange }: SessionOptions,
    private readonly values: Values,
    private readonly textOf: TextOf,
    private readonly findingOf: (check: string) => Finding | undefined,
    readonly wake: () => void,
  ) {
    [this.#lab, this.#lesson, this.#onChange] = [lab, lesson, onChange];
    this.#realNowMs = realNowMs ?? (() => lab.time.now);
    this.#path = new Path(lab, lesson, values, textOf);
    this.#unsubscribe = lab.on('span', (span) => this.#path.noteSpan(span));
  }

  get #step(): Step | undefined {
    return stepAt(this.#lesson, this.#path.mark.step);
  }

  /** Whether something outside the step has affected its experiment. */
  get isDisturbed(): boolean {
    return this.#known.isDisturbed;
  }

  /** A step opens. `isFresh`: nothing that has happened so far was the learner's doing. */
  begin(index: number, step: Step | undefined, isFresh: boolean): void {
    if (!step) return this.#forget();
    this.#path.begin(index, step, isFresh);
    this.#tainted.delete(index);
    const { ever } = this.#known.improvised;
    this.#known = {
      ran: new Set(),
      isDisturbed: false,
      beganOffPath: this.#path.departures().length > 0,
      improvised: { before: ever, ever },
    };
    this.#forget();
  }

  #forget(): void {
    [this.advice, this.#failure, this.#dismissed] = [undefined, undefined, []];
    [this.#failed, this.#mismatch, this.hasImprovised] = [new Set(), undefined, false];
    this.noteActivity();
  }

  mark(): CoachMark {
    return { ...this.#known, beganOffPath: this.#known.beganOffPath || this.#path.departures().length > 0, path: this.#path.mark };
  }

  restore({ path, ...known }: CoachMark): void {
    this.#path.restore(path);
    this.#known = known;
    this.#forget();
  }

  /**
   * Whether restoring this mark's snapshot is enough to reset its step. It isn't if a background job or an earlier mistake is involved.
   * Not every mistake can be seen, so a second reset in a row distrusts a snapshot that the learner's own commands have shaped.
   */
  trusts({ path, beganOffPath, improvised }: CoachMark): boolean {
    const isRepeated = this.#resetStep === path.step;
    this.#resetStep = path.step;
    return (
      !beganOffPath && !this.#tainted.has(path.step) && !hasBackgroundJob(this.#lesson, path.step) && !(isRepeated && improvised.before)
    );
  }

  hold(): void {
    this.#held ??= 0;
    this.wake();
  }

  /** Returns whether the learner ran a command while the coach was held. */
  release(): boolean {
    const hasRun = (this.#held ?? 0) > 0;
    this.#held = undefined;
    this.noteActivity();
    this.wake();
    return hasRun;
  }

  noteActivity(): void {
    this.#activeMs = this.#realNowMs();
  }

  /** The lesson's own action is about to run. */
  notePlay(play: Play): void {
    const machine = 'machine' in play ? this.textOf(play.machine) : undefined;
    const isPower = play.do === 'remove' || ('name' in play && TAKES_DOWN.includes(play.name));
    if (machine !== undefined && isPower) this.#path.accept(machine);
    this.noteActivity();
  }

  noteProgress(): void {
    this.#path.noteProgress();
    // Another check's progress doesn't repeat a command that matched nothing.
    if (this.#failure?.kind !== 'no-match') this.#failure = undefined;
    [this.#mismatch, this.#failed] = [undefined, new Set()];
    this.noteActivity();
  }

  noteCommand(command: FinishedCommand): void {
    const step = this.#step;
    if (!step) return;
    const [lesson, textOf] = [this.#lesson, this.textOf];
    const { ran, improvised } = this.#known;
    const line = normalized(command.line);
    if (command.exitCode === 0 && !ONLY_READS.test(line)) this.#failed.clear();
    const failure = failureOf(command, {
      lesson,
      step,
      textOf,
      isDone: this.#isDone,
      wouldFail: this.#wouldFail,
      fallback: this.#fallback(step),
    });
    if (failure) this.#failed.add(line);
    this.#mismatch &&= { ...this.#mismatch, atMs: -Infinity };
    this.hasImprovised ||= this.#held === undefined && !givenCommands(step, textOf).map(normalized).includes(line);
    const isOwn = ![step, stepAt(lesson, this.#path.mark.step - 1)].some(
      (each) => each && linesOf(each, textOf).map(normalized).includes(line),
    );
    this.#known = {
      ...this.#known,
      ran: failure ? ran : new Set(ran).add(line),
      improvised: { ...improvised, ever: improvised.ever || isOwn },
    };
    // The terminal shows no error for a selector that matched nothing, so that advice stays until the learner tries again.
    const stays = !failure && this.#failure?.kind === 'no-match' && !line.includes(this.#failure.verb);
    if (this.#held !== undefined) this.#held++;
    else if (!stays) this.#failure = failure;
    this.#dismissed = this.#dismissed.filter((each) => each !== JSON.stringify(failure));
    this.noteActivity();
    this.wake();
  }

  /** Hides the current advice until there is something else to say. */
  dismiss(): void {
    if (this.advice) this.#dismissed.push(JSON.stringify(this.advice));
    this.advice = undefined;
    this.#onChange();
  }

  #isRedundant(line: string): boolean {
    return ownObjects(this.values).some((request) => createsAgain(line, request));
  }

  readonly #isDone = (line: string): boolean => this.#known.ran.has(normalized(line)) || this.#isRedundant(line);

  readonly #wouldFail = (line: string): boolean =>
    this.#failed.has(normalized(line)) ||
    this.#isRedundant(line) ||
    this.#mismatch?.advice !== undefined ||
    this.#path.departures().length > 0;

  /** While the learner follows the text, what looks like a mistake belongs to the lesson. */
  #mismatchIn(step: Step): Advice | undefined {
    const { now, rate } = this.#lab.time;
    const followsText = !this.hasImprovised && (this.#known.ran.size > 0 || step.act !== undefined);
    if (followsText) return undefined;
    if (this.#mismatch && now - this.#mismatch.atMs < MISMATCH_EVERY_MS * Math.max(1, rate)) return this.#mismatch.advice;
    const created = ownObjects(this.values);
    const [advice] = step.checks.flatMap(({ id }) => {
      const finding = this.findingOf(id);
      if (finding?.isMistake || step === this.#lesson.yourTurn) for (const each of created) this.#path.allowDeletion(each);
      return finding?.isMistake && !isLessonsImage(finding, linesOf(step, this.textOf))
        ? mismatchOf(id, finding, created, this.#path.mark.step)
        : [];
    });
    // What failed because of the mistake can work now.
    if (this.#mismatch?.advice && !advice) [this.#failure, this.#failed] = [undefined, new Set()];
    this.#mismatch = { advice, atMs: now };
    return advice;
  }

  #fallback(step: Step): Fix {
    return step.hints.length > 0 ? { do: 'hint' } : { do: 'reset', step: this.#path.mark.step };
  }

  #nextThing(step: Step, { answer, hasActed, checks }: Situation): Fix | undefined {
    if (this.#lab.time.rate === 0) return { do: 'resume' };
    if (step.guess && answer === undefined) return { do: 'predict' };
    if (checks.length === 0) return undefined;
    const next = givenCommands(step, this.textOf).find((each) => !this.#isDone(each));
    const [wait] = (waysOf(step)[0] ?? []).filter((play) => play.do === 'wait' && play.ms >= LONG_WAIT_MS);
    const isButtonFirst = step.act && !hasActed && !step.text.slice(0, step.before.act).some(({ kind }) => kind === 'commands');
    if (next !== undefined && !isButtonFirst) return this.#wouldFail(next) ? this.#fallback(step) : { do: 'run', line: next };
    if (step.act && !hasActed) return { do: 'act' };
    return wait && checks.some(({ passed }) => passed) && this.#lab.time.rate <= 1
      ? { do: 'fast-forward', play: wait }
      : this.#fallback(step);
  }

  #idle(step: Step, situation: Situation): Advice | undefined {
    if (situation.isActing) this.noteActivity();
    const isIdle = this.#realNowMs() - this.#activeMs >= IDLE_MS;
    const said = this.advice?.kind === 'idle' ? this.advice.fix : undefined;
    if (situation.isActing || (!isIdle && !said)) return undefined;
    const fix = this.#nextThing(step, situation);
    // Reaching for the card is activity too, and must not make it disappear.
    if (!fix || (!isIdle && JSON.stringify(said) !== JSON.stringify(fix))) return undefined;
    return { kind: 'idle', check: situation.checks.find(({ passed }) => !passed)?.id ?? '', fix };
  }

  /** Looks at the cluster again. Returns whether that has changed what the coach says. */
  consult(situation: Situation): boolean {
    const step = this.#step;
    if (!step) return false;
    const was = JSON.stringify([this.advice, this.isDisturbed]);
    const departures = this.#path.departures();
    const { step: at } = this.#path.mark;
    if (departures.some(({ fix }) => fix.do === 'reset' && fix.step < at)) this.#tainted.add(at);
    if (step.guess && step.checks.length > 0 && departures.some(({ kind }) => kind !== 'misnamed'))
      this.#known = { ...this.#known, isDisturbed: true };
    // Another answer repairs a check that a wrong answer has spoiled.
    const spoiled = step.checks
      .filter(({ never }, at) => situation.checks[at]?.isSpoiled && !readsGuess(never))
      .map(({ id }): Advice => ({ kind: 'spoiled', check: id, fix: { do: 'reset', step: at } }));
    const all =
      this.#held !== undefined ? [] : [...departures, ...spoiled, this.#mismatchIn(step), this.#failure, this.#idle(step, situation)];
    const advice = all.find((each) => each && !this.#dismissed.includes(JSON.stringify(each)));
    if (JSON.stringify(advice) !== JSON.stringify(this.advice)) this.advice = advice;
    return was !== JSON.stringify([this.advice, this.isDisturbed]);
  }

  close(): void {
    this.#unsubscribe();
  }
}
