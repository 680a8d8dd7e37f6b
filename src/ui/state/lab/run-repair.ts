/** Runs the action of a button that repairs the cluster, as one step for Undo. A failure becomes a notice. */
import { reasonOf } from '#texts/reason-of.ts';
import type { LabView } from './lab-view.svelte.ts';

export async function runRepair(view: LabView, label: Parameters<LabView['undo']['run']>[0], action: () => unknown): Promise<void> {
  try {
    await view.undo.run(label, action);
  } catch (error) {
    view.notify(() => reasonOf(error), 'bad');
  }
}
