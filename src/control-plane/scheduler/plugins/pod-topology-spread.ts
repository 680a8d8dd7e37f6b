/**
 * PodTopologySpread: spreads matching pods across zones, nodes or other domains. Hard constraints (DoNotSchedule) filter nodes, and soft
 * ones (ScheduleAnyway) score them. A pod without constraints gets the cluster's default soft constraints, by hostname and by zone.
 */
import type { Node, Pod } from '#api';
import { selectorFromLabelSelector, selectorFromMap, type LabelSelector, type Selector } from '#apimachinery';
import { findUntoleratedTaint, matchesNodeAffinity } from '#rules';
import type { ClusterEvent } from '../cluster-event.ts';
import { MAX_NODE_SCORE, unresolvable, unschedulable, type CycleState, type Handle, type Plugin } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';

interface Constraint {
  readonly maxSkew: number;
  readonly key: string;
  readonly selector: Selector;
  readonly minDomains: number;
  readonly honorAffinity: boolean;
  readonly honorTaints: boolean;
}
interface Counted {
  readonly constraint: Constraint;
  /** Matching pods per value of the topology key, over eligible nodes. */
  readonly counts: ReadonlyMap<string, number>;
  readonly countOn: (node: NodeInfo) => number;
}

/** The soft constraints with their domain counts. `ignored` has the nodes that lack a topology label. */
interface Soft {
  readonly counted: readonly (Counted & { readonly domains: number })[];
  readonly ignored: ReadonlySet<string>;
}

const NAME = 'PodTopologySpread';
const HOSTNAME = 'kubernetes.io/hostname';
const DEFAULT_CONSTRAINTS = [
  { maxSkew: 3, key: HOSTNAME },
  { maxSkew: 5, key: 'topology.kubernetes.io/zone' },
] as const;

function selectorOf(pod: Pod, labelSelector: LabelSelector | undefined, matchLabelKeys: readonly string[]): Selector {
  const labels = pod.metadata.labels ?? {};
  const expressions = matchLabelKeys.filter((key) => key in labels).map((key) => ({ key, operator: 'In', values: [labels[key]!] }));
  return selectorFromLabelSelector(
    labelSelector && { ...labelSelector, matchExpressions: [...(labelSelector.matchExpressions ?? []), ...expressions] },
  );
}

function constraintsOf(pod: Pod, whenUnsatisfiable: 'DoNotSchedule' | 'ScheduleAnyway'): Constraint[] {
  return (pod.spec?.topologySpreadConstraints ?? [])
    .filter((constraint) => constraint.whenUnsatisfiable === whenUnsatisfiable)
    .map((constraint) => ({
      maxSkew: constraint.maxSkew,
      key: constraint.topologyKey,
      selector: selectorOf(pod, constraint.labelSelector as LabelSelector | undefined, constraint.matchLabelKeys ?? []),
      minDomains: constraint.minDomains ?? 1,
      honorAffinity: (constraint.nodeAffinityPolicy ?? 'Honor') === 'Honor',
      honorTaints: constraint.nodeTaintsPolicy === 'Honor',
    }));
}

/** Returns the cluster's default constraints, which only apply to a pod that belongs to a Service, or to a controller of replicas. */
function defaultConstraints(pod: Pod, handle: Handle): Constraint[] {
  const namespace = pod.metadata.namespace ?? '';
  const labels: Record<string, string> = {};
  for (const service of handle.services.inNamespace(namespace)) {
    const selector = service.spec?.selector as Record<string, string> | undefined;
    if (selector && Object.keys(selector).length && selectorFromMap(selector).matches(pod.metadata.labels)) Object.assign(labels, selector);
  }
  const selector = handle.ownerSelectorOf(pod);
  if (!selector && !Object.keys(labels).length) return [];
  const merged = selectorFromLabelSelector({
    matchLabels: { ...labels, ...selector?.matchLabels },
    matchExpressions: selector?.matchExpressions ?? [],
  });
  return DEFAULT_CONSTRAINTS.map(({ maxSkew, key }) => ({
    maxSkew,
    key,
    selector: merged,
    minDomains: 1,
    honorAffinity: true,
    honorTaints: false,
  }));
}

/** A pod's own constraints only count the nodes that have all of their topology labels. */
const hasKeysOf =
  (constraints: readonly Constraint[]) =>
  ({ node }: NodeInfo): boolean =>
    constraints.every(({ key }) => key in (node.metadata.labels ?? {}));

const eligible = (constraint: Constraint, pod: Pod, node: Node): boolean =>
  constraint.key in (node.metadata.labels ?? {}) &&
  (!constraint.honorAffinity || matchesNodeAffinity(pod, node)) &&
  (!constraint.honorTaints || !findUntoleratedTaint(node.spec?.taints, pod.spec?.tolerations, ['NoSchedule', 'NoExecute']));

/** Returns a function that counts a node's pods that match the constraint. */
type Matching = (constraint: Constraint, pod: Pod) => (node: NodeInfo) => number;

/**
 * Creates a pod counter that caches each node's last result, since a workload's pods repeat the same selector. A changed node gets a new
 * NodeInfo, so the cache can't go stale.
 */
