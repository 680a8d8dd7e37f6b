/** Defines verbs, the actions behind buttons and menu items, and builds them from the lab's faults and remedies. */
import type { Lab, LabEvents, MachineInfo } from '#lab';
import { faults as everyFault, type Fault, type FaultAction, type FaultContext } from '#lab/faults';
import { faultActionTexts } from '#texts/en/fault-actions.ts';
import type { Translatable } from '#texts/text-of.ts';
import type { LabView } from '../../../state/lab/lab-view.svelte.ts';

/** A user action. Its button is disabled while `isPossible` is false. */
export interface Verb {
  /** The name of the fault that this action injects, if any. */
  readonly fault?: string;
  readonly title: string;
  readonly does: string;
  /** The action's name in the undo history. It's omitted if there's nothing to undo, as when the action only navigates. */
  readonly label?: Translatable;
  readonly isDestructive?: boolean;
  readonly isPossible: boolean;
  act(): Promise<void> | undefined;
}

/** Runs an action, and records it for Undo if it has a label. */
export const perform = ({ undo }: LabView, { label, act }: Verb): Promise<void> | undefined => (label ? undo.run(label, act) : act());

/** The target machine and the cluster state that decide which faults are possible. */
export interface FaultTargetState {
  readonly lab: Lab | undefined;
  readonly machine: MachineInfo;
  readonly machines: readonly string[];
  readonly faults: LabEvents['faults'];
}

/** Returns the faults for one kind of target, with their remedies. A shared remedy appears once, after the last fault that it heals. */
export function faultVerbs(of: Fault['of'], { lab, machine, machines, faults }: FaultTargetState, component?: string): Verb[] {
  const target: FaultContext = { machine, component: machine.components.find(({ name }) => name === component), machines, faults };
  const offered = everyFault.filter((fault) => fault.of === of);
  const acts = offered.flatMap((fault): FaultAction[] => [fault, ...(fault.remedy ? [fault.remedy] : [])]);
  const place = { machine: machine.name, ...(component !== undefined && { component }) };
  return acts
    .filter((act, at) => acts.lastIndexOf(act) === at)
    .map((act) => ({
      ...faultActionTexts()[act.name],
      label: () => `${faultActionTexts()[act.name].title}: ${Object.values(place).join('/')}`,
      fault: offered.find((fault) => fault === act)?.name,
      isDestructive: act.isDestructive ?? false,
      isPossible: act.isPossible(target),
      act: () => lab && act.act(lab, place),
    }));
}
