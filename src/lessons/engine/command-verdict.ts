/** Decides whether a run of a step's command is the one that its captions describe. If it isn't, the page offers the command again. */
import { commandsIn } from './file/commands.ts';
import type { Command, Step } from './file/lesson.ts';
import type { LessonSession } from './session.ts';

/** Whether a command ended with an error that its lesson doesn't expect. A watch always ends with one. */
export const hasFailed = ({ output }: Command, exitCode: number | undefined): boolean =>
  Boolean(exitCode) && !output?.fails && !output?.runsUntilStopped;

/** Whether a command of the open step would run before its `ready` condition, the step's button, or a change that comes before it. */
export function isTooEarly(session: LessonSession, step: Step, command: Command, hasRun: (earlier: Command) => boolean): boolean {
  if (!session.isReady(command)) return true;
  const { hasActed, isActing, checks } = session.state;
  const followsButton = step.act !== undefined && commandsIn(step.text.slice(step.before.act), false).includes(command);
  // The learner may have done the button's work by hand, such as with a machine's power button.
  const isDoneByHand = command.output?.ready !== undefined && checks.some(({ passed }) => passed);
  if (followsButton && !hasActed && !isActing && !isDoneByHand) return true;
  const commands = commandsIn(step.text, false);
  const place = commands.indexOf(command);
  return commands.some((earlier, at) => at < place && !hasRun(earlier) && session.coach.isChangeMissing(at));
}
