/** Explains a task's failed check without giving away an answer that the learner has to find. */
import type { Unchecked } from '#lab';
import { inLanguage } from '#texts/bundled.ts';
import { FINDING_PHRASES } from '#texts/en/findings.ts';
import { blocksText, lineText } from '../file/plain-text.ts';
import type { Task, TaskCheck } from '../file/task.ts';
import { authoredExplanation, explanationOf, isAuthored, type Explanation } from '../findings/explanation.ts';
import { findingOf, objectOf, type Finding } from '../findings/finding.ts';
import type { Values } from '../values.ts';
import type { DrillMiss } from './drill-checks.ts';

/**
 * Whether a finding can be shown without revealing the fault. That's true for the status of an object that the task's text names, and for a
 * check that only penalizes damage, because such a check passed at the start.
 */
function isSymptom({ miss }: Finding, check: TaskCheck, task: Task): boolean {
  const name = objectOf(miss.item)?.metadata.name;
  return (
    check.penalty > 0 || (miss.field.startsWith('status.') && `${blocksText(task.text)} ${lineText(check.says)}`.includes(`\`${name}\``))
  );
}

export interface CheckDetails {
  readonly explanation?: Explanation | undefined;
  /** Whether the check failed on a field that the learner can set directly, rather than as a side effect of something else. */
  readonly isWrongSetting: boolean;
  readonly drill?: DrillMiss;
  /** Set if the check failed while it needed an API server that didn't work. Nothing is then known about any other cause. */
  readonly lacksApi?: true;
  /** Set if the check counts as passed, although it couldn't be tested in full. */
  readonly unchecked?: Unchecked;
}

export const explainApiFailure = (language: string): CheckDetails => ({
  explanation: inLanguage(FINDING_PHRASES, language).apiFailure,
  isWrongSetting: false,
  lacksApi: true,
});

function isWrongSetting({ miss: { item, source, field } }: Finding): boolean {
  const object = objectOf(item);
  // Skip what controllers write rather than the learner: owned objects, Endpoints, any status, and a pod's node.
  if (!object || object.metadata.ownerReferences || source === 'endpoints') return false;
  return field !== '' && !/^(status|spec\.(nodeName|volumeName))/.test(field);
}

export function explainCheck(check: TaskCheck, task: Task, values: Values, language: string): CheckDetails {
  const first = findingOf(check, values, task.checks, { isFinal: true });
  // If the check's probe command failed, report only its output. The expected value or the objects involved may give the answer away.
  const finding =
    first?.probeMiss && !(check.explain && first.miss !== first.probeMiss)
      ? { miss: { ...first.probeMiss, expected: undefined }, isMistake: false }
      : first;
  const hasFault = task.domain === 'troubleshooting';
  if (!finding) return { explanation: authoredExplanation(check, values, language), isWrongSetting: false };
  if (hasFault && !isAuthored(check, finding) && !isSymptom(finding, check, task)) return { isWrongSetting: false };
  const explanation = explanationOf({ ...finding, stuck: hasFault ? undefined : finding.stuck }, check, values, language);
  return { explanation, isWrongSetting: isWrongSetting(finding) };
}
