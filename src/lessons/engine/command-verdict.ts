/** Decides whether a run of a step's command is the one that its captions describe. If it isn't, the page offers the command again. */
import { commandsIn } from './file/commands.ts';
import type { Command, Step } from './file/lesson.ts';
import type { LessonSession } from './session.ts';

/** The exit code after Ctrl+C. */
const INTERRUPTED = 130;
const KUBECTL_ERROR = /^(?:Error from server|The connection to the server|Unable to connect to the server)/;

/**
 * Whether a command ended with an error that its lesson doesn't expect. A watch always ends with one. A command that is meant to fail
 * hasn't shown that yet if it was interrupted.
 */
export function hasFailed({ text, output }: Command, exitCode: number | undefined, printed = ''): boolean {
  if (exitCode === undefined || output?.runsUntilStopped) return false;
  if (output?.fails) return exitCode === INTERRUPTED;
  // A pipeline has the exit code of its last command, which hides an error of the kubectl before it.
  const isPipedKubectl = /^kubectl .* \| /.test(text.filter((part) => typeof part === 'string').join(''));
  return exitCode !== 0 || (isPipedKubectl && KUBECTL_ERROR.test(printed));
}

/**
 * Whether a command's error only says that its work is done, so that offering it again would never end. The run that did the work may have
 * been too early, or before a reload.
 */
export function isAlreadyDone(line: string, output: string): boolean {
  if (/\b(?:delete|remove|mv)\b/.test(line)) return /\(NotFound\)|member not found|cannot stat/.test(output);
  return /already exists|already assigned|is reserved for/.test(output);
}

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
  // A command that is meant to fail changes nothing.
  return commands.some((earlier, at) => at < place && !earlier.output?.fails && !hasRun(earlier) && session.coach.isChangeMissing(at));
}
