/** The expression variables that come from the session instead of the cluster, such as `seed`, `ticked` and `guess`. */
import type { Command, Lesson, Template } from './file/lesson.ts';
import type { PassedStep, SessionOptions } from './session-state.ts';
import type { StepRun } from './step-run.ts';
import { isTrue, textOf, type Values } from './values.ts';

/** Returns the `ticked` variable: when each of the open step's checks passed, in seconds since the step began. */
const tickedIn = ({ checks }: StepRun): unknown =>
  Object.fromEntries(checks.filter((run) => run.state.passed).map((run) => [run.check.id, run.passedAt]));

/** Evaluates a command's `ready` condition. Earlier steps' checks count as passed at second 0, because their commands can still be run. */
export function isReadyIn(passed: readonly Pick<PassedStep, 'checks'>[], { output }: Command, values: Values): boolean {
  if (!output?.ready) return true;
  const earlier = Object.fromEntries(passed.flatMap(({ checks }) => checks.map((id) => [id, 0])));
  return isTrue(output.ready.when, (name) => (name === 'ticked' ? { ...earlier, ...(values(name) as object) } : values(name)));
}

/** The answers by question ID. */
function guessesIn({ steps }: Lesson, passed: readonly PassedStep[], run: StepRun): unknown {
  const answers = steps.map(({ guess }, index) => [guess?.id ?? '', passed[index]?.answer ?? '']);
  return Object.fromEntries([...answers, [steps[passed.length]?.guess?.id ?? '', run.answer ?? '']]);
}

/** Returns the value of one of the session's variables, or undefined for any other. */
export function sessionValue(name: string, { lesson, seed = 0 }: SessionOptions, passed: readonly PassedStep[], run: StepRun): unknown {
  if (name === 'seed') return seed;
  if (name === 'ticked') return tickedIn(run);
  if (name === 'drillTrials') return run.drillTrials;
  if (name === 'trialsSoFar') return run.trialsSoFar;
  return name === 'guess' ? guessesIn(lesson, passed, run) : undefined;
}

/** Fills in a template. For a step that has `passed`, it uses the values from that time. */
export function textIn(passed: PassedStep | undefined, template: Template, values: Values): string | undefined {
  return textOf(
    template.map((part) => (typeof part === 'string' ? part : (passed?.shown[part.text] ?? part))),
    values,
  );
}
