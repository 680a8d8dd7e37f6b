/**
 * Runs one lesson on its cluster. It plays the setup or resumes an attempt, opens each step, and evaluates the checks on cluster events.
 * When a snapshot is restored, it restores its own state too. It renders nothing: the UI reads `state` after each `onChange`.
 */
import type { DrillAction, DrillTrial } from '#lab';
import type { ClusterSpec } from '#spec';
import { errorMessage, ignoreFailure } from '#stdlib';
import { migrateAttemptState } from './attempts/attempt-migrations.ts';
import { Coach } from './coach/coach.ts';
import { runsIn, withRun, type CommandLog, type CommandRun, type LoggedRun } from './command-log.ts';
import { type Check, type Command, type Lesson, type Play, type Step, type Template } from './file/lesson.ts';
import { Observer } from './observer.ts';
import type { Answer } from './outcomes.ts';
import { lacksValues, passedStepOf, skipped } from './passed-step.ts';
import { atPreparingRate } from './play.ts';
import { Player } from './player.ts';
import { SessionLife } from './session-life.ts';
import { markFrom, SessionSnapshots, storedFrom, type LessonSnapshot, type SessionMark, type StoredMark } from './session-snapshots.ts';
import type { Beginning, PassedStep, SessionOptions, SessionState, YourTurnResult } from './session-state.ts';
import { isReadyIn, sessionValue, textIn } from './session-values.ts';
import { followVisitors } from './session-visitors.ts';
import { followKinds, setUpLesson, untilListed } from './set-up.ts';
import { StepRun } from './step-run.ts';
import type { Values } from './values.ts';
import { PASSED_AGAIN_WITHIN_MS, RESUMED_WITHIN_MS, SOLVED_WITHIN_MS, VALUES_WITHIN_S, Waits } from './waits.ts';
import { isInterim } from './findings/finding.ts';
import { explanationOf, type Explanation } from './findings/explanation.ts';
import type { FinishedCommand } from './coach/advice.ts';
import { hasBackgroundJob } from './coach/footprint.ts';
import { callsOf, isAttempt, lineOnlyReads } from './command-lines/calls.ts';

/**
 * The counters relate as follows:
 *
 * - `#passed.length` is the index of the open step, and equals `lesson.steps.length` during and after "Your turn". `#pass` adds one, and
 *   only `#goBack` can lower it. `#reached` is one more once "Your turn" has passed.
 * - `#run` belongs to that step. It's replaced whenever a step opens or is restored, so comparing it detects both.
 * - `#restores` only grows, by one for each `#goBack`. A restore can return to the same index, so work that awaits something must compare
 *   `#restores` too before it applies its result.
 * - `#from.step` is where the session was asked to start or reopen. While the session prepares, it replays solutions until `#passed` is
 *   that long. The entries then hold the solutions' answers, so whatever is stored goes through `#passedByLearner`.
 * - `#skippedAt` is -1 or an index of at most `#passed.length`, and counts only when that step passes. `#goBack` resets it.
 * - While `#reopenings` is above 0, `state.phase` is `preparing`, whatever the state machine says. Calls of `reopen` can overlap.
 */
