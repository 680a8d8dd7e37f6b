/**
 * A lesson's step as the page presents it, on the simulator. Like the page, it leaves the verdicts on the runs, and what remains to do,
 * to the engine. Unlike the page, it also shows captions while the coach objects to something.
 */
import {
  commandsIn,
  commandsOfStep,
  findMark,
  hasFailed,
  isTooEarly,
  marksOf,
  needsRepeat,
  remainingTasks,
  standingOf,
  type Command,
  type CommandRun,
  type Lesson,
  type LessonSession,
  type Step,
} from '#lessons';
import { FakeDevice } from './fake-device.ts';
import { visit, type Visit } from './visit.ts';

const TICK_MS = 200;
/** How long a watch stays open before and after the button. */
const WATCH_MS = 3_000;
/** How long to wait after a command for the `{{ }}` values in its marks. */
const MARK_VALUES_MS = 1_500;
const READY_AFTER_PASS_MS = 5_000;
/** The longest wait for a command, a `ready` condition or the checks. Evicting the pods of an unreachable node takes six minutes. */
export const LIMIT_MS = 8 * 60_000;

/** Something that a step asks the learner to do. */
export type Task = Command | 'button';

export interface Run {
  readonly command: Command;
  readonly line: string;
  readonly output: string;
  readonly durationMs: number;
  /** The words beside which each of the command's captions is shown. There are none for a caption that isn't shown. */
  readonly captions: readonly (readonly string[])[];
}

export interface Typing {
  /** When the learner presses Ctrl+C. */
  readonly patienceMs?: number;
  /** Returns the script that the shell runs for the line. */
  readonly sabotage?: (line: string) => string;
  /** What the learner does while a watch is open. */
  readonly meanwhile?: () => Promise<void>;
  /** What the learner types instead of the command's line. */
  readonly instead?: string;
}

type Device = Parameters<typeof visit>[0];

/** A browser tab with an open lesson. */
export class LessonTab {
  private constructor(
    public visit: Visit,
    readonly device: Device,
    /** The attempt's real timers, which fire only in `fireTimers`. */
    private readonly timers: Set<{ readonly dueMs: number; callback(): void }>,
  ) {}

  static async open({ id }: Lesson, keepsAttempts: boolean): Promise<LessonTab> {
    const timers: LessonTab['timers'] = new Set();
    const device: Device = {
      storage: new FakeDevice(),
      keepsAttempts,
      nowMs: 1_000,
      after(ms, callback) {
        const timer = { dueMs: device.nowMs! + ms, callback };
        timers.add(timer);
        return () => void timers.delete(timer);
      },
    };
    const opened = await visit(device, undefined, false);
    await opened.settle(opened.lab.lessons.open(id));
    return new LessonTab(opened, device, timers);
  }

  get session(): LessonSession {
    return this.visit.course().present!.session;
  }

  /** Lets real time pass, in which the attempt saves itself and the learner is idle. */
  fireTimers(ms: number): void {
    const nowMs = (this.device.nowMs! += ms);
    for (const timer of [...this.timers]) if (timer.dueMs <= nowMs && this.timers.delete(timer)) timer.callback();
  }

  /** With `isAtOnce`, it finds only what has been stored so far. */
  async reload({ isAtOnce = false } = {}): Promise<void> {
    if (!isAtOnce) await this.visit.settle(this.visit.course().save());
    this.visit.lab.close();
    this.visit = (await this.openAgain()).visit;
  }

  /** Opens the lesson in another tab. */
  async openAgain(): Promise<LessonTab> {
    const opened = await visit(this.device, undefined, false);
    await opened.lab.lessons.list();
    await opened.settle(opened.course().resume(this.session.lesson.id));
    return new LessonTab(opened, this.device, this.timers);
  }
}

export function anyAnswerTo(guess: NonNullable<Step['guess']>): string | string[] {
  if (guess.kind === 'order') return [...guess.truth];
  if (guess.kind === 'rows') return guess.rows.map(() => guess.choices[0]!.id);
  return guess.kind === 'one' ? guess.choices[0]!.id : '1';
}

export function tasksOf({ introduction, steps }: Lesson, at: number): Task[] {
  const { text, before, act } = steps[at]!;
  const first = commandsIn([...(at === 0 ? introduction : []), ...text.slice(0, before.act)], false);
  return [...first, ...(act ? ['button' as const] : []), ...commandsIn(text.slice(before.act), false)];
}

export class StepPage {
  readonly step: Step;
  readonly tasks: readonly Task[];

  constructor(
    readonly tab: LessonTab,
    readonly at: number,
    private readonly onRun: (run: Run) => void,
  ) {
    this.step = tab.session.lesson.steps[at]!;
    this.tasks = tasksOf(tab.session.lesson, at);
    tab.visit.course().attempts.current?.setView({ step: at });
    if (this.isPassed) tab.session.coach.hold(at);
    else tab.session.enterStep();
  }

  get isPassed(): boolean {
    return this.tab.session.state.step > this.at;
  }

  /** Whether the button still has to be pressed. */
  get awaitsButton(): boolean {
    return this.step.act !== undefined && !this.isPassed && !this.tab.session.state.hasActed;
  }

