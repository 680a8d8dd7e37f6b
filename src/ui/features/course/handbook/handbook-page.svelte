<!-- One page of the handbook: its sections, each with links to its lessons and to the official docs. -->
<script lang="ts">
  import type { LessonHead } from '#lessons';
  import { READING } from '#texts/handbook-reading.ts';
  import type { PageTexts } from '#texts/handbook-pages.ts';
  import { getViews } from '../../../state/context.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import DocsLink from '../../inspect/glossary/docs-link.svelte';
  import { activeGlossary } from '../../inspect/glossary/glossary.ts';
  import { firstMentions } from './first-mentions.ts';
  import HandbookBlock from './handbook-block.svelte';
  import { handbookTexts } from './pages.ts';
  import Button from '../../../components/button.svelte';

  const { id, texts, heads }: { id: string; texts: PageTexts; heads: readonly LessonHead[] } = $props();
  const views = getViews();
</script>

<h2 data-topic={id} tabindex="-1">{texts.title}</h2>
{#each Object.entries(texts.sections) as [section, [title, ...blocks]] (section)}
  {const reading = $derived(READING[`${id}/${section}`])}
  {const lessons = $derived((reading?.lessons ?? []).flatMap((lesson) => heads.find((head) => head.id === lesson) ?? []))}
  {const mentions = $derived(firstMentions(blocks, activeGlossary()))}
  <h3 data-topic="{id}/{section}" tabindex="-1">{title}</h3>
  {#each blocks as block, at (at)}<HandbookBlock {block} {mentions} />{/each}
  {#if reading?.lessons}
    <p class="handbook-links">
      {handbookTexts().lessons}
      {#each lessons as lesson (lesson.id)}
        <Button variant="link" disabled={!views.lab.lab} onclick={() => openLesson(views, lesson.id)}>{lesson.title}</Button>
      {/each}
    </p>
  {/if}
  {#if reading}<p class="handbook-links">{handbookTexts().docs} <DocsLink title={reading.docs[0]} docs={reading.docs[1]} /></p>{/if}
{/each}
