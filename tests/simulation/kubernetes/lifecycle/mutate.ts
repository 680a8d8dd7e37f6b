/** Changes a lifecycle machine for the length of one test, to show that the cluster really follows it. */
import { onTestFinished } from 'vitest';
import type { AnyStateMachine } from 'xstate';

/** Disables what `event` does in a state. `state` is dotted text, or '' for the transitions that apply in every state. */
export function removeTransition(machine: AnyStateMachine, state: string, event: string): void {
  const node = state === '' ? machine.root : machine.getStateNodeById(`${machine.id}.${state}`);
  const transitions = node.transitions.get(event);
  if (!transitions) throw new Error(`${node.id} has no transition for ${event}`);
  // XState caches each state's list of transitions, so the test closes them with a guard instead of deleting them.
  for (const transition of transitions) {
    const { guard } = transition;
    Object.assign(transition, { guard: () => false });
    onTestFinished(() => void Object.assign(transition, { guard }));
  }
}

/** Replaces a named delay with a fixed number of milliseconds. */
export function changeDelay(machine: AnyStateMachine, name: string, ms: number): void {
  const { delays } = machine.implementations;
  const before = delays[name];
  if (before === undefined) throw new Error(`${machine.id} has no delay named ${name}`);
  delays[name] = ms;
  onTestFinished(() => void (delays[name] = before));
}
