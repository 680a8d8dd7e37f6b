/** Says how many "Find the fault" variants the learner has solved, by diagnosing the fault on the first try and repairing it. */
import { FAULT_COUNT } from '#lessons';
import { reviewTexts } from '../../i18n/en/review.ts';
import type { Learning } from '../learning.svelte.ts';

export function solvedFaultsText(learning: Learning): string {
  const solved = [...(learning.watch(learning.course)?.progress.all.faults.values() ?? [])].filter(({ isSolved }) => isSolved).length;
  return reviewTexts().fault.solved(solved, FAULT_COUNT);
}
