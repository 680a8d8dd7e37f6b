/** Plays a lesson as a learner who follows its text, clicking the Run buttons and each step's own button in page order. */
import { commandsIn, findMark, lineText, marksOf, stepAt, type Command, type Step } from '#lessons';
import { errorMessage } from '#stdlib';
import { waitFor } from '../cluster.ts';
import { Failure, type OnFinding } from '../finding.ts';
import type { Reader } from '../pages/reader.ts';
import { located, stepLandmarks } from './landmarks.ts';
import { hasPassed, solveStep, type Learner } from './learner.ts';
import { playStep, reportDisturbed } from './lesson-trials.ts';

/** The time limit for one command, and for the cluster to recover after a solution. */
const LIMIT_MS = 10 * 60_000;
/** How long a watch command stays open. */
const WATCH_MS = 3_000;
/** How long to wait for the checks to pass after the last command. */
const PASS_MS = 60_000;
/** A learner needs at least this long to reach the next button. */
const CLICK_MS = 200;
/** How long to wait after a command for the `{{ }}` values in its marks, which are the patterns that highlight parts of its output. */
const MARK_VALUES_MS = 1_500;

interface CommandRun {
  readonly command: Command;
  readonly line: string;
  readonly output: string;
  readonly exitCode: number;
}

interface Options {
  readonly onFinding: OnFinding;
  readonly onRan?: (ran: CommandRun) => void;
  readonly onStepEnd?: () => Promise<void>;
  /** Also clicks the Run buttons in a step's hints, after its own. An author's hint may be an alternative to those, so it's off by default. */
  readonly followsHints?: boolean;
  /** Runs the commands in a terminal, at a human's pace. Without a reader, each command's `output` block decides how long to wait. */
  readonly reader?: Reader;
}

/** Starts a command, and returns a function that waits for its end. */
async function start(
  { session, cluster }: Learner,
  command: Command,
  at: number,
  options: Options,
): Promise<(() => Promise<void>) | undefined> {
  const { output: expected, placeholders = [] } = command;
  const { onFinding, onRan, reader } = options;
  const fails = expected?.fails ?? false;
  const textOf = (template: Command['text']): string | undefined => session.textOf(template, at);
  const isReady = (): boolean => textOf(command.text) !== undefined && (session.state.step > at || session.isReady(command));
  await cluster.simulation.run(CLICK_MS);
  if (!(await waitFor(cluster, LIMIT_MS, isReady))) throw new Failure(command.line, 'Run keeps waiting for "ready" or for a {{ }} value');
  const line = textOf(command.text)!;
  if (reader) return void (await reader.run({ text: line, line: command.line, placeholders }, fails));
  if (placeholders.length > 0)
    return void onFinding({ level: 'skipped', at: command.line, message: `needs a value for ${placeholders.join(', ')}: ${line}` });
  const aborter = new AbortController();
  let output = '';
  const running = cluster.lab.run(line, { session: 'learner', signal: aborter.signal, onOutput: ({ text }) => (output += text) });
  if (expected?.runsUntilStopped) await cluster.simulation.run(WATCH_MS);
  return async () => {
    if (expected?.runsUntilStopped) await cluster.simulation.run(WATCH_MS).then(() => aborter.abort());
    const { exitCode } = await cluster.settle(running, LIMIT_MS, line).catch((error: unknown) => {
      throw new Failure(
        command.line,
        `${errorMessage(error)}\nA command that doesn't end needs "runs-until-stopped" in an "output" block.`,
      );
    });
    // Keep the lesson on the step that just passed, as the page does, so that its remaining commands don't count toward the next step.
    if (session.state.step > at) session.coach.hold(at);
    session.noteCommand({ line, exitCode, output });
    const marks = marksOf(expected);
    await cluster.simulation.run(marks.some(({ text }) => text.some((part) => typeof part !== 'string')) ? MARK_VALUES_MS : 0);
    const missing = marks.find((mark) => findMark(mark, output.split(/\r?\n/), textOf).length === 0);
    const level = fails && exitCode === 0 && !expected?.runsUntilStopped ? 'warning' : 'error';
    const fail = (reason: string): void => onFinding({ level, at: command.line, message: `${reason}: ${line}\n${output}` });
    if (!expected?.runsUntilStopped && (exitCode !== 0) !== fails) fail(fails ? 'marked "fails", but succeeds' : `exit code ${exitCode}`);
    else if (missing) fail(`no line of the output has the mark${marks.length > 1 ? ` "${lineText(missing.says)}"` : ''}`);
    onRan?.({ command, line, output, exitCode });
  };
}

