/** Plays a step as a learner who follows its text: clicks each Run button in order, and the step's button where it stands. */
import { commandsIn, markedLines, stepAt, type Command, type Lesson, type Step } from '#lessons';
import type { Learner } from './player.ts';

/** Lab time that a command may wait or run, that a watch stays open at the end, and that the checks get after the last command. */
const LIMIT_MS = 10 * 60_000;
const WATCH_MS = 3_000;
const PASS_MS = 60_000;
/** A learner needs at least this long to reach the next button. */
const CLICK_MS = 200;

/** A command that has run. `problem` is empty if it did what its lesson says. */
export interface Ran {
  readonly command: Command;
  readonly line: string;
  readonly output: string;
  readonly marked: readonly number[];
  readonly problem: string;
}

/** Returns the commands whose output has a proof line. */
export const markedCommands = ({ steps }: Lesson): Command[] =>
  steps.flatMap(({ text }) => commandsIn(text)).filter(({ output }) => output?.mark);

async function start({ session, student }: Learner, command: Command, at: number): Promise<() => Promise<Ran>> {
  const { output: expected } = command;
  const textOf = (template: Command['text']): string | undefined => session.textOf(template, at);
  const isReady = (): boolean => textOf(command.text) !== undefined && (session.state.step > at || session.isReady(command));
  await student.simulation.run(CLICK_MS);
  await student.eventually(`${String(command.text[0])} is ready`, LIMIT_MS, isReady);
  const line = textOf(command.text)!;
  const aborter = new AbortController();
  let output = '';
  const running = student.lab.run(line, { session: 'learner', signal: aborter.signal, onOutput: ({ text }) => (output += text) });
  if (expected?.runsUntilStopped) await student.simulation.run(WATCH_MS);
  return async () => {
    if (expected?.runsUntilStopped) await student.simulation.run(WATCH_MS).then(() => aborter.abort());
    const { exitCode } = await student.settle(running, LIMIT_MS, line);
    session.noteCommand({ line, exitCode, output });
    // The values in a mark may reach the lesson a moment after the output.
    await student.simulation.run(expected?.mark?.text.some((part) => typeof part !== 'string') ? 1_500 : 0);
    const marked = markedLines(expected, output, textOf);
    const isAsMeant = expected?.runsUntilStopped === true || (exitCode !== 0) === (expected?.fails ?? false);
    const lacksMark = expected?.mark && marked.length === 0;
    return { command, line, output, marked, problem: lacksMark ? 'no line is marked' : isAsMeant ? '' : `it exits with ${exitCode}` };
  };
}

/** What the learner does by hand, such as a fault from the map, comes from the solution. */
async function finish({ session, student, settle }: Learner, step: Step, at: number): Promise<void> {
  const isOpen = (): boolean => session.state.step === at;
  const hasCommands = commandsIn(step.text).length > 0;
  // A step without commands may ask for the learner's own code, which its button then tests.
  const needsOwnWork = !hasCommands && (!step.act || (step.solutions[0]![0]?.do === 'run' && step.solutions[0]!.at(-1)?.do === 'act'));
  if (step.checks.length === 0 || needsOwnWork) return settle(session.solve(), step.title);
  const rest = step.solutions[0]!.filter((play) => play.do !== 'act' && play.do !== 'run' && play.do !== 'request');
  for (const play of rest) if (isOpen()) await settle(session.play([play]), step.title);
  const hasPassed = await student
    .eventually(step.title, PASS_MS, () => !isOpen())
    .then(
      () => true,
      () => false,
    );
  if (!hasPassed)
    throw new Error(`"${step.title}" leaves checks open: ${JSON.stringify(session.state.checks.filter(({ passed }) => !passed))}`);
}

/** Plays the open step. `onRan` gets each command when it has ended. */
export async function followText(learner: Learner, onRan: (ran: Ran) => void): Promise<void> {
  const { session, settle } = learner;
  const at = session.state.step;
  const step = stepAt(session.lesson, at)!;
  const parts = [
    ...commandsIn(step.text.slice(0, step.before.act)),
    step.act && 'act',
    ...commandsIn(step.text.slice(step.before.act)),
  ] as const;
  // The solution's dashboard requests stand for the clicks that the text describes before its commands.
  const clicks = step.solutions[0]?.filter((play) => play.do === 'request' && play.agent === 'dashboard') ?? [];
  if (clicks.length > 0) await settle(session.play(clicks), `the dashboard in "${step.title}"`);
  let watch: (() => Promise<Ran>) | undefined;
  for (const part of parts) {
    if (part === 'act' && session.state.step === at) await settle(session.act(), `the button of "${step.title}"`);
    if (part === 'act' || part === undefined) continue;
    if (watch) onRan(await watch());
    const end = await start(learner, part, at);
    watch = part.output?.runsUntilStopped ? end : undefined;
    if (!watch) onRan(await end());
  }
  if (watch) onRan(await watch());
  if (session.state.step === at) await finish(learner, step, at);
  await learner.student.simulation.run(CLICK_MS);
}
