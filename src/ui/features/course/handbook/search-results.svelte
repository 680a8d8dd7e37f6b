<!-- What a search of the handbook found. -->
<script lang="ts">
  import Marked from '../../../i18n/marked.svelte';
  import { activeGlossary } from '../../inspect/glossary/glossary.ts';
  import { activePages, handbookTexts } from './pages.ts';
  import { createSearch } from './search.ts';

  const { query }: { query: string } = $props();
  const texts = $derived(handbookTexts());
  const search = $derived(createSearch(activePages(), activeGlossary(), texts));
  const results = $derived(search(query));
</script>

<div role="status"><h2 tabindex="-1">{texts.results(results.length, query.trim())}</h2></div>
{#if results.length === 0}<p>{texts.noResults}</p>{/if}
<ol class="results">
  {#each results as { topic, page, title, excerpt } (topic)}
    <li>
      <a class="link" href="#handbook/{topic}">{title}</a> <span class="soft">· {page}</span>
      <p><Marked text={excerpt} /></p>
    </li>
  {/each}
</ol>

<style>
  ol {
    padding: 0;
    list-style: none;
  }
  li {
    padding: var(--s2h) 0;
    border-top: 1px solid var(--line-soft);
  }
  a {
    font-weight: 600;
  }
  span {
    font-size: var(--text);
  }
</style>
