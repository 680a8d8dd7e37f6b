/**
 * InterPodAffinity: places a pod near or away from other pods, by topology domain. Existing pods' required anti-affinity also filters
 * nodes, and their preferences affect the score.
 */
import type { Namespace, Pod } from '#api';
import { selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import type { Lister } from '#client';
import type { ClusterEvent } from '../cluster-event.ts';
import { MAX_NODE_SCORE, unschedulable, type Handle, type Plugin } from '../framework.ts';
import { hasPodAffinity, type NodeInfo } from '../node-info.ts';

type PodAffinity = NonNullable<NonNullable<NonNullable<Pod['spec']>['affinity']>['podAffinity']>;
type Term = NonNullable<PodAffinity['requiredDuringSchedulingIgnoredDuringExecution']>[number];

const NAME = 'InterPodAffinity';
/** Weight of the required affinity of existing pods in scores (hardPodAffinityWeight). */
const HARD_AFFINITY_WEIGHT = 1;

/** Whether an affinity term of the pod `owner` selects the pod `other`. */
type Selects = (term: Term, owner: Pod, other: Pod) => boolean;

/**
 * Builds the test of whether an affinity term selects a pod. A term applies to the namespaces that it lists or selects, and by default to
 * its own pod's namespace.
 */
const selectsIn =
  (namespaces: Lister<Namespace>): Selects =>
  ({ namespaces: names, namespaceSelector, labelSelector }, owner, other) => {
    const namespace = other.metadata.namespace ?? '';
    const isNamed = names?.length || namespaceSelector ? names?.includes(namespace) : namespace === (owner.metadata.namespace ?? '');
    const isChosen = (): boolean =>
      namespaceSelector !== undefined &&
      selectorFromLabelSelector(namespaceSelector as LabelSelector).matches(namespaces.get(namespace)?.metadata.labels);
    return (isNamed || isChosen()) && selectorFromLabelSelector(labelSelector as LabelSelector | undefined).matches(other.metadata.labels);
  };

const requiredAffinity = (pod: Pod): readonly Term[] =>
  pod.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
const requiredAntiAffinity = (pod: Pod): readonly Term[] =>
  pod.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

/** Returns a node's topology domain as `key=value`, or undefined if the node lacks that label. */
const domainOf = (node: NodeInfo, key: string): string | undefined => {
  const value = node.node.metadata.labels?.[key];
  return value === undefined ? undefined : `${key}=${value}`;
};

/** Returns the pods on a node that can affect `pod`. If `pod` has no affinity terms of its own, only pods with affinity terms can. */
const podsThatMatter = (pod: Pod, node: NodeInfo): readonly Pod[] => (hasPodAffinity(pod) ? node.pods : node.podsWithAffinity);

interface Counts {
  /** Domains where an existing pod's anti-affinity forbids this pod. */
  readonly forbidden: ReadonlySet<string>;
  /** Domains with pods that this pod wants to be away from. */
  readonly avoided: ReadonlySet<string>;
  /** For each required affinity term, the domains that have a pod matching all of the terms. */
  readonly wanted: readonly ReadonlySet<string>[];
}

function countsOf(selects: Selects, pod: Pod, nodes: readonly NodeInfo[]): Counts {
  const forbidden = new Set<string>();
  const avoided = new Set<string>();
  const affinity = requiredAffinity(pod);
  const wanted = affinity.map(() => new Set<string>());
  for (const node of nodes) {
    for (const other of podsThatMatter(pod, node)) {
      const put = (set: Set<string>, term: Term): void => {
        const domain = domainOf(node, term.topologyKey);
        if (domain !== undefined) set.add(domain);
      };
      for (const term of requiredAntiAffinity(other)) if (selects(term, other, pod)) put(forbidden, term);
      for (const term of requiredAntiAffinity(pod)) if (selects(term, pod, other)) put(avoided, term);
      if (affinity.length && affinity.every((term) => selects(term, pod, other))) affinity.forEach((term, at) => put(wanted[at]!, term));
    }
  }
  return { forbidden, avoided, wanted };
}

function satisfiesAffinity(selects: Selects, pod: Pod, node: NodeInfo, { wanted }: Counts): boolean {
  const terms = requiredAffinity(pod);
  const domains = terms.map((term) => domainOf(node, term.topologyKey));
  if (domains.includes(undefined)) return false;
  if (terms.every((_term, at) => wanted[at]!.has(domains[at]!))) return true;
  // Also allow the first pod of a group: no existing pod matches its terms yet, but it matches them itself.
  return wanted.every((set) => set.size === 0) && terms.every((term) => selects(term, pod, pod));
}

function preferences(pod: Pod): { term: Term; weight: number }[] {
  const { podAffinity, podAntiAffinity } = pod.spec?.affinity ?? {};
  return [
    ...(podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) => ({
      term: podAffinityTerm,
      weight,
    })),
    ...(podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) => ({
      term: podAffinityTerm,
      weight: -weight,
    })),
  ];
}

