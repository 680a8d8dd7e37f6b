/** Decides whether a run of a step's command is the one that its captions describe. If it isn't, the page offers the command again. */
import type { Standing } from './command-log.ts';
import { commandsIn } from './file/commands.ts';
import type { Command, Step } from './file/lesson.ts';
import type { LessonSession } from './session.ts';

/** The exit code after Ctrl+C. */
export const INTERRUPTED = 130;

/**
 * Whether a command ended with an error that its lesson doesn't expect. A watch always ends with one. A command that is meant to fail
 * hasn't shown that yet if it was interrupted.
 */
export function hasFailed({ output }: Command, exitCode: number | undefined): boolean {
  if (exitCode === undefined || output?.runsUntilStopped) return false;
  return output?.fails ? exitCode === INTERRUPTED : exitCode !== 0;
}

export function standingOf(hasRun: boolean, counts: boolean): Standing {
  if (!hasRun) return 'none';
  return counts ? 'counted' : 'flawed';
}

/**
 * Whether to ask for a command again after a flawed run. A failed one is asked for only once, because the run before it may have done its
 * work, as with `kubectl create`.
 */
export function needsRepeat(flaw: 'early' | 'failed', earlier: Standing): boolean {
  return flaw === 'early' ? earlier !== 'counted' : earlier === 'none';
}

/** Whether a command of the open step would run before its `ready` condition, the step's button, or a change that comes before it. */
export function isTooEarly(session: LessonSession, step: Step, command: Command, hasRun: (earlier: Command) => boolean): boolean {
  if (!session.isReady(command)) return true;
  const { hasActed, isActing, checks } = session.state;
  const followsButton = step.act !== undefined && commandsIn(step.text.slice(step.before.act), false).includes(command);
  // The learner may have done the button's work by hand, such as with a machine's power button.
  const isDoneByHand = command.output?.ready !== undefined && checks.some(({ passed }) => passed);
  if (followsButton && !hasActed && !isActing && !isDoneByHand) return true;
  if (command.output?.isIndependent) return false;
  const commands = commandsIn(step.text, false);
  const place = commands.indexOf(command);
  // A command that is meant to fail changes nothing.
  return commands.some((earlier, at) => at < place && !earlier.output?.fails && !hasRun(earlier) && session.coach.isChangeMissing(at));
}

interface TaskProgress<Task> {
  readonly isDone: (task: Task) => boolean;
  readonly needsRepeat: (task: Task) => boolean;
  /** The index of the first task after the step's button once that has been pressed, and otherwise 0. */
  readonly firstOpen: number;
}

/**
 * Returns what a step still asks for: whatever follows the last task that's done, and the commands that have to be repeated. What comes
 * before the button can't be made up for once the button has changed the cluster.
 */
export function remainingTasks<Task>(tasks: readonly Task[], progress: TaskProgress<Task>): Task[] {
  const open = tasks.slice(progress.firstOpen);
  const lastDone = open.findLastIndex(progress.isDone);
  return open.filter((task, at) => at > lastDone || progress.needsRepeat(task));
}