export class LessonSession {
  readonly lesson: Lesson;
  /** The hints that the learner has opened, as `step/hint`. */
  readonly hintsOpened = new Set<string>();
  /**
   * The steps in which a check has rejected an answer. They stay listed after a step reset, so the next answer doesn't count as the first.
   */
  readonly refused = new Set<number>();
  readonly coach: Coach;
  readonly life: SessionLife;
  /** Settles when the open step's visitors have been sent, and rejects if they can't be. The lesson doesn't wait for it. */
  visitorsSent: Promise<void> = Promise.resolve();
  readonly #player: Player;
  readonly #options: SessionOptions;
  readonly #observer: Observer;
  readonly #waits: Waits;
  readonly #snapshots: SessionSnapshots;
  readonly #unsubscribe: () => void;
  #from: Beginning = { step: 0, passed: [] };
  /** The error that ended `begin`, if any. */
  #problem = '';
  #settingUp: Promise<void> | undefined;
  #passed: readonly PassedStep[] = [];
  #run: StepRun;
  #yourTurnResult: YourTurnResult | undefined;
  /** Counts restores, so that asynchronous work can stop if one has happened since it began. */
  #restores = 0;
  /** How many calls of `reopen` are waiting for their cluster. */
  #reopenings = 0;
  /** The index of the step that the learner asked the lab to solve. */
  #skippedAt = -1;
  #isScheduled = false;
  #runs: readonly LoggedRun[] = [];
  #clickedStep: number | undefined;
  /** The state that was saved with the snapshot from the start of the open step. */
  #startMark: SessionMark | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.lesson = options.lesson;
    this.#observer = new Observer(options.lab, () => this.#scheduleEvaluation());
    this.#run = new StepRun(undefined, options.lab);
    this.#waits = new Waits(options.lab.time);
    this.#snapshots = new SessionSnapshots(options.lab, {
      mark: () => this.#mark(),
      goBack: (mark, info) => void this.#goBack(mark, info.wallMs),
      onTaken: () => options.onChange(),
    });
    this.coach = new Coach(options, this.values, this.textOf, this.findingOf, this.isReady, () => this.#scheduleEvaluation());
    this.#player = new Player({
      lab: options.lab,
      values: this.values,
      waits: this.#waits,
      position: () => ({ restores: this.#restores, step: this.#passed.length }),
      onOverrun: () => this.#retakeSnapshot(),
      untilReady: () => this.#untilRestored(),
      onPlay: (play) => this.coach.notePlay(play),
      act: () => this.act(),
      guess: (answer) => this.guess(answer),
      rebuild: (spec) => this.#rebuild(spec),
      drill: (actions) => this.#runDrill(actions),
      onChange: () => options.onChange(),
    });
    this.life = new SessionLife(options.lesson.id, options.lab.time);
    this.#unsubscribe = options.lab.on('change', ({ machine }) => {
      if (this.#run.isAttempted || (machine && hasBackgroundJob(this.lesson, this.#passed.length))) return;
      // A change to the cluster counts as an attempt at the step. The exception is while a snapshot is being taken, because that emits
      // delayed `change` events from before the step.
      if (this.life.isStepOpen && !this.life.isRestoring && !this.#snapshots.isTaking) this.#run.isAttempted = true;
    });
  }

  /** Returns the value of a variable in the lesson's expressions. */
  readonly values: Values = (name) => sessionValue(name, this.#options, this.#passed, this.#run) ?? this.#observer.value(name);

  /** Fills in a template with current values or, for a `step` that has passed, its values from then. Undefined while a value is missing. */
  readonly textOf = (template: Template, step = this.#passed.length): string | undefined =>
    textIn(this.#passed[step], template, this.values);

  /** Whether a command's `ready` condition is met, or it has none. */
  readonly isReady = (command: Command): boolean => isReadyIn(this.#passed, command, this.values);

  /** Returns why a check of the open step hasn't passed. It's undefined in a lesson with variants, where it could reveal the answer. */
  readonly findingOf = (id: string): ReturnType<StepRun['findingOf']> =>
    this.lesson.variant || !this.life.isStepOpen || this.life.isRestoring ? undefined : this.#run.findingOf(id, this.values);

  /** Explains why a check fails. Pass the `check` from the lesson as translated into `language`. */
  explain(check: Check, language: string): Explanation | undefined {
    const finding = this.findingOf(check.id);
    return finding && { ...explanationOf(finding, check, finding.values, language), isInterim: isInterim(finding, check, finding.values) };
  }

  /** Runs a `drill` action and shows its report. The page sets it, and tells the session about the end with `noteDrill`. */
  showDrill: ((actions: readonly DrillAction[]) => Promise<void>) | undefined;

  /** A report would give away a step's answer, so a step with a guess shows the trials in its own way. */
  async #runDrill(actions: readonly DrillAction[]): Promise<void> {
    if (this.showDrill && !this.#step?.guess) return this.showDrill(actions);
    const run = this.#run;
    const { trials } = await this.#options.lab.drill({
      actions,
      onProgress: (progress) => {
        if (progress.trials.length === run.trialsSoFar.length) return;
        run.trialsSoFar = progress.trials;
        this.#options.onChange();
      },
    });
    if (run === this.#run) this.noteDrill(trials);
  }

  /** Called when a drill of this lesson's cluster has finished. */
  noteDrill(trials: readonly DrillTrial[]): void {
    this.#run.drillTrials = trials;
    this.#run.trialsSoFar = trials;
    this.#scheduleEvaluation();
  }

  /** The latest run of each of the lesson's commands. */
  get runs(): readonly CommandRun[] {
    return this.#runs;
  }

  get log(): CommandLog {
    return { runs: this.#runs, coach: this.coach.log() };
  }

  /** Called when one of the lesson's commands ends, before `noteCommand` is called for its line. */
  noteRun(run: CommandRun): void {
    this.#runs = withRun(this.#runs, run, this.lesson);
  }

  /** Called when a command ends in one of the learner's terminals. */
  noteCommand(command: FinishedCommand): void {
    const { hasCommandOutlastedStep } = this.coach;
    if (callsOf(command.line).some(isAttempt))
      this.#run.noteAttempt(this.life.isStepOpen && !this.life.isRestoring ? this.#observer.seconds : 0);
    this.coach.noteCommand(command, this.#run.answer !== undefined);
    // A step often passes before its last command has ended. The next step's snapshot has that command's changes all the same.
    if (hasCommandOutlastedStep && this.#startMark) this.#startMark.log = this.log;
    if (!lineOnlyReads(command.line)) this.#options.onChangingLine?.();
  }

  get state(): SessionState {
    const snapshot = this.life.now;
    return {
      phase: this.#reopenings > 0 ? 'preparing' : snapshot.value.phase,
      problem: this.#problem,
      step: this.#passed.length,
      passed: this.#passed,
      ...(this.#run.answer !== undefined && { answer: this.#run.answer }),
      isActing: snapshot.hasTag('acting'),
      hasActed: snapshot.hasTag('acted'),
      ...(this.#clickedStep !== undefined && { clickedStep: this.#clickedStep }),
      ...(this.#player.forwardSinceMs !== undefined && { forwardSinceMs: this.#player.forwardSinceMs }),
      checks: this.#run.checks.map((run) => run.state),
      restores: this.#restores,
      yourTurn: this.lesson.yourTurn ? snapshot.value.task : 'none',
      ...(this.#yourTurnResult && { yourTurnResult: this.#yourTurnResult }),
      ...(this.coach.advice && !this.#yourTurnResult && { advice: this.coach.advice }),
      isDisturbed: this.coach.isDisturbed,
    };
  }

  /** The index of the step at which the session starts. */
  get firstStep(): number {
    return this.#from.step;
  }

  /** Returns the snapshots that the session has taken before steps and buttons since the last call. */
  collectSnapshots(): LessonSnapshot[] {
    return this.#snapshots.collect();
  }

  get #step(): Step | undefined {
    return this.life.now.matches({ task: 'open' }) ? this.lesson.yourTurn : this.lesson.steps[this.#passed.length];
  }

  /** How many steps have passed, including "Your turn". */
  get #reached(): number {
    return this.#passed.length + (this.#yourTurnResult ? 1 : 0);
  }

  /**
   * Waits for the cluster, runs the lesson's setup, and opens the starting step. With `stored`, it resumes from that saved state instead.
   */
  async begin(from = this.#from, stored?: StoredMark): Promise<void> {
    this.#addHelp(from);
    this.#from = from;
    try {
      if (stored) return await this.#resume(stored);
      await this.setUp();
      await this.#open();
      if (from.step > 0) await atPreparingRate(this.#options.lab, () => this.#replay(from.step));
      await this.#snapshots.taking;
      this.life.send('PREPARED');
      if (!this.#step) this.life.send('FINISHED');
    } catch (error) {
      if (this.life.isClosed) return;
      this.#problem = errorMessage(error);
      this.life.send('FAILED');
      throw error;
    } finally {
      this.#options.onChange();
    }
  }

  async #resume(mark: StoredMark): Promise<void> {
    const { lab, lesson } = this.#options;
    await lab.ready;
    if (this.life.isClosed) return;
    followKinds(lesson, this.#observer);
    const hasOpenStep = mark.passed.length < lesson.steps.length || mark.yourTurn !== undefined;
    this.#snapshots.skipThrough(mark.passed.length - (hasOpenStep ? 0 : 1));
    const reached = Math.max(this.#from.step, this.#from.passed.length);
    const isBehind = mark.passed.length < reached;
    this.life.send(...(isBehind ? [] : ['PREPARED' as const]), 'STEP_OPENED');
    await this.#goBack(markFrom(mark), lab.time.now);
    if (!isBehind) return;
    await ignoreFailure(
      atPreparingRate(lab, async () => {
        if (mark.run?.isAttempted) await this.#passOnOwnWork(mark.passed.length);
        await this.#replay(reached);
      }),
      "the learner continues at the step whose solution doesn't fit their cluster",
    );
    this.#passed = this.#passedByLearner;
    this.life.send('PREPARED');
    if (!this.#step) this.life.send('FINISHED');
  }

  /** Runs the lesson's setup, only once. It may be called long before `begin`, to prepare a lesson in advance. */
  setUp(): Promise<void> {
    return (this.#settingUp ??= setUpLesson(this.#options.lesson, this.#options.lab, this.#observer, this.#waits, this.#player));
  }

  /**
   * Gives a step that passed after its cluster was last stored the chance to pass again, so that its solution isn't played over the
   * learner's own work. A command that only reads isn't stored before its output, so the solution's reading commands stand in for it.
   */
  async #passOnOwnWork(at: number): Promise<void> {
    const step = this.#options.lesson.steps[at];
    if (!step?.checks.length || this.#passed.length > at) return this.untilStepOpens();
    const lines = (step.solutions[0] ?? []).flatMap((play) => (play.do === 'run' ? (this.textOf(play.line) ?? []) : []));
    const reads = lines.filter(lineOnlyReads);
    const aborter = new AbortController();
    const reading = this.#options.lab.run(reads.join('\n'), { session: 'reading', signal: aborter.signal });
    void ignoreFailure(reading, 'if the step stays open, its whole solution is played');
    await this.#waits.until(() => this.#passed.length > at, PASSED_AGAIN_WITHIN_MS);
    aborter.abort();
    await this.untilStepOpens();
  }

  /** Plays the solutions of the steps before the index `step`. */
  async #replay(step: number): Promise<void> {
    while (this.#passed.length < step && !this.life.isClosed) await this.solve();
    this.#passed = this.#passedByLearner;
  }

  /**
   * The passed steps with the learner's own answers. While earlier steps are replayed, the session has the answers that the solutions gave
   * instead, because later steps may depend on them.
   */
  get #passedByLearner(): readonly PassedStep[] {
    if (!this.life.isBeginning) return this.#passed;
    return this.#passed.map((played, at) => this.#from.passed[at] ?? skipped(played));
  }

  /** Returns the session state to store with a snapshot that was taken at `wallMs`: the one with this ID, or else one from just now. */
  storedMark(wallMs: number, snapshotId = ''): StoredMark {
    return storedFrom(this.#snapshots.markOf(snapshotId) ?? this.#mark(), wallMs, this.#step);
  }

  /** Makes a restore of this snapshot, which is from an earlier visit, also bring back the session's state from then. */
  adoptMark(snapshotId: string, stored: StoredMark): void {
    this.#snapshots.adopt(snapshotId, markFrom(migrateAttemptState(stored)));
  }

  /** Waits for the moment between two steps to pass. It doesn't wait for the lesson's own actions, which can take long. */
  async untilStepOpens(): Promise<void> {
    if (!this.life.isStepOpen && !this.#player.isPlaying) await this.#waits.until(() => this.life.isStepOpen);
  }

  /** Whether it's safe to save. A resumed attempt couldn't finish changes that the lesson's actions have only begun. */
  get isAtRest(): boolean {
    return this.life.isStepOpen && !this.#player.isHalfDone && this.state.yourTurn !== 'preparing';
  }

  /** Whether the session has the snapshot from when a step began. Without one, going back needs a new cluster. */
  async canReopen(step: number): Promise<boolean> {
    return (await this.#snapshots.startOf(step)) !== undefined;
  }

  #addHelp({ hints = [], refused = [] }: Pick<Beginning, 'hints' | 'refused'>): void {
    for (const hint of hints) this.hintsOpened.add(hint);
    for (const step of refused) this.refused.add(step);
  }

  openHint(key: string): void {
    this.hintsOpened.add(key);
    this.#options.onChange();
  }

  /** Opens the current step. `isFresh` means that the learner hasn't changed the cluster yet. */
  async #open(isFresh = this.life.isBeginning): Promise<void> {
    this.life.send('OPEN_STEP');
    this.#run = new StepRun(this.#step, this.#options.lab);
    await this.#observer.begin();
    this.life.send('STEP_OPENED');
    this.#followVisitors();
    this.coach.begin(this.#passed.length, this.#step, isFresh);
    this.#startMark = this.#step && !this.#options.isOneWay ? this.#mark() : undefined;
    if (this.#startMark) this.#snapshots.takeBeforeStep(this.#startMark);
    this.#scheduleEvaluation();
  }

  #followVisitors(): void {
    if (this.life.isClosed) return;
    this.visitorsSent = followVisitors(this.#options.lab, this.lesson, this.#passed.length);
    void ignoreFailure(this.visitorsSent, 'the learner may have deleted the Service or broken the API, and the next step tries again');
  }

  #mark(): SessionMark {
    const run = this.life.isStepOpen ? this.#run.mark() : undefined;
    const yourTurn = this.#yourTurnResult ?? (this.state.yourTurn === 'open' ? 'open' : undefined);
    // A button that is only waiting for the effect of its changes counts as pressed, so that a resumed attempt doesn't ask for them again.
    const hasActed = this.state.hasActed || this.#player.hasMadeChanges(this.#step?.act?.plays);
    return {
      passed: this.#passedByLearner,
      run,
      hasActed,
      hints: [...this.hintsOpened],
      refused: [...this.refused],
      observed: this.#observer.mark(),
      coach: this.coach.mark(),
      log: this.log,
      clickedStep: this.#clickedStep,
      yourTurn,
    };
  }

  /** Restores the snapshot from the start of a step. Resolves to false, and changes nothing, if there is no usable one. */
  async reopen(step: number, isReset = false): Promise<boolean> {
    const { time, snapshots } = this.#options.lab;
    const info = await this.#snapshots.startOf(step);
    if (!info || (isReset && !this.coach.trusts(info.mark.coach))) return false;
    this.#from = { ...this.#from, step };
    this.#reopenings++;
    this.#options.onChange();
    try {
      await snapshots.restore(info.id);
      if (step === 0 && !isReset) for (const each of [this.hintsOpened, this.refused]) each.clear();
      if (time.rate !== 1) await time.setRate(1);
      return true;
    } finally {
      this.#reopenings--;
      this.#options.onChange();
    }
  }

  async #goBack(mark: SessionMark, wallMs: number): Promise<void> {
    const restore = ++this.#restores;
    [this.#passed, this.#skippedAt] = [mark.passed, -1];
    this.#yourTurnResult = mark.yourTurn === 'open' ? undefined : mark.yourTurn;
    this.#addHelp(mark);
    this.life.goBack(mark, this.lesson.steps.length);
    this.#run = new StepRun(mark.yourTurn ? this.lesson.yourTurn : this.#step, this.#options.lab, mark.run);
    [this.#runs, this.#clickedStep, this.#startMark] = [runsIn(this.lesson, mark.log.runs), mark.clickedStep, undefined];
    this.coach.restore(mark.coach, mark.passed.length, mark.log.coach);
    this.#observer.beginRestore(mark.observed, wallMs);
    this.#waits.abandon();
    this.#options.onChange();
    // Wait a microtask first, because `lab.ready` refers to the restored cluster only after this event.
    await ignoreFailure(
      Promise.resolve().then(() => this.#options.lab.ready),
      'lab.ready reports a failed boot',
    );
    if (restore !== this.#restores) return;
    await this.#observer.onAnswering();
    await this.#waits.until(() => this.#observer.isAsRestored, RESUMED_WITHIN_MS);
    if (restore !== this.#restores) return;
    this.#observer.endRestore();
    this.life.send('RESTORED');
    this.#scheduleEvaluation();
    if (mark.run) this.#followVisitors();
    else await this.again();
  }

  /**
   * Waits until any restore has finished, so that the next action isn't mistaken for part of it. In a paused lab, a restore can't finish,
   * so it doesn't wait.
   */
  async #untilRestored(): Promise<void> {
    await this.#waits.until(() => !this.life.isRestoring || this.#options.lab.time.rate === 0);
    await this.#snapshots.taking;
    if (this.life.isClosed) throw new Error('the lesson was closed');
  }

  /** Restarts the open step's checks and history without changing the cluster. */
  async again(): Promise<void> {
    await this.#open();
    this.#options.onChange();
  }

  #scheduleEvaluation(): void {
    // Test the waiting conditions at once, because they're cheap. During a `wait` action, leave that to the scheduled evaluation.
    if (this.#player.forwardSinceMs === undefined) this.#waits.test();
    if (this.#isScheduled || this.life.isClosed) return;
    this.#isScheduled = true;
    this.#options.schedule(() => {
      this.#isScheduled = false;
      this.#evaluate();
    });
  }

  #evaluate(): void {
    if (this.life.isClosed) return;
    this.#waits.test();
    const [step, run] = [this.#step, this.#run];
    if (!step || !this.life.now.matches({ step: 'open', cluster: 'built' })) return;
    const { seconds } = this.#observer;
    const changed = run.evaluate(this.values, seconds, () => this.#scheduleEvaluation());
    if (run.isRefused) this.refused.add(this.#passed.length);
    if (changed.some(({ passed }) => passed)) this.coach.noteProgress();
    for (const { id, passed } of changed) this.#options.onChange(passed ? id : undefined);
    // Don't consult the coach for an ordinary Markdown page, which doesn't say which failures and deletions are intended.
    if (!this.life.isBeginning && !this.lesson.isPage && this.coach.consult(this.state)) this.#options.onChange();
    if (run.passedAt === undefined) return;
    // Wait briefly for the values that the passed step's record needs, because the checks can pass before those values have arrived.
    const hasWaited = seconds - run.passedAt >= VALUES_WITHIN_S * Math.max(1, this.#options.lab.time.rate);
    if (hasWaited || !lacksValues(step, this.textOf)) this.#pass(step);
  }

  #pass(step: Step): void {
    if (step === this.lesson.yourTurn) {
      const hints = [...this.hintsOpened].filter((key) => key.startsWith(`${this.#passed.length}/`)).length;
      this.#yourTurnResult = { hints, seconds: Math.round(this.#observer.seconds) };
      this.life.send('TASK_PASSED');
      this.#waits.test();
      return this.#options.onChange();
    }
    if (this.refused.has(this.#passed.length)) this.#run.tries = Math.max(this.#run.tries, 2);
    const played = passedStepOf(step, this.#run, this.#observer.seconds, this.textOf, this.coach.isDisturbed);
    this.#passed = [...this.#passed, this.#passed.length === this.#skippedAt ? skipped(played) : played];
    if (!this.#step) this.life.send('FINISHED');
    void this.again();
  }

  /** Runs the setup of "Your turn" and opens it. It does nothing until the guided steps have passed, or if the task is open already. */
  async beginYourTurn(): Promise<void> {
    const [{ yourTurn }, restores] = [this.lesson, this.#restores];
    if (!yourTurn || this.state.phase !== 'finished' || this.state.yourTurn !== 'closed') return;
    this.life.send('BEGIN_TASK');
    this.#options.onChange();
    try {
      await this.#waits.until(() => this.life.isStepOpen);
      if (yourTurn.setup.length > 0) await atPreparingRate(this.#options.lab, () => this.play(yourTurn.setup, 'lesson'));
      if (restores !== this.#restores) return;
      this.life.send('TASK_PREPARED');
      await this.#open(true);
    } finally {
      this.life.send('TASK_FAILED');
      this.#options.onChange();
    }
  }

  /** Answers the question of the open step. Rejects for an answer that does not fit it. */
  async guess(answer: Answer): Promise<void> {
    this.#run.guess(answer);
    this.#scheduleEvaluation();
    this.#options.onChange();
  }

  /** Clears the open step's answer. */
  takeBack(): void {
    this.#run.answer = undefined;
    this.#options.onChange();
  }

  /** Advances past a step that has no checks. */
  async next(): Promise<void> {
    const run = this.#run;
    if (run.checks.length > 0) throw new Error('this step ends when its checks have passed');
    if (this.life.isRestoring) await this.#untilRestored();
    if (this.life.isStepOpen && this.#step && run === this.#run) this.#pass(this.#step);
    await this.#waits.until(() => this.life.isStepOpen);
  }

  /** Presses the step's button. `isClick` means that the learner has done so on the page. */
  async act({ isClick = false } = {}): Promise<void> {
    const act = this.#step?.act;
    if (!act) throw new Error('this step has no button');
    if (!this.life.now.can({ type: 'PRESS' })) return;
    const mark = this.#mark();
    const restores = this.#restores;
    // Detect whether the step has passed while the actions ran. The button's state then belongs to the next step, and must be left alone.
    const isSameStep = (): boolean => mark.passed.length === this.#passed.length && restores === this.#restores;
    this.life.send('PRESS');
    if (isClick) this.#clickedStep = mark.passed.length;
    this.#options.onChange();
    try {
      if (!this.life.isBeginning && !this.#options.isOneWay) this.#snapshots.takeBeforeButton(mark);
      await this.play(act.plays, 'lesson');
      if (isSameStep()) this.life.send('ACTION_DONE');
    } catch (error) {
      if (isSameStep()) this.life.send('ACTION_FAILED');
      throw error;
    } finally {
      this.#options.onChange();
    }
  }

  /** Plays a solution of the open step and waits until the step has passed. */
  async solve(solution = 0): Promise<void> {
    const [step, at, restores] = [this.#step, this.#reached, this.#restores];
    if (!step) return;
    await this.play(step.solutions[solution] ?? []);
    if (restores !== this.#restores) return;
    if (step.checks.length === 0) return this.next();
    await this.#waits.until(() => this.#reached > at && this.life.isStepOpen, SOLVED_WITHIN_MS);
    if (this.#reached === at && restores === this.#restores)
      throw new Error(`the solution of "${step.title}" leaves checks open: ${this.#run.openChecks}`);
  }

  /** Runs the open step's solution for the learner, and records the step as skipped. */
  skip(): Promise<void> {
    this.#skippedAt = this.#passed.length;
    return this.solve();
  }

  /** Runs lesson actions in order. Their commands run in the shell session named `session`. */
  play(plays: readonly Play[], session = 'solution'): Promise<void> {
    return this.#player.play(plays, session);
  }

  /** Called when the learner moves on to the open step. If they ran commands since the last step passed, its snapshot is taken again. */
  enterStep(): void {
    if (this.coach.release()) this.#retakeSnapshot();
  }

  #retakeSnapshot(): void {
    this.#run.isAttempted = false;
    if (this.#step && this.life.isStepOpen) this.#snapshots.retakeBeforeStep((this.#startMark = this.#mark()));
  }

  /** Replaces the cluster in the middle of a step. Checks ignore the new cluster's boot. */
  async #rebuild(spec: Partial<ClusterSpec>): Promise<void> {
    const { lab } = this.#options;
    this.life.send('REBUILD');
    try {
      await lab.reset(spec);
      await untilListed(this.#observer, this.#waits);
      await this.#observer.begin();
      this.#run.restartChecks(({ state, check }) => !state.passed || check.stays === true);
      this.coach.begin(this.#passed.length, this.#step, true);
    } finally {
      this.life.send('REBUILT');
      this.#scheduleEvaluation();
    }
  }

  /** Detaches from the cluster without closing it. */
  close(): void {
    this.life.send('CLOSE');
    this.#observer.close();
    this.#unsubscribe();
    this.coach.close();
    this.#snapshots.close();
    this.#waits.close();
  }
}
