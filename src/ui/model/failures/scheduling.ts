/** Explains why a pod has no node, with one sentence for each reason that the scheduler reports. Pure. */
import { failureTexts } from '../../i18n/en/failures.ts';
import type { NodeObject, PodObject, Taint } from '../objects.ts';
import { explainBy, referenceRules, type Rule } from './messages.ts';

const CONTROL_PLANE_TAINT = /\{node-role\.kubernetes\.io\/control-plane:/;
const UNNAMED_TAINTS = /untolerated taint\(s\)/;

const tolerates = ({ tolerations = [] }: PodObject['spec'], taint: Taint): boolean =>
  tolerations.some(
    ({ key, operator, value = '', effect }) =>
      (!effect || effect === taint.effect) && (!key || key === taint.key) && (operator === 'Exists' || value === (taint.value ?? '')),
  );

/** Newer schedulers don't say which taints they mean. This names them from the nodes, as long as those still match the message. */
function withTaintKeys(reason: string, spec: PodObject['spec'], nodes: readonly NodeObject[]): string[] {
  if (!UNNAMED_TAINTS.test(reason)) return [reason];
  const keys = nodes
    .filter((node) => !node.spec?.unschedulable)
    .flatMap((node) => node.spec?.taints?.find((taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(spec, taint))?.key ?? []);
  if (keys.length !== Number.parseInt(reason)) return [reason];
  return [...new Set(keys)].map((key) =>
    reason.replace(/^\d+/, String(keys.filter((each) => each === key).length)).replace(/\(s\)\.?$/, () => ` {${key}: }`),
  );
}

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
    [UNNAMED_TAINTS, texts.someTaint(count)],
    [/cannot allocate all claims/, texts.devices],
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
export function explainScheduling({ spec, status }: PodObject, nodes: readonly NodeObject[] = []): string[] {
  const texts = failureTexts().scheduling;
  const condition = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (!condition) return [texts.unhandled(spec.schedulerName ?? 'default-scheduler')];
  if (condition.reason === 'SchedulingGated') return [texts.gated];
  // The message has the form "0/3 nodes are available: 1 reason, 2 reason. preemption: …".
  const [verdict = ''] = (condition.message ?? '')
    .replace(/^\S+ nodes are available: /, '')
    .split(/ (?:no new claims to deallocate|preemption:)/);
  const reasons = verdict.split(/, (?=\d)/).flatMap((reason) => withTaintKeys(reason, spec, nodes));
  // Nearly every pod is kept off the control plane nodes. That's worth saying only when there are no other nodes.
  const relevant = reasons.length > 1 ? reasons.filter((reason) => !CONTROL_PLANE_TAINT.test(reason)) : reasons;
  return [[texts.unschedulable, ...relevant.flatMap((reason) => explainReason(reason) ?? [])].join(' ')];
}
