/** Plays a figure as its frame does: the button alone has to pass the checks in time, and the answer needs all its values. */
import { FIGURE_CHECKS_WITHIN_MS } from '#course';
import { figureOf, lineText, MISSING_VALUE } from '#lessons';
import { waitFor } from '../cluster.ts';
import { Failure } from '../finding.ts';
import { blockLandmarks, checkLandmarks, located } from './landmarks.ts';
import { hasPassed, type Learner } from './learner.ts';

export async function pressFigureButton(learner: Learner): Promise<void> {
  const { session, cluster, settle } = learner;
  const { step, answer } = figureOf(session.lesson);
  if (hasPassed(learner, 0)) throw new Failure(blockLandmarks('checks'), 'the checks pass before the button is pressed');
  await located(blockLandmarks('act'), step.act!.plays, settle(session.act(), 'the button'));
  if (step.checks.length === 0) await settle(session.next(), 'the answer');
  if (!(await waitFor(cluster, FIGURE_CHECKS_WITHIN_MS, () => hasPassed(learner, 0)))) {
    const open = session.state.checks.filter(({ passed }) => !passed);
    const names = open.map(({ id, value }) => `${id} (${value})`).join(', ');
    throw new Failure(
      checkLandmarks(open[0]?.id ?? ''),
      `${FIGURE_CHECKS_WITHIN_MS / 1000} s after the button, checks are still open: ${names}`,
    );
  }
  let hasAllValues = true;
  const shown = lineText(answer, (template) => {
    hasAllValues &&= template.every((part) => typeof part === 'string' || session.state.passed[0]!.shown[part.text] !== MISSING_VALUE);
    return session.textOf(template, 0);
  });
  if (!hasAllValues) throw new Failure(['### Why'], `a {{ }} in the answer has no value when the checks pass, so readers see: ${shown}`);
}
