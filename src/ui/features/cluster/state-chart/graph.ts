/** Reads the states and transitions of an XState machine, so that a chart always shows the definition that the cluster runs. */
import type { Lifecycle } from '#lab';
import { isInternalState } from '#lifecycle';

interface StateNode {
  readonly path: readonly string[];
  readonly type: string;
  readonly states: Readonly<Record<string, StateNode>>;
  readonly transitions: ReadonlyMap<string, readonly Transition[]>;
  readonly always?: readonly Transition[] | undefined;
}

interface Transition {
  readonly target: readonly StateNode[] | undefined;
}

/** The part of an XState machine that a chart reads. */
export interface MachineDefinition {
  readonly root: StateNode;
}

/** All transitions from one state to another. Either end can be a parent state. */
export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly events: readonly string[];
}

/** A state machine's states and transitions. States have dotted names, as in `lab.machines.lifecycles`. */
export interface StateGraph {
  /** The states without children, in the order of the definition. */
  readonly states: readonly string[];
  /** The top-level states that have children. */
  readonly parents: readonly string[];
  readonly edges: readonly Edge[];
}

/** The event name that a lifecycle's history records for a delayed (XState `after`) transition. */
export const DELAY_EVENT = 'DELAY_ELAPSED';

/** Returns the top-level state that contains a state, or '' for a top-level state. */
export const parentOf = (state: string): string => (state.includes('.') ? state.split('.')[0]! : '');

/** Returns whether `state` is `outer` or one of its children. */
export const isWithin = (state: string, outer: string): boolean => state === outer || state.startsWith(`${outer}.`);

const nameOf = (node: StateNode): string => node.path.join('.');
const isHidden = ({ type, path }: StateNode): boolean => type === 'history' || path.some(isInternalState);
const childrenOf = (node: StateNode): StateNode[] => Object.values(node.states).filter((child) => !isHidden(child));
const withDescendants = (node: StateNode): StateNode[] => [node, ...childrenOf(node).flatMap(withDescendants)];
const isLeaf = (node: StateNode): boolean => childrenOf(node).length === 0;

/**
 * Returns the boxes that represent a state. Only leaves and top-level states have a box, so any other state is represented by the boxes
 * inside it.
 */
function boxesOf(node: StateNode): string[] {
  if (isHidden(node)) return node.path.length > 1 ? [node.path[0]!] : [];
  return isLeaf(node) || node.path.length === 1 ? [nameOf(node)] : childrenOf(node).flatMap(boxesOf);
}

/**
 * Extracts a machine's states and transitions. Transitions that stay in the same state are left out, as they are in a lifecycle's history.
 */
export function readGraph({ root }: MachineDefinition): StateGraph {
  const nodes = withDescendants(root);
  const edges = new Map<string, Edge>();
  const add = (from: string, to: string, event: string): void => {
    const key = `${from} ${to}`;
    if (from !== to) edges.set(key, { from, to, events: [...new Set([...(edges.get(key)?.events ?? []), event])] });
  };
  for (const node of nodes)
    for (const [type, transitions] of [...node.transitions, ['ALWAYS', node.always ?? []] as const])
      for (const to of transitions.flatMap(({ target }) => target?.flatMap(boxesOf) ?? []))
        for (const from of boxesOf(node)) add(from, to, type.startsWith('xstate.after.') ? DELAY_EVENT : type);
  return {
    states: nodes.filter(isLeaf).map(nameOf),
    parents: childrenOf(root)
      .filter((node) => !isLeaf(node))
      .map(nameOf),
    edges: [...edges.values()],
  };
}

/** Returns whether a lifecycle is waiting for a delay that ends its state. Other delays, such as a standby's next poll, don't count. */
export function hasCountdown({ edges }: StateGraph, { state, delay }: Lifecycle): boolean {
  return delay !== undefined && edges.some(({ from, events }) => isWithin(state, from) && events.includes(DELAY_EVENT));
}
