<!-- Lessons of one track, each with its number, the question that it answers, and its length or the learner's progress. -->
<script lang="ts">
  import { trackOf, type LessonHead } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import { isTaskOpen, lessonStatus } from '../../../state/course/lesson-status.ts';
  import ListItem from './list-item.svelte';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';

  /** `isBrief` leaves out the questions. */
  const { path, heads, isBrief = false }: { path: PathView; heads: readonly LessonHead[]; isBrief?: boolean } = $props();
  const views = getViews();
  const next = $derived(heads[0] && path.nextIn(trackOf(heads[0].part)));
</script>

<ol class="home-list">
  {#each heads as head (head.id)}
    {const { id, title, question } = $derived(head)}
    {const progress = $derived(path.progressOf(id))}
    <ListItem
      mark={path.placeOf(id)?.place ?? '+'}
      isDone={path.isDone(id) && !isTaskOpen(head, progress)}
      isCurrent={next?.id === id}
      {title}
      detail={isBrief ? '' : question}
      status={lessonStatus(head, progress)}
      onclick={() => openLesson(views, id)}
    />
  {/each}
</ol>
