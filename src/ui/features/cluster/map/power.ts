/** Powers a machine on or off from the map, as an action that can be undone. */
import { mapTexts } from '#texts/en/map.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { LabView } from '../../../state/lab/lab-view.svelte.ts';
import type { Drawing } from './drawing.ts';

/** The width of a power button, with the gap before it. */
export const POWER_PX = 28;

/** Faults are allowed wherever the map has its menus: not on a read-only page or in the past. A question takes all clicks. */
export function mayUsePower({ live, powerBox }: Drawing): boolean {
  if (!live) return powerBox !== undefined;
  return !live.parameters.readonly && !live.lab.isPast && !live.spotlight.question;
}

export const powerLabel = (machine: string, isOn: boolean): string => mapTexts().power[isOn ? 'on' : 'off'](machine);

/** Resolves to whether it worked. An error appears at the top of the page. */
export async function setPower(view: LabView, machine: string, isOn: boolean, label = () => powerLabel(machine, isOn)): Promise<boolean> {
  try {
    await view.undo.run(label, () => (isOn ? view.lab?.machines.powerOn(machine) : view.lab?.machines.powerOff(machine)));
    return true;
  } catch (error) {
    view.notify(() => `${label()}: ${reasonOf(error)}`, 'bad');
    return false;
  }
}
