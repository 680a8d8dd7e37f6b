/** Compares the states that a cluster has been in with the states that a machine defines. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { management } from '#contracts';
import { isInternalState } from '#lifecycle';

const leavesOf = (node: AnyStateNode): string[] =>
  Object.keys(node.states).every(isInternalState) ? [node.path.join('.')] : Object.values(node.states).flatMap(leavesOf);

/** Every state that an actor of the machine can be in, as dotted text. History states are only signposts. */
export const definedStates = (machine: AnyStateMachine): string[] =>
  leavesOf(machine.root)
    .filter((state) => machine.getStateNodeById(`${machine.id}.${state}`).type !== 'history')
    .sort();

/** Collects the states of one kind from the results of `lab.machines.lifecycles`. */
export class SeenStates {
  readonly #states = new Set<string>();

  constructor(readonly kind: management.LifecycleKind) {}

  add(lifecycles: readonly management.Lifecycle[]): void {
    for (const { kind, state, transitions } of lifecycles) {
      if (kind !== this.kind) continue;
      for (const each of [state, ...transitions.flatMap(({ from, to }) => [from, to])]) this.#states.add(each);
    }
  }

  get sorted(): string[] {
    return [...this.#states].sort();
  }
}
