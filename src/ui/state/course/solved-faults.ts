/** Counts the faults that the learner diagnosed with their first answers, and repaired. */
import { FAULT_COUNT } from '#lessons';
import { reviewTexts } from '../../i18n/en/review.ts';
import type { PageView } from '../page-view.svelte.ts';

export function solvedFaultsText(page: Pick<PageView, 'course' | 'courseChanges'>): string {
  void page.courseChanges;
  const solved = [...(page.course?.faults.all.values() ?? [])].filter(({ isSolved }) => isSolved).length;
  return reviewTexts().fault.solved(solved, FAULT_COUNT);
}
