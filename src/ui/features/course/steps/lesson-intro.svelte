<!-- A lesson's objectives and introduction, above its first step and in print. -->
<script lang="ts">
  import type { Lesson } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import Blocks from './blocks.svelte';
  import Line from './line.svelte';

  /** Folded objectives leave room for the first question. */
  const { lesson, foldsObjectives = false }: { lesson: Lesson; foldsObjectives?: boolean } = $props();
</script>

<div class="intro" data-intro>
  {#if lesson.objectives.length > 0}
    <details class={['lesson-more', { 'lesson-about': foldsObjectives }]} open={!foldsObjectives}>
      <summary>{learnTexts().lesson.objectives}</summary>
      <ul>
        {#each lesson.objectives as parts, index (index)}<li><Line {parts} at={0} /></li>{/each}
      </ul>
    </details>
  {/if}
  {#if lesson.introduction.length > 0}<div class="well"><Blocks blocks={lesson.introduction} at={0} /></div>{/if}
</div>

<style>
  .intro {
    --text-read: var(--text);
  }
  .well {
    display: flow-root;
    margin-bottom: var(--s3);
    padding: 0 var(--s3);
  }
  ul {
    margin: 0 0 var(--s2);
    padding-left: 18px;
  }
</style>
