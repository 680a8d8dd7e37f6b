/** The scheduling framework (KEP-624): the extension points that plugins implement, and their statuses. Names follow kube-scheduler. */
import type { Lister, RestClient } from '#client';
import type { Namespace, Pod, PodDisruptionBudget, Service } from '#api';
import type { LabelSelector } from '#apimachinery';
import type { Availability, Release } from '#releases';
import type { ClusterEvent } from './cluster-event.ts';
import type { NodeInfo } from './node-info.ts';
import type { Storage } from './storage.ts';

/** Why a plugin didn't succeed. UnschedulableAndUnresolvable means that preempting pods on the node wouldn't help. */
export type StatusCode = 'Unschedulable' | 'UnschedulableAndUnresolvable' | 'Wait' | 'Skip' | 'Error';

/** An unsuccessful result. On success, a plugin returns undefined instead. The framework fills in `plugin`. */
export interface PluginStatus {
  readonly code: StatusCode;
  readonly reasons: readonly string[];
  readonly plugin?: string;
}

/** Data that plugins keep during one pod's scheduling cycle, by plugin name. */
export type CycleState = Map<string, unknown>;

/** The result of preFilter. A `status` rejects the pod, and `nodeNames` limits the nodes to filter. */
export interface PreFilterResult {
  readonly status?: PluginStatus;
  readonly nodeNames?: ReadonlySet<string>;
}

/**
 * A kind of cluster event that may make a pod schedulable after this plugin has rejected it. `hint` says whether a given event helps a
 * given pod (kube-scheduler's QueueingHint).
 */
export interface EventInterest {
  readonly resource: ClusterEvent['resource'];
  readonly actions: readonly ClusterEvent['action'][];
  readonly hint?: (pod: Pod, event: ClusterEvent) => boolean;
}

/** The result of postFilter: the node on which preemption made room for the pod, or a message that says why it couldn't. */
export interface PostFilterResult {
  readonly nominatedNodeName?: string;
  readonly message: string;
  /** Whether the plugin failed, in which case no later postFilter plugin runs. */
  readonly isError?: boolean;
}

/** A scheduler plugin, which implements any subset of the extension points. Filters and scores are pure functions of their arguments. */
export interface Plugin {
  readonly name: string;
  readonly interests?: readonly EventInterest[];
  preEnqueue?(pod: Pod): PluginStatus | undefined;
  /** Orders the queue, with a negative result putting `a` first. Only one plugin in a profile may implement it. */
  compare?(a: QueuedPod, b: QueuedPod): number;
  preFilter?(state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): PreFilterResult | undefined;
  filter?(state: CycleState, pod: Pod, node: NodeInfo): PluginStatus | undefined;
  postFilter?(state: CycleState, pod: Pod, rejected: ReadonlyMap<string, PluginStatus>): Promise<PostFilterResult>;
  /**
   * Prepares for scoring. Returning Skip excludes the plugin from this cycle's scoring. `feasible` has the nodes to score, and `nodes` has
   * all nodes.
   */
  preScore?(state: CycleState, pod: Pod, feasible: readonly NodeInfo[], nodes: readonly NodeInfo[]): PluginStatus | undefined;
  score?(state: CycleState, pod: Pod, node: NodeInfo): number;
  /** Scales raw scores to the range from 0 to 100, in place. */
  normalizeScore?(state: CycleState, pod: Pod, scores: Map<string, number>): void;
  reserve?(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  unreserve?(state: CycleState, pod: Pod, nodeName: string): void;
  permit?(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  preBind?(state: CycleState, pod: Pod, nodeName: string): Promise<PluginStatus | undefined>;
  bind?(state: CycleState, pod: Pod, nodeName: string): Promise<PluginStatus | undefined>;
  postBind?(state: CycleState, pod: Pod, nodeName: string): void;
}

export interface QueuedPod {
  readonly pod: Pod;
  /** When the pod was first queued, in monotonic milliseconds. */
  readonly initialMs: number;
  /** When the pod was last queued, in monotonic milliseconds. */
  readonly queuedMs: number;
  readonly attempts: number;
  /** The plugins that rejected the pod in its last attempt. It's empty if that attempt ended with an error. */
  readonly unschedulablePlugins: ReadonlySet<string>;
}

/** The scheduler state and services available to plugins. */
export interface Handle {
  readonly release: Release;
  readonly client: RestClient;
  readonly wallMs: () => number;
  readonly nodes: () => readonly NodeInfo[];
  readonly services: Lister<Service>;
  /** The selector of the pod's ReplicaSet, StatefulSet or ReplicationController. */
  readonly ownerSelectorOf: (pod: Pod) => LabelSelector | undefined;
  readonly namespaces: Lister<Namespace>;
  readonly budgets: Lister<PodDisruptionBudget>;
  readonly storage: Storage;
  /** Runs preFilter and filter for one node in a hypothetical cluster state. Returns undefined if the pod fits. */
  readonly check: (pod: Pod, node: NodeInfo, nodes: readonly NodeInfo[]) => PluginStatus | undefined;
  /** Returns the pending pods nominated for a node. */
  readonly nominated: (nodeName: string) => readonly Pod[];
  /** Records a Preempted Event. */
  readonly preempted: (victim: Pod, by: Pod, nodeName: string) => void;
}

export interface PluginRegistration extends Availability {
  readonly name: string;
  /** The weight of the plugin's score. It defaults to 1. */
  readonly weight?: number;
  readonly build: (handle: Handle) => Plugin;
}

export const MAX_NODE_SCORE = 100;

/** A rejection that preemption might resolve. */
export function unschedulable(...reasons: string[]): PluginStatus {
  return { code: 'Unschedulable', reasons };
}
/** A rejection that preemption can't resolve. */
export function unresolvable(...reasons: string[]): PluginStatus {
  return { code: 'UnschedulableAndUnresolvable', reasons };
}

/** Scales scores so that the highest is 100. With `reverse`, lower raw scores rank higher (helper.DefaultNormalizeScore). */
export function defaultNormalizeScore(scores: Map<string, number>, reverse: boolean): void {
  const highest = Math.max(0, ...scores.values());
  for (const [node, score] of scores) {
    const scaled = highest === 0 ? 0 : Math.floor((MAX_NODE_SCORE * score) / highest);
    scores.set(node, highest === 0 ? (reverse ? MAX_NODE_SCORE : score) : reverse ? MAX_NODE_SCORE - scaled : scaled);
  }
}
