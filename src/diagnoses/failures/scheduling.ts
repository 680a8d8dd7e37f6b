/** Explains why a pod has no node. The scheduler's message says which rules apply, and the nodes and pods supply the facts. Pure. */
import { CONTROL_PLANE_ROLE } from '#releases';
import { hasSchedulerReason, isControlPlaneNode, isTolerated, schedulerVerdictOf, taintText, type SchedulerReason } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import { isActive } from '../cluster-summary.ts';
import { keyOf, type NodeObject, type PodObject } from '../objects.ts';
import { claimsOf, diagnoseClaim, explainTaken } from './claim.ts';
import { codeList, diagnosisOf, type Diagnosis, type Facts } from './diagnosis.ts';
import { explainZone } from './disk.ts';
import { amountText, unrequestedOn, requestOf, unmetLabels, untoleratedTaint } from './node-fit.ts';
import { diagnoseNode, isDownEverywhere } from './node.ts';

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' } as const;

/**
 * Scheduling constraints that are only recognized in the scheduler's message, and not checked against the nodes here. Each entry has the
 * reason's type, which is also the key of its explanation, and the API field that sets the constraint.
 */
const RULES = [
  ['hostPort', 'hostPort'],
  ['antiAffinity', 'podAntiAffinity'],
  ['affinity', 'podAffinity'],
  ['spread', 'topologySpreadConstraints'],
  ['volumeNode', 'PersistentVolume.spec.nodeAffinity'],
] as const;

const rulesIn = (reasons: readonly SchedulerReason[]): (typeof RULES)[number][] =>
  RULES.filter(([type]) => hasSchedulerReason(reasons, type));

interface Obstacle {
  readonly type: 'cordoned' | 'notReady' | 'taint' | 'resource' | 'rule';
  /** The name of the taint or resource that rules these nodes out. */
  readonly detail: string;
  readonly nodes: NodeObject[];
}

/** A pod that the scheduler has rejected. */
interface Rejection {
  readonly pod: PodObject;
  readonly reasons: readonly SchedulerReason[];
  readonly nodes: readonly NodeObject[];
  readonly pods: readonly PodObject[];
}

function obstacleOn(node: NodeObject, { pod, pods, reasons }: Rejection): readonly [Obstacle['type'], string] {
  if (node.spec?.unschedulable && !isTolerated(CORDON, pod.spec.tolerations)) return ['cordoned', ''];
  const taint = untoleratedTaint(pod, node);
  if (taint) return /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(taint.key) ? ['notReady', ''] : ['taint', taintText(taint)];
  const scarce = reasons
    .filter(({ type }) => type === 'insufficient')
    .map(({ name }) => name)
    .find((resource) => requestOf(pod, resource) > unrequestedOn(node, pods, resource));
  return scarce ? ['resource', scarce] : ['rule', ''];
}

/** Groups the nodes that the pod selects by what rules them out. */
function obstaclesOf(rejection: Rejection): Obstacle[] {
  const { pod, nodes } = rejection;
  const selected = nodes.filter((node) => unmetLabels(pod, node).length === 0);
  // Leave out the tainted control plane nodes unless there are no others. Nearly every pod is kept off them, so that explains nothing.
  const workers = selected.filter((node) => untoleratedTaint(pod, node)?.key !== CONTROL_PLANE_ROLE);
  const obstacles: Obstacle[] = [];
  for (const node of workers.length > 0 ? workers : selected) {
    const [type, detail] = obstacleOn(node, rejection);
    const same = obstacles.find((each) => each.type === type && each.detail === detail);
    if (same) same.nodes.push(node);
    else obstacles.push({ type, detail, nodes: [node] });
  }
  return obstacles;
}

const namesOf = ({ nodes }: Obstacle): string => codeList(nodes.map(({ metadata }) => metadata.name));

function shortageOf({ detail, nodes }: Obstacle, { pod, pods }: Rejection): { request: string; left: string; isEven: boolean } {
  const { amounts } = failureTexts().scheduling;
  const amount = amountText(detail, requestOf(pod, detail));
  const left = nodes.map((node) => unrequestedOn(node, pods, detail));
  return {
    request: detail === 'cpu' || detail === 'memory' ? amounts[detail](amount) : amounts.other(amount, detail),
    left: amountText(detail, Math.max(...left)),
    isEven: new Set(left).size === 1,
  };
}

function explainShortage(obstacle: Obstacle, rejection: Rejection): string {
  const texts = failureTexts().scheduling;
  const { name } = rejection.pod.metadata;
  const { request, left, isEven } = shortageOf(obstacle, rejection);
  if (obstacle.nodes.length === 1) return texts.shortOnNode(name, request, namesOf(obstacle), left);
  const workers = rejection.nodes.filter((node) => !isControlPlaneNode(node));
  const isEveryWorker = workers.every((node) => obstacle.nodes.includes(node));
  const isOnlyWorkers = !obstacle.nodes.some(isControlPlaneNode);
  if (!isEveryWorker || !isOnlyWorkers) return texts.shortOnSuitable(name, request, left);
  return isEven ? texts.shortOnEach(name, request, left) : texts.shortOnWorkers(name, request, left);
}