function memoizedMatching(): Matching {
  const last = new WeakMap<NodeInfo, { readonly question: string; readonly count: number }>();
  return ({ selector }, { metadata: { namespace } }) => {
    const question = JSON.stringify([namespace, selector.isEmpty, selector.requirements]);
    const isSelected = ({ metadata }: Pod): boolean =>
      !metadata.deletionTimestamp && metadata.namespace === namespace && selector.matches(metadata.labels);
    return (node) => {
      const known = last.get(node);
      if (known?.question === question) return known.count;
      const count = node.pods.filter(isSelected).length;
      last.set(node, { question, count });
      return count;
    };
  };
}

function countOver(matching: Matching, constraint: Constraint, pod: Pod, nodes: readonly NodeInfo[]): Counted {
  const counts = new Map<string, number>();
  const countOn = matching(constraint, pod);
  for (const info of nodes) {
    if (!eligible(constraint, pod, info.node)) continue;
    const value = info.node.metadata.labels![constraint.key]!;
    counts.set(value, (counts.get(value) ?? 0) + countOn(info));
  }
  return { constraint, counts, countOn };
}

/** The lowest pod count in any domain, or 0 if there are fewer than minDomains. */
function minimumOf({ constraint, counts }: Counted): number {
  return counts.size < constraint.minDomains ? 0 : Math.min(...counts.values());
}

/**
 * The queueing hint for pod events: whether one of `pod`'s hard constraints selects the pod in the event. Changes to other pods can't make
 * `pod` schedulable.
 */
const isCounted = (pod: Pod, { old, object }: ClusterEvent): boolean =>
  constraintsOf(pod, 'DoNotSchedule').some(({ selector }) =>
    [old, object].some((other) => other && other.metadata.namespace === pod.metadata.namespace && selector.matches(other.metadata.labels)),
  );

export function podTopologySpread(handle: Handle): Plugin {
  const matching = memoizedMatching();
  const hardOf = (state: CycleState): Counted[] => state.get(`${NAME}/filter`) as Counted[];
  const softOf = (state: CycleState): Soft => state.get(`${NAME}/score`) as Soft;
  return {
    name: NAME,
    interests: [
      { resource: 'AssignedPod', actions: ['Add', 'Update', 'Delete'], hint: isCounted },
      { resource: 'Node', actions: ['Add', 'Update', 'Delete'] },
    ],
    preFilter(state, pod, nodes) {
      const constraints = constraintsOf(pod, 'DoNotSchedule');
      const labeled = nodes.filter(hasKeysOf(constraints));
      state.set(
        `${NAME}/filter`,
        constraints.map((constraint) => countOver(matching, constraint, pod, labeled)),
      );
      return undefined;
    },
    filter(state, pod, { node }) {
      for (const counted of hardOf(state)) {
        const { constraint, counts } = counted;
        const value = node.metadata.labels?.[constraint.key];
        if (value === undefined) return unresolvable("node(s) didn't match pod topology spread constraints (missing required label)");
        const self = constraint.selector.matches(pod.metadata.labels) ? 1 : 0;
        if ((counts.get(value) ?? 0) + self - minimumOf(counted) > constraint.maxSkew)
          return unschedulable("node(s) didn't match pod topology spread constraints");
      }
      return undefined;
    },
    preScore(state, pod, feasible, nodes) {
      const hasOwn = Boolean(pod.spec?.topologySpreadConstraints?.length);
      const constraints = hasOwn ? constraintsOf(pod, 'ScheduleAnyway') : defaultConstraints(pod, handle);
      if (!constraints.length) return { code: 'Skip', reasons: [] };
      const hasAll = hasKeysOf(constraints);
      // With explicit constraints, a node that lacks one of their topology labels scores 0.
      const scored = hasOwn ? feasible.filter(hasAll) : feasible;
      const counted = constraints.map((constraint) => {
        const { counts, countOn } = countOver(matching, constraint, pod, hasOwn ? nodes.filter(hasAll) : nodes);
        const domains = new Set(scored.flatMap(({ node }) => node.metadata.labels?.[constraint.key] ?? []));
        return { constraint, counts, countOn, domains: constraint.key === HOSTNAME ? scored.length : domains.size };
      });
      state.set(`${NAME}/score`, { counted, ignored: new Set(feasible.filter((node) => hasOwn && !hasAll(node)).map(({ name }) => name)) });
      return undefined;
    },
    score(state, _pod, info) {
      const { counted, ignored } = softOf(state);
      if (ignored.has(info.name)) return 0;
      let score = 0;
      for (const { constraint, counts, countOn, domains } of counted) {
        const value = info.node.metadata.labels?.[constraint.key];
        if (value === undefined) continue;
        const pods = constraint.key === HOSTNAME ? countOn(info) : (counts.get(value) ?? 0);
        score += pods * Math.log(domains + 2) + (constraint.maxSkew - 1);
      }
      return Math.round(score);
    },
    /** Inverts and scales the scores, so that nodes with fewer matching pods score higher. */
    normalizeScore(state, _pod, scores) {
      const { ignored } = softOf(state);
      const values = [...scores].filter(([node]) => !ignored.has(node)).map(([, score]) => score);
      const [min, max] = [Math.min(...values), Math.max(...values)];
      for (const [node, score] of scores)
        if (ignored.has(node)) scores.set(node, 0);
        else scores.set(node, max === 0 ? MAX_NODE_SCORE : Math.floor((MAX_NODE_SCORE * (max + min - score)) / max));
    },
  };
}