function scoresByDomain(selects: Selects, pod: Pod, nodes: readonly NodeInfo[]): Map<string, number> {
  const scores = new Map<string, number>();
  const own = preferences(pod);
  for (const node of nodes) {
    for (const other of podsThatMatter(pod, node)) {
      const add = (term: Term, weight: number): void => {
        const domain = domainOf(node, term.topologyKey);
        if (domain !== undefined) scores.set(domain, (scores.get(domain) ?? 0) + weight);
      };
      for (const { term, weight } of own) if (selects(term, pod, other)) add(term, weight);
      for (const { term, weight } of preferences(other)) if (selects(term, other, pod)) add(term, weight);
      for (const term of requiredAffinity(other)) if (selects(term, other, pod)) add(term, HARD_AFFINITY_WEIGHT);
    }
  }
  return scores;
}

/** The queueing hint: a pod that satisfies an affinity term has appeared, or an anti-affinity conflict has gone. */
function mayHelp(selects: Selects, pod: Pod, { action, old, object }: ClusterEvent): boolean {
  const other = object as Pod;
  const attracts = requiredAffinity(pod).some((term) => selects(term, pod, other));
  const repels = (one: Pod): boolean =>
    requiredAntiAffinity(pod).some((term) => selects(term, pod, one)) || requiredAntiAffinity(one).some((term) => selects(term, one, pod));
  if (action === 'Delete') return repels(other);
  return attracts || (action === 'Update' && repels((old as Pod | undefined) ?? other) && !repels(other));
}

export function interPodAffinity({ namespaces }: Handle): Plugin {
  const selects = selectsIn(namespaces);
  return {
    name: NAME,
    interests: [
      { resource: 'AssignedPod', actions: ['Add', 'Update', 'Delete'], hint: (pod, event) => mayHelp(selects, pod, event) },
      { resource: 'Node', actions: ['Add', 'Update'] },
    ],
    preFilter(state, pod, nodes) {
      state.set(`${NAME}/filter`, countsOf(selects, pod, nodes));
      return undefined;
    },
    filter(state, pod, node) {
      const counts = state.get(`${NAME}/filter`) as Counts;
      if (requiredAffinity(pod).length && !satisfiesAffinity(selects, pod, node, counts))
        return { code: 'UnschedulableAndUnresolvable', reasons: ["node(s) didn't match pod affinity rules"] };
      if (requiredAntiAffinity(pod).some((term) => counts.avoided.has(domainOf(node, term.topologyKey) ?? '')))
        return unschedulable("node(s) didn't match pod anti-affinity rules");
      if (counts.forbidden.size === 0) return undefined;
      const labels = Object.entries(node.node.metadata.labels ?? {});
      if (labels.some(([key, value]) => counts.forbidden.has(`${key}=${value}`)))
        return unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");
      return undefined;
    },
    preScore(state, pod, _feasible, nodes) {
      const scores = scoresByDomain(selects, pod, nodes);
      if (!scores.size) return { code: 'Skip', reasons: [] };
      state.set(`${NAME}/score`, scores);
      return undefined;
    },
    score(state, _pod, node) {
      const scores = state.get(`${NAME}/score`) as Map<string, number>;
      return Object.entries(node.node.metadata.labels ?? {}).reduce((sum, [key, value]) => sum + (scores.get(`${key}=${value}`) ?? 0), 0);
    },
    normalizeScore(_state, _pod, scores) {
      const values = [...scores.values()];
      const [min, max] = [Math.min(...values), Math.max(...values)];
      for (const [node, score] of scores) scores.set(node, max === min ? 0 : Math.floor((MAX_NODE_SCORE * (score - min)) / (max - min)));
    },
  };
}
