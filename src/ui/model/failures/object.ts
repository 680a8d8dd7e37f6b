/** Explains what's wrong with an object other than a pod, from its conditions and events. Pure. */
import { failureTexts } from '../../i18n/en/failures.ts';
import { conditionsIn, type Condition, type EventObject } from '../objects.ts';
import { explainBy, latestEvent, referenceRules } from './messages.ts';

const isAmiss = ({ type, status }: Condition): boolean =>
  /Pressure$|Fail|Unavailable$/.test(type)
    ? status === 'True'
    : /^(Ready|Progressing|ScalingActive|Available)$/.test(type) && status !== 'True';

/** Why the API server rejects the pods that a controller creates. */
function explainAdmission(message: string | undefined): string {
  const texts = failureTexts().admission;
  const rules = [
    [/exceeded quota: (.+?),/, texts.quota],
    [/failed quota: (.+?):/, texts.quotaNeeds],
    [/(usage|ratio) per (Container|Pod)/, texts.limitRange],
    [/violates PodSecurity "(\w+)/, texts.podSecurity],
    [/failed calling webhook "(.+?)"/, texts.webhookDown],
    [/(?:admission webhook|ValidatingAdmissionPolicy) ["'](.+?)["']/, texts.policy],
    ...referenceRules(),
  ] as const;
  return explainBy(rules, message) ?? texts.other;
}

function explainCondition({ type, status, reason = '', message }: Condition): string[] {
  const { object, pod } = failureTexts();
  if (reason === 'FailedCreate') return [explainAdmission(message)];
  // The pods that aren't ready explain this better.
  if (reason === 'MinimumReplicasUnavailable') return [];
  const rules = [
    [/^BackoffLimitExceeded/, object.backoffLimit],
    [/^DeadlineExceeded/, pod.deadline],
    [/^ProgressDeadlineExceeded/, object.stalled],
    [/^NodeStatusUnknown/, object.noHeartbeat],
    [/^FailedGet\w*Metric/, object.noMetrics],
    [/NetworkPluginNotReady/, pod.noNetwork],
  ] as const;
  return [explainBy(rules, `${reason} ${message}`) ?? object.condition(type, status)];
}

function explainEvents(events: readonly EventObject[], isPending: boolean): string[] {
  const texts = failureTexts().object;
  const claimRules = [
    [/storageclass\S* "(.+?)" not found/, texts.noClass],
    [/no persistent volumes available/, texts.noVolume],
    [/waiting for first consumer/, texts.noConsumer],
  ] as const;
  const binding = isPending ? explainBy(claimRules, events.at(-1)?.message) : undefined;
  if (binding) return [binding];
  // A StatefulSet, a DaemonSet and a Job report rejected pods only as events.
  const creation = latestEvent(events, /^(Failed|Successful)Create$/);
  if (creation?.reason === 'FailedCreate') return [explainAdmission(creation.message)];
  const latest = events.at(-1);
  return latest?.type === 'Warning' ? [texts.warning(latest.reason ?? '')] : [];
}

/** One explanation for each problem. `events` are the object's own, oldest first. */
export function explainObject(status: Readonly<Record<string, unknown>> | undefined, events: readonly EventObject[]): string[] {
  const conditions = conditionsIn(status?.conditions);
  const explained = [...new Set(conditions.filter(isAmiss).flatMap(explainCondition))];
  return explained.length > 0 ? explained : explainEvents(events, status?.phase === 'Pending');
}