  #indexOf(command: Command): number {
    return commandsOfStep(this.tab.session.lesson, this.at).indexOf(command);
  }

  latestRunOf(command: Command): CommandRun | undefined {
    return this.tab.session.runs.find(({ step, index }) => step === this.at && index === this.#indexOf(command));
  }

  #flawOf(command: Command): 'early' | 'failed' | undefined {
    const run = this.latestRunOf(command);
    if (run?.mistiming === 'early') return 'early';
    return hasFailed(command, run?.exitCode) ? 'failed' : undefined;
  }

  /** Whether the page doesn't offer the command again. */
  counts(command: Command): boolean {
    const [run, flaw] = [this.latestRunOf(command), this.#flawOf(command)];
    return run !== undefined && !(flaw && needsRepeat(flaw, run.earlier));
  }

  /** What the page still offers. */
  get tasksLeft(): Task[] {
    const isButtonDone = this.isPassed ? this.tab.session.state.clickedStep === this.at : this.tab.session.state.hasActed;
    return remainingTasks(this.tasks, {
      isDone: (task) => (task === 'button' ? isButtonDone : this.counts(task)),
      needsRepeat: (task) => task !== 'button' && this.latestRunOf(task) !== undefined && !this.counts(task),
      firstOpen: isButtonDone ? this.tasks.indexOf('button') + 1 : 0,
    });
  }

  /** Lets time pass until the condition is true, or for `limitMs`. Returns whether it's true. */
  async wait(limitMs: number, condition = (): boolean => false): Promise<boolean> {
    for (let ms = 0; ms < limitMs && !condition(); ms += TICK_MS) {
      await this.tab.visit.advance(TICK_MS);
      if (this.isPassed) this.tab.session.coach.hold(this.at);
    }
    return condition();
  }

  async pressButton(): Promise<void> {
    if (!this.awaitsButton) return;
    await this.tab.visit.settle(this.tab.session.act({ isClick: true }));
  }

  /** Waits as the Run button does. Returns whether the command may start. */
  async untilReady(command: Command, limitMs: number): Promise<boolean> {
    const { session, visit } = this.tab;
    const endOfWaitMs = visit.lab.time.now + (this.latestRunOf(command) ? 0 : READY_AFTER_PASS_MS);
    const hasWaited = (): boolean => this.isPassed && visit.lab.time.now >= endOfWaitMs;
    return this.wait(limitMs, () => session.textOf(command.text, this.at) !== undefined && (session.isReady(command) || hasWaited()));
  }

  #isEarly(command: Command): boolean {
    return !this.isPassed && isTooEarly(this.tab.session, this.step, command, (earlier) => this.counts(earlier));
  }

  /** Types a command at once. A command with a value that isn't known yet can't be typed. */
  async type(command: Command, { patienceMs = LIMIT_MS, sabotage, meanwhile, instead }: Typing = {}): Promise<void> {
    const { session, visit } = this.tab;
    const line = instead ?? session.textOf(command.text, this.at);
    if (line === undefined) return;
    const attempt = visit.course().attempts.current!;
    const earlier = standingOf(this.latestRunOf(command) !== undefined, this.counts(command));
    const startMs = visit.lab.time.now;
    const aborter = new AbortController();
    let isEarly = this.#isEarly(command);
    let isRunning = true;
    let output = '';
    attempt.noteCommand();
    session.coach.noteStart();
    const running = visit.lab
      .run(sabotage?.(line) ?? line, { signal: aborter.signal, onOutput: ({ text }) => (output += text) })
      .finally(() => (isRunning = false));
    // A command that started too early counts if it's still running when its time has come.
    const hasEnded = (): boolean => {
      if (isRunning && isEarly) isEarly = this.#isEarly(command);
      // Output that waits for a save may wait for a timer too.
      if (isRunning && attempt.status === 'kept' && attempt.isUnsaved) this.tab.fireTimers(TICK_MS);
      return !isRunning;
    };
    if (command.output?.runsUntilStopped) {
      await this.wait(WATCH_MS, hasEnded);
      await meanwhile?.();
      await this.wait(WATCH_MS, hasEnded);
    } else await this.wait(patienceMs, hasEnded);
    aborter.abort();
    await this.wait(LIMIT_MS, () => !isRunning);
    const { exitCode } = await running;
    const durationMs = visit.lab.time.now - startMs;
    const run = { step: this.at, index: this.#indexOf(command), line, output, exitCode, hasLoggedIn: false, earlier, atMs: startMs };
    attempt.noteCommand();
    if (instead === undefined) session.noteRun({ ...run, mistiming: isEarly ? 'early' : undefined });
    session.noteCommand({ line, exitCode, output });
    const hasValues = marksOf(command.output).some(({ text }) => text.some((part) => typeof part !== 'string'));
    if (hasValues && !this.#flawOf(command)) await this.wait(MARK_VALUES_MS);
    this.onRun({ command, line, output, durationMs, captions: this.captionsOf(command) });
  }

  captionsOf(command: Command): string[][] {
    const run = this.latestRunOf(command);
    if (!run || this.#flawOf(command)) return [];
    const lines = run.output.split(/\r?\n/);
    return marksOf(command.output).map((mark) =>
      findMark(mark, lines, (text) => this.tab.session.textOf(text, this.at)).map(({ line, start, end }) => lines[line]!.slice(start, end)),
    );
  }
}