/** Completes a step that's still open after its Run buttons, by playing its solution. For example, injecting a fault has no Run button. */
async function finish(learner: Learner, step: Step, at: number, onFinding: OnFinding): Promise<void> {
  const { session, cluster, settle } = learner;
  const [solution = []] = step.solutions;
  const place = stepLandmarks(session.lesson, at);
  // Check whether the learner has to write something first: a step without commands may ask for code, which the step's button then tests.
  const needsOwnWork = commandsIn(step.text).length === 0 && (!step.act || (solution[0]?.do === 'run' && solution.at(-1)?.do === 'act'));
  if (step.checks.length === 0 || needsOwnWork) return solveStep(learner);
  const passesAfter = async (plays: typeof solution, limitMs: number): Promise<boolean> => {
    for (const play of plays) if (!hasPassed(learner, at)) await located(place, [], settle(session.play([play]), step.title));
    return waitFor(cluster, limitMs, () => hasPassed(learner, at));
  };
  if (
    await passesAfter(
      solution.filter((play) => play.do !== 'act' && play.do !== 'run' && play.do !== 'request'),
      PASS_MS,
    )
  )
    return;
  const open = (): string => session.state.checks.flatMap(({ id, passed, value }) => (passed ? [] : `${id} (${value})`)).join(', ');
  onFinding({ level: 'note', at: place, message: `the Run buttons leave these checks to the student: ${open()}` });
  // Let the solution's commands fail, because the Run buttons may already have done part of the work.
  if (
    !(await passesAfter(
      solution.map((play) => (play.do === 'run' ? { ...play, mayFail: true } : play)),
      LIMIT_MS,
    ))
  )
    throw new Failure(place, `after the Run buttons, even the solution leaves checks open: ${open()}`);
}

export async function followStep(learner: Learner, at: number, options: Options): Promise<void> {
  const { session, cluster, settle } = learner;
  const step = stepAt(session.lesson, at)!;
  const before = [...(at === 0 ? session.lesson.introduction : []), ...step.text.slice(0, step.before.act)];
  const after = [...step.text.slice(step.before.act), ...(options.followsHints ? step.hints.flatMap(({ text }) => text) : [])];
  const parts = [...commandsIn(before), step.act && 'act', ...commandsIn(after)] as const;
  // Send the solution's dashboard requests first, because the text may ask for clicks in the dashboard before its commands.
  const clicks = step.solutions[0]?.filter((play) => play.do === 'request' && play.agent === 'dashboard') ?? [];
  if (clicks.length > 0) await settle(session.play(clicks), `the dashboard in "${step.title}"`);
  let endWatch: (() => Promise<void>) | undefined;
  for (const part of parts) {
    if (part === 'act' && !hasPassed(learner, at))
      await located(stepLandmarks(session.lesson, at), step.act!.plays, settle(session.act(), `the button of "${step.title}"`));
    if (part === 'act' || part === undefined) continue;
    await endWatch?.();
    const end = await start(learner, part, at, options);
    endWatch = part.output?.runsUntilStopped ? end : undefined;
    if (!endWatch) await end?.();
  }
  await endWatch?.();
  session.coach.release();
  if (!hasPassed(learner, at)) await finish(learner, step, at, options.onFinding);
  await cluster.simulation.run(CLICK_MS);
}

/**
 * Follows the lesson's text from start to end. Verifies that each command does what the text says, that the coach (which comments on the
 * learner's commands) doesn't object, and that the final "Your turn" exercise can still be solved.
 */
export async function followText(learner: Learner, options: Options): Promise<void> {
  const { session } = learner;
  const { lesson } = session;
  const { onFinding } = options;
  const reportAdvice = (): void => {
    const { advice, step } = session.state;
    if (advice && advice.kind !== 'idle')
      onFinding({
        level: 'warning',
        at: stepLandmarks(lesson, step),
        message: `the coach objects to the lesson's own commands: ${JSON.stringify(advice)}`,
      });
  };
  const onRan = (ran: CommandRun): void => {
    options.onRan?.(ran);
    reportAdvice();
  };
  for (const at of lesson.steps.keys()) {
    await followStep(learner, at, { ...options, onRan });
    reportAdvice();
    await options.onStepEnd?.();
  }
  reportDisturbed(learner, onFinding);
  if (lesson.yourTurn) await playStep(learner, lesson.steps.length, onFinding);
}
