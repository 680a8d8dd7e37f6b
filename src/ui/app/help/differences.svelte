<!-- Where the lab differs from a real cluster: docs/reference/DIFFERENCES.md, fetched when asked for. -->
<script lang="ts">
  import { helpTexts } from '../../i18n/en/help.ts';
  import { reasonOf } from '../../i18n/reason-of.ts';
  import { activeLanguage } from '../../i18n/active-language.svelte.ts';
  import { readMarkdown } from './markdown-blocks.ts';
  import FailureText from '../../components/failure-text.svelte';

  // Import the docs page as raw text, so that the Help view needs no copy of it.
  const pages = import.meta.glob<string>('/docs/reference/DIFFERENCES.md', { query: '?raw', import: 'default' });

  const texts = $derived(helpTexts().differences);

  async function load(): Promise<string> {
    const page = Object.values(pages)[0];
    if (!page) throw new Error('the page was not built in');
    return page();
  }

  let loading = $state.raw(load());
</script>

{#await loading}
  <h2>{texts.title}</h2>
  <p class="soft">{texts.loading}</p>
{:then text}
  {#if activeLanguage() !== 'en'}<p class="soft">{texts.inEnglish}</p>{/if}
  <div lang="en">
    {#each readMarkdown(text) as block, index (index)}
      {#if block.kind === 'title'}<h2>{block.text}</h2>
      {:else if block.kind === 'heading'}<h3>{block.text}</h3>
      {:else if block.kind === 'item'}<p class="item">{block.text}</p>
      {:else}<p>{block.text}</p>{/if}
    {/each}
  </div>
{:catch error}
  <h2>{texts.title}</h2>
  <p class="soft"><FailureText text={texts.notLoaded(reasonOf(error))} retry={() => (loading = load())} /></p>
{/await}

<style>
  h2 {
    padding-right: 30px;
    margin-bottom: var(--s2);
  }
  h3 {
    margin: var(--s4) 0 var(--s1);
  }
  p {
    font-size: var(--text-compact);
    margin-bottom: var(--s1h);
    overflow-wrap: anywhere;
  }
  .item {
    padding-left: var(--s3);
    border-left: 2px solid var(--line);
  }
</style>
