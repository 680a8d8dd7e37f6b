<!-- Lessons of one track, each with its number, the question that it answers, and its length or the learner's progress. -->
<script lang="ts">
  import { trackOf, type LessonHead, latestOf } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import ListItem from './list-item.svelte';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';

  const { path, heads }: { path: PathView; heads: readonly LessonHead[] } = $props();
  const views = getViews();
  const texts = $derived(homeTexts().path);
  const next = $derived(heads[0] && path.nextIn(trackOf(heads[0].part)));
</script>

<ol class="home-list">
  {#each heads as { id, title, question, minutes } (id)}
    {@const progress = path.progressOf(id)}
    <ListItem
      mark={path.placeOf(id)?.place ?? '+'}
      isDone={path.isDone(id)}
      isCurrent={next?.id === id}
      {title}
      detail={question}
      status={!progress ? texts.minutes(minutes) : progress.isDone ? texts.done : texts.atStep(latestOf(progress).passed.length + 1)}
      onclick={() => openLesson(views, id)}
    />
  {/each}
</ol>
