/** Tests a lesson's checks: they don't pass before the student acts, each solution passes them, and no trick (a wrong solution) does. */
import { allSteps, stepAt, type Lesson } from '#lessons';
import type { Finding, OnFinding } from '../finding.ts';
import { blockLandmarks, checkLandmarks, located, stepLandmarks } from './landmarks.ts';
import { hasPassed, closeLearner, solveStep, solveUntil, type Learner } from './learner.ts';

/** How long to wait to see whether a check passes without any action by the learner. */
const IDLE_WAIT_MS = 5_000;
const AFTER_TRICK_MS = 15_000;

/** Waits without acting, and reports the checks that pass. Returns whether the step is still open. */
async function staysOpen(learner: Learner, at: number, onFinding: OnFinding): Promise<boolean> {
  const { session, cluster } = learner;
  const { checks } = stepAt(session.lesson, at)!;
  await cluster.simulation.run(IDLE_WAIT_MS);
  if (!hasPassed(learner, at) && checks.length > 0 && session.state.checks.every(({ value }) => value === 'true'))
    await cluster.simulation.run(Math.max(...checks.map(({ holdsMs }) => holdsMs)));
  const isOpen = !hasPassed(learner, at);
  for (const [index, { id, never, holdsMs }] of checks.entries()) {
    if (isOpen && !session.state.checks[index]!.passed) continue;
    const isGuard = isOpen && (never !== undefined || holdsMs > 0);
    const place = [...stepLandmarks(session.lesson, at), ...checkLandmarks(id)];
    onFinding({ level: isGuard ? 'note' : 'error', at: place, message: `the check "${id}" passes before the student acts` });
  }
  return isOpen;
}

/** Advances to step `at`, verifies that it doesn't pass by itself, and then solves it. */
export async function playStep(learner: Learner, at: number, onFinding: OnFinding, solution = 0): Promise<void> {
  const { session, settle } = learner;
  const place = stepLandmarks(session.lesson, at);
  await solveUntil(learner, at);
  if (await staysOpen(learner, at, onFinding)) await solveStep(learner, solution);
  else {
    // The step passed by itself. Run its solution anyway, because later steps depend on the changes that it makes.
    const { solutions, act } = stepAt(session.lesson, at)!;
    const plays = solutions[0]!.flatMap((play) => (play.do === 'act' ? (act?.plays ?? []) : play.do === 'guess' ? [] : play));
    await located([...place, ...blockLandmarks('solution')], plays, settle(session.play(plays), 'the solution'));
  }
  if (session.state.passed[at]?.outcomes.some(({ truth }) => truth === '' || truth === 'NaN'))
    onFinding({ level: 'error', at: [...place, ...blockLandmarks('guess')], message: 'the "truth" has no value when the step passes' });
}

export async function playThrough(learner: Learner, onFinding: OnFinding): Promise<void> {
  for (const at of allSteps(learner.session.lesson).keys()) await playStep(learner, at, onFinding);
}

export function reportDisturbed({ session }: Learner, onFinding: OnFinding): void {
  const message = "the coach takes the step's own commands for a mistake, so its prediction isn't graded";
  for (const [at, { isDisturbed }] of session.state.passed.entries())
    if (isDisturbed) onFinding({ level: 'warning', at: stepLandmarks(session.lesson, at), message });
}

export interface LessonTrial {
  readonly name: string;
  run(onFinding: OnFinding): Promise<void>;
}

export class LessonTrials {
  #learner: Learner | undefined;

  constructor(
    private readonly lesson: Lesson,
    private readonly begin: () => Promise<Learner>,
  ) {}

  /** Replaces the learner with one at the first step, on a new cluster. */
  async restart(begin = this.begin): Promise<Learner> {
    this.close();
    return (this.#learner = await begin());
  }

  close(): void {
    if (this.#learner) closeLearner(this.#learner);
    this.#learner = undefined;
  }

  /**
   * The trials for the tricks (deliberately wrong solutions) and the alternative solutions. Tricks run from the last step to the first, so
   * that each can start from a snapshot that `playThrough` took.
   */
  get tricksAndOtherSolutions(): LessonTrial[] {
    const steps = allSteps(this.lesson);
    const trials: LessonTrial[] = [];
    for (const [at, { title, tricks }] of [...steps.entries()].reverse())
      for (const index of tricks.keys())
        trials.push({ name: `"${title}" refuses trick ${index + 1}`, run: (onFinding) => this.#playTrick(at, index, onFinding) });
    for (let index = 1; steps.some(({ solutions }) => solutions[index]); index++)
      trials.push({ name: `solution ${index + 1} passes`, run: (onFinding) => this.#playOtherSolutions(index, onFinding) });
    return trials;
  }

  /** Returns a learner at the start of a step, unless the step passes by itself. */
  async #learnerAt(at: number, onFinding: OnFinding): Promise<Learner | undefined> {
    const kept = this.#learner;
    if (kept && (await kept.cluster.settle(kept.session.reopen(at)))) {
      await solveUntil(kept, at);
      const findings: Finding[] = [];
      const isOpen = await staysOpen(kept, at, (finding) => findings.push(finding));
      // A snapshot restarts the cluster's processes, which can hide a fault for a while. That isn't the lesson's mistake.
      if (isOpen && findings.every(({ level }) => level !== 'error')) return kept;
    }
    const learner = await this.restart();
    await solveUntil(learner, at);
    return (await staysOpen(learner, at, onFinding)) ? learner : undefined;
  }

  async #playTrick(at: number, index: number, onFinding: OnFinding): Promise<void> {
    const learner = await this.#learnerAt(at, onFinding);
    if (!learner) return;
    const trick = stepAt(this.lesson, at)!.tricks[index]!;
    const block = [...stepLandmarks(this.lesson, at), ...blockLandmarks('trick', index)];
    await located(block, trick, learner.settle(learner.session.play(trick), 'the trick'));
    await learner.cluster.simulation.run(AFTER_TRICK_MS);
    if (hasPassed(learner, at)) onFinding({ level: 'error', at: block, message: 'this trick passes the step' });
  }

  /** Plays solution number `index` of every step in a single run, so that they share one cluster. */
  async #playOtherSolutions(index: number, onFinding: OnFinding): Promise<void> {
    const { steps, yourTurn } = this.lesson;
    const last = allSteps(this.lesson).findLastIndex(({ solutions }) => solutions[index]);
    const learner = await this.restart();
    while (learner.session.state.step < Math.min(last + 1, steps.length)) await solveStep(learner, index);
    reportDisturbed(learner, onFinding);
    if (yourTurn?.solutions[index]) await playStep(learner, steps.length, onFinding, index);
  }
}
