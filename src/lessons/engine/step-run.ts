/** The open step of a session: the learner's answer and the step's checks. */
import type { DrillTrial, Lab } from '#lab';
import { CheckRun, type CheckRunMark, type CheckState } from './check-run.ts';
import { readsGuess, type Step } from './file/lesson.ts';
import { whyNoAnswer, type Answer } from './outcomes.ts';
import type { Values } from './values.ts';
import { findingOf, violationOf, type Finding } from './findings/finding.ts';

const hasRefused = ({ state, check }: CheckRun): boolean => state.isSpoiled && readsGuess(check.never);

export interface StepRunMark {
  readonly answer: Answer | undefined;
  readonly tries: number;
  readonly isAttempted?: boolean;
  readonly checks: readonly CheckRunMark[];
}

/** The state of one step. After the lesson's last step, there is an instance whose `step` is undefined. */
export class StepRun {
  answer: Answer | undefined;
  /** How many different answers the learner has tried, including the current one. */
  tries: number;
  checks: readonly CheckRun[];
  /** Whether the learner has tried anything in this step beyond read-only commands. */
  isAttempted: boolean;
  /** The trials of the last drill that finished in this step. */
  drillTrials: readonly DrillTrial[] = [];
  /** The finished trials of this step's latest drill, which may still be running. */
  trialsSoFar: readonly DrillTrial[] = [];
  /** When the learner's last two attempts ended, in seconds since the step began. */
  #attempts = { previous: -Infinity, last: -Infinity };

  constructor(
    private readonly step: Step | undefined,
    private readonly lab: Lab,
    from?: StepRunMark,
  ) {
    [this.answer, this.tries] = [from?.answer, from?.tries ?? 1];
    this.isAttempted = from?.isAttempted ?? false;
    this.checks = (step?.checks ?? []).map((check, at) => new CheckRun(check, lab, from?.checks[at]));
  }

  mark(): StepRunMark {
    return { answer: this.answer, tries: this.tries, isAttempted: this.isAttempted, checks: this.checks.map((run) => run.mark()) };
  }

  /** Whether a check has marked the present answer as wrong. */
  get isRefused(): boolean {
    return this.checks.some(hasRefused);
  }

  /** Records the learner's answer. Throws if it doesn't fit the step's question. */
  guess(answer: Answer): void {
    const why = this.step?.guess ? whyNoAnswer(this.step.guess, answer) : 'this step asks nothing';
    if (why !== undefined) throw new Error(why);
    // Count another try if the last answer was rejected. The checks that rejected it are restarted below.
    if (this.isRefused && String(answer) !== String(this.answer)) this.tries++;
    this.answer = answer;
    this.restartChecks(hasRefused);
  }

  restartChecks(isRestarted: (run: CheckRun) => boolean): void {
    this.checks = this.checks.map((run) => (isRestarted(run) ? new CheckRun(run.check, this.lab) : run));
  }

  /** Evaluates the checks that aren't waiting for another check, and returns the states that have changed. */
  evaluate(values: Values, seconds: number, onProbed: () => void): CheckState[] {
    const before = this.checks.map((run) => run.state);
    for (const run of this.checks) {
      const known = this.#valuesFor(run, values);
      if (known) run.evaluate(known, seconds, onProbed);
    }
    return this.checks.map((run) => run.state).filter((state, at) => state !== before[at]);
  }

  /** Returns the variables for a check, or undefined while the check that it comes `after` hasn't passed. */
  #valuesFor(run: CheckRun, values: Values): Values | undefined {
    const first = this.checks.find(({ check }) => check.id === run.check.after);
    return first && !first.state.passed ? undefined : (name) => (name === 'since' ? (first?.openAt ?? 0) : values(name));
  }

  /**
   * Returns why a check hasn't passed. Until the learner has answered the step's question, it reports only their own mistakes, so that it
   * can't reveal the answer.
   */
  findingOf(id: string, values: Values): (Finding & { readonly values: Values }) | undefined {
    const run = this.checks.find(({ state }) => state.id === id && !state.passed);
    const known = run && this.#valuesFor(run, run.withPrinted(values));
    if (!this.step || !known || !this.isAttempted) return undefined;
    const finding = run.state.isSpoiled ? violationOf(run.check, known) : findingOf(run.check, known, this.step.checks);
    const mayBeShown = finding?.isMistake || !this.step.guess || this.answer !== undefined;
    // Ignore a finding about a request or probe result from before the learner's last command. For a request, that doesn't apply if the
    // check has its own `found` text, which decides for itself which request to show.
    const { seconds = Infinity } = (finding?.miss.item ?? {}) as { seconds?: number };
    const isOutdated =
      finding?.miss.source === 'printed' && !finding.stuck
        ? run.printedAt < this.#attempts.last
        : !run.check.found && seconds <= this.#attempts.previous;
    return finding && mayBeShown && !isOutdated ? { ...finding, values: known } : undefined;
  }

  noteAttempt(seconds: number): void {
    this.isAttempted = true;
    this.#attempts = { previous: this.#attempts.last, last: seconds };
  }

  /** The checks that haven't passed, with their values. */
  get openChecks(): string {
    return this.checks.flatMap(({ state }) => (state.passed ? [] : `${state.id} (${state.value})`)).join(', ');
  }

  /**
   * When the step's last check passed, in seconds since the step began. It's undefined until then, and for a step without checks. The
   * change that passed that check may have broken one with `stays`, so their probes have to run once more.
   */
  get passedAt(): number | undefined {
    if (this.checks.length === 0 || this.checks.some(({ state }) => !state.passed)) return undefined;
    const last = Math.max(...this.checks.map(({ passedAt = 0 }) => passedAt));
    return this.checks.some((run) => run.awaitsProbeFrom(last)) ? undefined : last;
  }
}
