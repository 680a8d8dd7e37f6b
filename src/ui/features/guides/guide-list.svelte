<!-- Links to all guides that the page offers. -->
<script lang="ts">
  import { helpTexts } from '#texts/en/help.ts';
  import GuideLink from './guide-link.svelte';
  import { GUIDES } from '../../model/guides/built-guides.ts';
  import { getViews } from '../../state/context.ts';
  import { isOffered } from '../../state/guides.ts';

  const views = getViews();
  const offered = $derived(GUIDES.filter(({ id }) => isOffered(views, id)));
</script>

{#each [false, true] as isReference (isReference)}
  {const guides = $derived(offered.filter((guide) => guide.isReference === isReference))}
  {#if guides.length > 0}
    {#if isReference}<p class="soft">{helpTexts().guides.reference}</p>{/if}
    <ul class="guide-list plain-list" lang="en">
      {#each guides as { id, title } (id)}<li><GuideLink to={id}>{title}</GuideLink></li>{/each}
    </ul>
  {/if}
{/each}

<style>
  ul {
    margin: var(--s2) 0;
    columns: 240px;
  }
  li > :global(a) {
    display: block;
    align-content: center;
    min-height: 30px;
    break-inside: avoid;
  }
  :global(.tabbed) li > :global(a) {
    min-height: 44px;
  }
</style>
