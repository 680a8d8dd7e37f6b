/** Shows a lesson's `drill` action in Test my cluster, and tells the lesson about each drill that finishes there. */
import { untrack } from 'svelte';
import { learnTexts } from '#texts/en/learn.ts';
import type { Views } from '../../../state/context.ts';
import { drillOf, startDrill } from '../../cluster/drill/drill-run.svelte.ts';
import type { LessonView } from '../steps/lesson-view.svelte.ts';

export function followDrill(views: Views, view: LessonView): void {
  const { router } = views;
  const { session } = view;
  // Without the view, the session's own drill runs, and the step shows its errors.
  if (!router.reaches('drill')) return;
  const drill = drillOf(views);
  session.showDrill = async (actions) => {
    if (view.isPrepared) router.go('drill');
    await startDrill(views, actions);
    // The button gets its check mark only for a result.
    if (drill.phase !== 'finished') throw new Error(learnTexts().step.testUnfinished);
  };
  $effect(() => {
    if (drill.phase === 'finished') untrack(() => session.noteDrill(drill.trials));
  });
}
