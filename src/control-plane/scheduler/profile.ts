/** A scheduling profile, which calls its enabled plugins at each extension point (kube-scheduler's framework/runtime). */
import type { Pod } from '#api';
import { availableIn } from '#releases';
import {
  MAX_NODE_SCORE,
  type CycleState,
  type EventInterest,
  type Handle,
  type Plugin,
  type PluginRegistration,
  type PluginStatus,
  type QueuedPod,
} from './framework.ts';
import { nodeInfoOf, type NodeInfo } from './node-info.ts';
import { podKey } from './nominator.ts';

/** A node's total score and each plugin's weighted share of it, so that the page can explain why a node was chosen. */
export interface NodeScore {
  readonly name: string;
  readonly total: number;
  readonly byPlugin: Readonly<Record<string, number>>;
}

export interface FilterOutcome {
  readonly feasible: readonly NodeInfo[];
  readonly rejected: ReadonlyMap<string, PluginStatus>;
  /** Set if a preFilter plugin rejected the pod. */
  readonly preFilterMessage: string;
  readonly rejectedBy: ReadonlySet<string>;
}

/** Runs the plugins configured for one scheduler name. */
export interface Profile {
  readonly schedulerName: string;
  readonly filters: readonly string[];
  compare(a: QueuedPod, b: QueuedPod): number;
  preEnqueue(pod: Pod): PluginStatus | undefined;
  interestsOf(plugin: string): readonly EventInterest[];
  /** Runs preFilter once, and then filter for each node. */
  filter(state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): FilterOutcome;
  /** Runs preScore, score and normalizeScore, and applies the weights. The results are in the order of `feasible`. */
  score(state: CycleState, pod: Pod, feasible: readonly NodeInfo[], nodes: readonly NodeInfo[]): NodeScore[];
  postFilter(
    state: CycleState,
    pod: Pod,
    rejected: ReadonlyMap<string, PluginStatus>,
  ): Promise<{ nominatedNodeName?: string; message: string }>;
  reserve(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  unreserve(state: CycleState, pod: Pod, nodeName: string): void;
  permit(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  bind(state: CycleState, pod: Pod, nodeName: string): Promise<PluginStatus | undefined>;
}

const named = (plugin: Plugin, status: PluginStatus): PluginStatus => Object.assign({}, status, { plugin: plugin.name });

function filterNode(filters: readonly Plugin[], state: CycleState, pod: Pod, node: NodeInfo): PluginStatus | undefined {
  for (const plugin of filters) {
    const status = plugin.filter!(state, pod, node);
    if (status) return named(plugin, status);
  }
  return undefined;
}

/** Runs preFilter, then filter for every node, or just for `only`. */
function runFilters(enabled: readonly Plugin[], state: CycleState, pod: Pod, nodes: readonly NodeInfo[], only?: NodeInfo): FilterOutcome {
  const rejected = new Map<string, PluginStatus>();
  const rejectedBy = new Set<string>();
  const fail = (status: PluginStatus): FilterOutcome => {
    for (const node of nodes) rejected.set(node.name, status);
    return { feasible: [], rejected, preFilterMessage: status.reasons.join(', '), rejectedBy: new Set([status.plugin ?? '']) };
  };
  let allowed: Set<string> | undefined;
  const restricting: string[] = [];
  for (const plugin of enabled) {
    const result = plugin.preFilter?.(state, pod, nodes);
    if (result?.status) return fail(named(plugin, result.status));
    if (!result?.nodeNames) continue;
    restricting.push(plugin.name);
    const names = result.nodeNames;
    allowed = new Set([...names].filter((name) => !allowed || allowed.has(name)));
  }
  const filters = enabled.filter((plugin) => plugin.filter);
  const feasible: NodeInfo[] = [];
  for (const node of only ? [only] : nodes) {
    const status: PluginStatus | undefined =
      allowed && !allowed.has(node.name)
        ? {
            code: 'UnschedulableAndUnresolvable',
            reasons: [`node(s) didn't satisfy plugin(s) [${restricting.join(' ')}]`],
            plugin: restricting[0] ?? '',
          }
        : filterNode(filters, state, pod, node);
    if (!status) feasible.push(node);
    else {
      rejected.set(node.name, status);
      rejectedBy.add(status.plugin ?? '');
    }
  }
  return { feasible, rejected, preFilterMessage: '', rejectedBy };
}

function runScores(
  enabled: readonly Plugin[],
  weights: ReadonlyMap<string, number>,
  state: CycleState,
  pod: Pod,
  feasible: readonly NodeInfo[],
  nodes: readonly NodeInfo[],
): NodeScore[] {
  const totals = feasible.map(({ name }) => ({ name, total: 0, byPlugin: {} as Record<string, number> }));
  for (const plugin of enabled) {
    if (!plugin.score || plugin.preScore?.(state, pod, feasible, nodes)?.code === 'Skip') continue;
    const scores = new Map(feasible.map((node) => [node.name, plugin.score!(state, pod, node)]));
    plugin.normalizeScore?.(state, pod, scores);
    for (const total of totals) {
      const score = scores.get(total.name)!;
      if (score < 0 || score > MAX_NODE_SCORE)
        throw new Error(
          `plugin "${plugin.name}" returns an invalid score ${score}, it should in the range of [0, ${MAX_NODE_SCORE}] after normalizing`,
        );
      const weighted = score * (weights.get(plugin.name) ?? 1);
      total.byPlugin[plugin.name] = weighted;
      total.total += weighted;
    }
  }
  return totals;
}

/** Builds a profile from its plugins. Throws unless exactly one plugin sorts the queue and at least one binds. */
export function createProfile(schedulerName: string, registry: readonly PluginRegistration[], handle: Omit<Handle, 'check'>): Profile {
  const weights = new Map(registry.map(({ name, weight = 1 }) => [name, weight]));
  /** Returns the cluster state with the node's nominated pods of equal or higher priority added, or undefined if there are none. */
  const withNominated = (
    pod: Pod,
    node: NodeInfo,
    nodes: readonly NodeInfo[],
  ): { node: NodeInfo; nodes: readonly NodeInfo[] } | undefined => {
    const waiting = handle
      .nominated(node.name)
      .filter((other) => podKey(other) !== podKey(pod) && (other.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0));
    if (waiting.length === 0) return undefined;
    const fuller = nodeInfoOf(node.node, [...node.pods, ...waiting]);
    return { node: fuller, nodes: nodes.map((other) => (other.name === node.name ? fuller : other)) };
  };
  const checkAlone = (pod: Pod, node: NodeInfo, nodes: readonly NodeInfo[]): PluginStatus | undefined =>
    runFilters(enabled, new Map(), pod, nodes, node).rejected.get(node.name);
  /** Checks that a pod fits a node both with and without the pods nominated for that node, since those may end up elsewhere. */
  const check: Handle['check'] = (pod, node, nodes) => {
    const fuller = withNominated(pod, node, nodes);
    return (fuller && checkAlone(pod, fuller.node, fuller.nodes)) ?? checkAlone(pod, node, nodes);
  };
  const enabled = availableIn(handle.release, registry).map(({ build }) => build({ ...handle, check }));
  const sorters = enabled.filter((plugin) => plugin.compare);
  if (sorters.length !== 1)
    throw new Error(`only one queue sort plugin required for profile with scheduler name "${schedulerName}", but got ${sorters.length}`);
  if (!enabled.some((plugin) => plugin.bind))
    throw new Error(`at least one bind plugin is needed for profile with scheduler name "${schedulerName}"`);
  const firstOf = (run: (plugin: Plugin) => PluginStatus | undefined): PluginStatus | undefined => {
    for (const plugin of enabled) {
      const status = run(plugin);
      if (status) return named(plugin, status);
    }
    return undefined;
  };
  return {
    schedulerName,
    filters: enabled.filter((plugin) => plugin.filter).map(({ name }) => name),
    compare: (a, b) => sorters[0]!.compare!(a, b),
    preEnqueue: (pod) => firstOf((plugin) => plugin.preEnqueue?.(pod)),
    interestsOf: (name) => enabled.find((plugin) => plugin.name === name)?.interests ?? [],
    filter(state, pod, nodes) {
      const outcome = runFilters(enabled, state, pod, nodes);
      const rejected = new Map(outcome.rejected);
      for (const node of outcome.feasible) {
        const fuller = withNominated(pod, node, nodes);
        const status = fuller && checkAlone(pod, fuller.node, fuller.nodes);
        if (status) rejected.set(node.name, status);
      }
      if (rejected.size === outcome.rejected.size) return outcome;
      const feasible = outcome.feasible.filter(({ name }) => !rejected.has(name));
      return { ...outcome, feasible, rejected, rejectedBy: new Set([...rejected.values()].map(({ plugin = '' }) => plugin)) };
    },
    score: (state, pod, feasible, nodes) => runScores(enabled, weights, state, pod, feasible, nodes),
    async postFilter(state, pod, rejected) {
      const messages: string[] = [];
      for (const plugin of enabled) {
        const result = await plugin.postFilter?.(state, pod, rejected);
        if (result?.nominatedNodeName || result?.isError) return result;
        if (result) messages.push(result.message);
      }
      return { message: messages.join(', ') };
    },
    reserve: (state, pod, nodeName) => firstOf((plugin) => plugin.reserve?.(state, pod, nodeName)),
    unreserve: (state, pod, nodeName) => [...enabled].reverse().forEach((plugin) => plugin.unreserve?.(state, pod, nodeName)),
    permit: (state, pod, nodeName) => firstOf((plugin) => plugin.permit?.(state, pod, nodeName)),
    async bind(state, pod, nodeName) {
      for (const plugin of enabled) {
        const status = await plugin.preBind?.(state, pod, nodeName);
        if (status) return named(plugin, status);
      }
      for (const plugin of enabled) {
        const status = await plugin.bind?.(state, pod, nodeName);
        if (status?.code === 'Skip') continue;
        if (status) return named(plugin, status);
        if (plugin.bind) break;
      }
      for (const plugin of enabled) plugin.postBind?.(state, pod, nodeName);
      return undefined;
    },
  };
}
