<!-- The first chapter on the Learn page, with all its lessons. -->
<script lang="ts">
  import { homeTexts } from '#texts/en/home.ts';
  import Icon from '../../../components/icon.svelte';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import LessonList from './lesson-list.svelte';

  const { path }: { path: PathView } = $props();
  const heads = $derived(path.coreOf('first-chapter'));
</script>

<h2 class="home-heading">
  {homeTexts().tracks['first-chapter'].title}
  {#if path.isChapterDone}<span data-finished><Icon name="Check" /> {homeTexts().path.done}</span>{/if}
</h2>
<div class="home-card" data-chapter><LessonList {path} {heads} isBrief /></div>

<style>
  span {
    margin-left: var(--s2);
    color: var(--ok);
  }
  div > :global(.home-list) {
    columns: 280px;
    column-gap: var(--s6);
    margin: 0;
  }
  div :global(li) {
    break-inside: avoid;
  }
</style>