function clauseOf(obstacle: Obstacle, rejection: Rejection): string | undefined {
  const { clauses } = failureTexts().scheduling;
  const { type, detail, nodes } = obstacle;
  const names = namesOf(obstacle);
  if (type === 'cordoned' || type === 'notReady') return clauses[type](names, nodes.length);
  if (type === 'taint') return clauses.taint(detail, names);
  if (type === 'rule') {
    const fields = rulesIn(rejection.reasons).map(([, field]) => field);
    return fields.length > 0 ? clauses.rule(codeList(fields), names) : undefined;
  }
  const { request, left } = shortageOf(obstacle, rejection);
  return detail === 'pods' ? clauses.full(names) : clauses.short(request, left, names);
}

/**
 * Explains why no node fits the pod. Returns undefined if the nodes have changed since the scheduler's message, so that the pod may fit
 * now.
 */
function explainObstacles(obstacles: readonly Obstacle[], rejection: Rejection): string | undefined {
  const texts = failureTexts().scheduling;
  const { pod, nodes, reasons } = rejection;
  const { name } = pod.metadata;
  if (obstacles.length === 0) return texts.noLabel(name, [...new Set(nodes.flatMap((node) => unmetLabels(pod, node)))].join());
  const only = obstacles.length === 1 ? obstacles[0] : undefined;
  if (only?.type === 'taint') return texts.untolerated(name, only.detail, namesOf(only));
  if (only?.type === 'resource' && only.detail !== 'pods') return `${explainShortage(only, rejection)} ${texts.makeRoom}`;
  const rules = rulesIn(reasons);
  if (only?.type === 'rule' && rules.length === 1) return texts[rules[0]![0]](only.nodes.length);
  const clauses = obstacles.map((obstacle) => clauseOf(obstacle, rejection));
  if (clauses.includes(undefined)) return undefined;
  return (
    texts.noFit(name, clauses.join(texts.clauses.and)) + (obstacles.some(({ type }) => type === 'cordoned') ? ` ${texts.uncordon}` : '')
  );
}

/** Explains a reason that doesn't depend on the node. */
function explainForAllNodes({ type, name }: SchedulerReason): string | undefined {
  const { scheduling, config } = failureTexts();
  if (type === 'noNodes' || type === 'devices') return scheduling[type];
  if (type === 'claimGone') return scheduling.claimGone(name);
  return type === 'claimMissing' ? config.missing('PersistentVolumeClaim', name) : undefined;
}

export function diagnoseUnscheduled(pod: PodObject, facts: Facts): Diagnosis[] {
  const texts = failureTexts().scheduling;
  const { name } = pod.metadata;
  const about = (text: string | undefined): Diagnosis[] =>
    text ? [diagnosisOf(text, 'Pod', pod, { show: 'scheduling', pod: keyOf(pod) })] : [];
  const { schedulerName = 'default-scheduler' } = pod.spec;
  const isDefault = schedulerName === 'default-scheduler';
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (pod.spec.schedulingGates?.length) return about(texts.gated);
  if (isDefault && isDownEverywhere('kube-scheduler', facts)) return about(texts.schedulerDown(name));
  if (!condition && !isDefault) return about(texts.noScheduler(name, schedulerName));
  if (!condition) return isActive(facts.machines.values(), 'kube-scheduler') ? [] : about(texts.unhandled(schedulerName));
  const { reasons } = schedulerVerdictOf(pod);
  if (hasSchedulerReason(reasons, 'claimUnbound'))
    return [...claimsOf(pod, facts).flatMap((claim) => diagnoseClaim(claim, facts)), ...about(texts.unbound)];
  const taken = hasSchedulerReason(reasons, 'claimTaken') ? explainTaken(pod, facts) : undefined;
  const general = taken ?? reasons.map(explainForAllNodes).find(Boolean);
  const [nodes, pods] = [facts.list<NodeObject>('Node'), facts.list<PodObject>('Pod')];
  if (general || !nodes?.length || !pods) return about(general);
  const rejection = { pod, nodes, pods, reasons };
  const obstacles = obstaclesOf(rejection);
  const notReady = obstacles.find(({ type }) => type === 'notReady')?.nodes[0];
  const zone = hasSchedulerReason(reasons, 'volumeNode') ? explainZone(pod, facts) : undefined;
  return [...about(zone), ...about(explainObstacles(obstacles, rejection)), ...(notReady ? diagnoseNode(notReady, facts).slice(0, 1) : [])];
}
