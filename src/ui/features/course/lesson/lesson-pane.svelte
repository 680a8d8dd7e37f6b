<!-- The open lesson on the whole page: its column, and at its end the summary in the scene's place. Each session has a new one. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { isView } from '../../../state/named-panels.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import LessonAnnouncements from './lesson-announcements.svelte';
  import LessonColumn from './lesson-column.svelte';
  import LessonRecap from '../steps/lesson-recap.svelte';
  import { LessonView, setLesson } from '../steps/lesson-view.svelte.ts';
  import NextLesson from './next-lesson.svelte';
  import { PathView } from '../../../state/course/path-view.svelte.ts';

  const views = getViews();
  const { router, layout, learning, comparing, parameters } = views;
  const view = setLesson(new LessonView(views, learning.lesson!));
  const path = new PathView(views);
  const hasStage = $derived(!layout.isOneColumn && parameters.panels.some(isView));
  const { remember, terms, docs } = $derived(view.lesson);
  /** A lesson without a frame has nothing to show there, so it keeps its scene. */
  const isRecapBeside = $derived(hasStage && remember.length + terms.length + docs.length > 0);
</script>

<div class="lesson-pane"><LessonColumn {path} hasRecap={!isRecapBeside} /></div>
{#if view.hasSummary && isRecapBeside && layout.isLessonShown && !router.isOnList && !comparing.pair}
  <section class="lesson-summary beside" aria-label={learnTexts().end.summary} data-pane>
    <LessonRecap lesson={view.lesson} />
    <NextLesson {path} />
  </section>
{/if}
<LessonAnnouncements />
