<!-- A lesson's introduction and objectives, above its first step and in print. -->
<script lang="ts">
  import type { Lesson } from '#lessons';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import Blocks from './blocks.svelte';
  import Line from './line.svelte';

  const { lesson }: { lesson: Lesson } = $props();
</script>

{#if lesson.introduction.length + lesson.objectives.length > 0}
  <div class="intro well" data-intro>
    <Blocks blocks={lesson.introduction} at={0} />
    {#if lesson.objectives.length > 0}
      <h3>{learnTexts().lesson.objectives}</h3>
      <ul>
        {#each lesson.objectives as parts, index (index)}<li><Line {parts} at={0} /></li>{/each}
      </ul>
    {/if}
  </div>
{/if}

<style>
  .intro {
    --text-read: var(--text);
    display: flow-root;
    margin-bottom: var(--s3);
    padding: 0 var(--s3);
  }
  .intro h3 {
    margin-top: var(--s2);
    font-size: inherit;
  }
  ul {
    margin: 0 0 var(--s2);
    padding-left: 18px;
  }
</style>
