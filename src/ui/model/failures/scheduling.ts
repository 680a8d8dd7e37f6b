/** Explains why a pod has no node, with one sentence for each reason that the scheduler reports. Pure. */
import { failureTexts } from '../../i18n/en/failures.ts';
import type { PodObject } from '../objects.ts';
import { explainBy, referenceRules, type Rule } from './messages.ts';

const CONTROL_PLANE_TAINT = /\{node-role\.kubernetes\.io\/control-plane:/;

function explainReason(reason: string): string | undefined {
  const texts = failureTexts().scheduling;
  const count = Number.parseInt(reason);
  const rules: Rule[] = [
    [/no nodes available/, texts.noNodes],
    [/Insufficient (\S+?)\.?$/, (resource) => texts.resource(count, resource)],
    [/Too many pods/, texts.tooManyPods(count)],
    [/Pod's node affinity|didn't satisfy plugin/, texts.selector(count)],
    [CONTROL_PLANE_TAINT, texts.controlPlane],
    [/were unschedulable|\{node\.kubernetes\.io\/unschedulable:/, texts.cordoned(count)],
    [/\{node\.kubernetes\.io\//, texts.unhealthy(count)],
    [/untolerated taint \{(.+?):/, (key) => texts.taint(count, key)],
    [/free ports/, texts.hostPort(count)],
    [/anti-affinity/, texts.antiAffinity(count)],
    [/pod affinity/, texts.affinity(count)],
    [/topology spread/, texts.spread(count)],
    [/PersistentVolume's node affinity/, texts.volumeNode(count)],
    [/unbound immediate|available persistent volumes/, texts.unbound],
    [/persistentvolumeclaim "(.+?)" (?:is being deleted|bound to non-existent)/, texts.claimGone],
    ...referenceRules(),
  ];
  return explainBy(rules, reason);
}

/** Why a pod without a node is still waiting for one. */
export function explainScheduling({ spec, status }: PodObject): string[] {
  const texts = failureTexts().scheduling;
  const condition = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (!condition) return [texts.unhandled(spec.schedulerName ?? 'default-scheduler')];
  if (condition.reason === 'SchedulingGated') return [texts.gated];
  // The message has the form "0/3 nodes are available: 1 reason, 2 reason. preemption: …".
  const [verdict = ''] = (condition.message ?? '').replace(/^\S+ nodes are available: /, '').split(/ preemption:/);
  const reasons = verdict.split(/, (?=\d)/);
  // Nearly every pod is kept off the control plane nodes. That's worth saying only when there are no other nodes.
  const relevant = reasons.length > 1 ? reasons.filter((reason) => !CONTROL_PLANE_TAINT.test(reason)) : reasons;
  return [[texts.unschedulable, ...relevant.flatMap((reason) => explainReason(reason) ?? [])].join(' ')];
}
