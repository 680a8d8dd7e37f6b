/**
 * A lesson's step as the page presents it, on the simulator. Like the page, it leaves the verdicts on the runs, and what remains to do,
 * to the engine. Unlike the page, it also shows captions while the coach objects to something.
 */
import {
  commandsIn,
  findMark,
  hasFailed,
  isTooEarly,
  marksOf,
  needsRepeat,
  remainingTasks,
  standingOf,
  type Command,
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
  /** Whether the page doesn't offer the command again. */
  readonly counts: boolean;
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
}

type Device = Parameters<typeof visit>[0];

/** A browser tab with an open lesson. */
export class LessonTab {
  private constructor(
    public visit: Visit,
    private readonly device: Device,
  ) {}

  static async open({ id }: Lesson, keepsAttempts: boolean): Promise<LessonTab> {
    const device = { storage: new FakeDevice(), keepsAttempts };
    const opened = await visit(device, undefined, false);
    await opened.settle(opened.lab.lessons.open(id));
    return new LessonTab(opened, device);
  }

  get session(): LessonSession {
    return this.visit.course().present!.session;
  }

  async reload(): Promise<void> {
    const { id } = this.session.lesson;
    await this.visit.settle(this.visit.course().save());
    this.visit.lab.close();
    this.visit = await visit(this.device, undefined, false);
    await this.visit.lab.lessons.list();
    await this.visit.settle(this.visit.course().resume(id));
  }
}

export function tasksOf({ introduction, steps }: Lesson, at: number): Task[] {
  const { text, before, act } = steps[at]!;
  const first = commandsIn([...(at === 0 ? introduction : []), ...text.slice(0, before.act)], false);
  return [...first, ...(act ? ['button' as const] : []), ...commandsIn(text.slice(before.act), false)];
}

export class StepPage {
  readonly step: Step;
  readonly tasks: readonly Task[];
  readonly #latest = new Map<Command, Run>();
  #hasPressed = false;

  constructor(
    readonly tab: LessonTab,
    readonly at: number,
    private readonly onRun: (run: Run) => void,
  ) {
    this.step = tab.session.lesson.steps[at]!;
    this.tasks = tasksOf(tab.session.lesson, at);
    tab.visit.course().attempts.current?.setView({ step: at });
    tab.session.enterStep();
  }

  get isPassed(): boolean {
    return this.tab.session.state.step > this.at;
  }

  /** Whether the button still has to be pressed. */
  get awaitsButton(): boolean {
    return this.step.act !== undefined && !this.isPassed && !this.tab.session.state.hasActed;
  }

  latestRunOf(command: Command): Run | undefined {
    return this.#latest.get(command);
  }

  counts(command: Command): boolean {
    return this.#latest.get(command)?.counts === true;
  }

  /** What the page still offers. */
  get tasksLeft(): Task[] {
    const isButtonDone = this.isPassed ? this.#hasPressed : this.tab.session.state.hasActed;
    return remainingTasks(this.tasks, {
      isDone: (task) => (task === 'button' ? isButtonDone : this.counts(task)),
      needsRepeat: (task) => task !== 'button' && this.#latest.has(task) && !this.counts(task),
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
    this.#hasPressed = true;
    await this.tab.visit.settle(this.tab.session.act());
  }

  /** Waits as the Run button does. Returns whether the command may start. */
  async untilReady(command: Command, limitMs: number): Promise<boolean> {
    const { session, visit } = this.tab;
    const endOfWaitMs = visit.lab.time.now + (this.#latest.has(command) ? 0 : READY_AFTER_PASS_MS);
    const hasWaited = (): boolean => this.isPassed && visit.lab.time.now >= endOfWaitMs;
    return this.wait(limitMs, () => session.textOf(command.text, this.at) !== undefined && (session.isReady(command) || hasWaited()));
  }

  #isEarly(command: Command): boolean {
    return !this.isPassed && isTooEarly(this.tab.session, this.step, command, (earlier) => this.counts(earlier));
  }

  /** Types a command at once. A command with a value that isn't known yet can't be typed. */
  async type(command: Command, { patienceMs = LIMIT_MS, sabotage, meanwhile }: Typing = {}): Promise<void> {
    const { session, visit } = this.tab;
    const line = session.textOf(command.text, this.at);
    if (line === undefined) return;
    const earlier = standingOf(this.#latest.has(command), this.counts(command));
    const startMs = visit.lab.time.now;
    const aborter = new AbortController();
    let isEarly = this.#isEarly(command);
    let isRunning = true;
    let output = '';
    session.coach.noteStart();
    const running = visit.lab
      .run(sabotage?.(line) ?? line, { session: 'learner', signal: aborter.signal, onOutput: ({ text }) => (output += text) })
      .finally(() => (isRunning = false));
    // A command that started too early counts if it's still running when its time has come.
    const hasEnded = (): boolean => {
      if (isRunning && isEarly) isEarly = this.#isEarly(command);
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
    session.noteCommand({ line, exitCode, output });
    const isFlawed = isEarly || hasFailed(command, exitCode);
    const captions = isFlawed ? [] : await this.#findCaptions(command, output);
    const counts = !isFlawed || !needsRepeat(isEarly ? 'early' : 'failed', earlier);
    const run = { command, line, output, durationMs, counts, captions };
    this.#latest.set(command, run);
    this.onRun(run);
  }

  async #findCaptions(command: Command, output: string): Promise<string[][]> {
    const marks = marksOf(command.output);
    if (marks.some(({ text }) => text.some((part) => typeof part !== 'string'))) await this.wait(MARK_VALUES_MS);
    const lines = output.split(/\r?\n/);
    return marks.map((mark) =>
      findMark(mark, lines, (text) => this.tab.session.textOf(text, this.at)).map(({ line, start, end }) => lines[line]!.slice(start, end)),
    );
  }
}
