/** Evaluates a Job's podFailurePolicy and successPolicy. */
import type { ContainerStatus, Job, Pod } from '#api';
import { parseRanges } from './indexes.ts';

type FailureRule = NonNullable<NonNullable<Job['spec']>['podFailurePolicy']>['rules'][number];

/** The action of a matching podFailurePolicy rule. `message` is reported if the action fails the Job. */
export interface FailureDecision {
  readonly action: FailureRule['action'];
  readonly message: string;
}

function matchingContainer(
  pod: Pod,
  { containerName, operator, values }: NonNullable<FailureRule['onExitCodes']>,
): ContainerStatus | undefined {
  const statuses = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])];
  return statuses.find(({ name, state }) => {
    const exitCode = state?.terminated?.exitCode ?? 0;
    if (exitCode === 0 || (containerName && containerName !== name)) return false;
    return values.includes(exitCode) === (operator === 'In');
  });
}

/** Returns the first matching rule's decision. Without one, the failure counts normally. */
export function failureDecision(job: Job, pod: Pod): FailureDecision | undefined {
  for (const [at, { action, onExitCodes, onPodConditions }] of (job.spec?.podFailurePolicy?.rules ?? []).entries()) {
    if (action === 'FailIndex' && job.spec?.backoffLimitPerIndex === undefined) continue;
    const name = `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`;
    const rule = `matching ${action} rule at index ${at}`;
    const container = onExitCodes && matchingContainer(pod, onExitCodes);
    if (container)
      return {
        action,
        message: `Container ${container.name} for pod ${name} failed with exit code ${container.state?.terminated?.exitCode ?? 0} ${rule}`,
      };
    const condition = pod.status?.conditions?.find(({ type, status }) =>
      onPodConditions?.some((pattern) => pattern.type === type && (pattern.status || 'True') === status),
    );
    if (condition) return { action, message: `Pod ${name} has condition ${condition.type} ${rule}` };
  }
  return undefined;
}

/** Returns the position of the first successPolicy rule that the succeeded indexes meet, if any. */
export function metSuccessRule(job: Job, succeeded: ReadonlySet<number>): number | undefined {
  const completions = job.spec?.completions ?? 0;
  const met = (job.spec?.successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    const wanted = succeededIndexes === undefined ? undefined : parseRanges(succeededIndexes, completions);
    const count = [...succeeded].filter((index) => wanted?.some(({ first, last }) => first <= index && index <= last) ?? true).length;
    return count >= (succeededCount ?? wanted?.reduce((sum, { first, last }) => sum + last - first + 1, 0) ?? completions);
  });
  return met < 0 ? undefined : met;
}
