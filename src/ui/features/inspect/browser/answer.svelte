<!-- What a request brought: as a page, as text, or its headers. -->
<script lang="ts">
  import { browserTexts } from '../../../i18n/en/browser.ts';
  import { headerOf } from './exchange.ts';
  import PageFrame from './page-frame.svelte';
  import type { Visited } from './tab.svelte.ts';

  const FORMS = ['page', 'text', 'headers'] as const;
  const { visited, follow }: { visited: Visited; follow: (to: string, body?: string) => void } = $props();
  const { answer } = $derived(visited);
  const words = $derived(browserTexts());
  const isHtml = $derived(headerOf(answer, 'content-type')?.includes('html') ?? /^\s*</.test(answer.text));
  const head = $derived([...visited.redirects, answer.status, ...answer.headers.map((pair) => pair.join(': '))].join('\n'));
  let form = $state<(typeof FORMS)[number]>('page');
</script>

<div>
  {#each FORMS as each (each)}
    <button type="button" class="verb" aria-pressed={form === each} onclick={() => (form = each)}>{words.forms[each]}</button>
  {/each}
</div>
{#if form === 'page' && isHtml}
  <!-- A new frame for each page: a changed one would add to the tab's history. -->
  {#key visited}<PageFrame html={answer.text} {follow} />{/key}
{:else}
  <pre>{form === 'headers' ? head : answer.text}</pre>
{/if}
{#if answer.isCut}<p>{words.cut}</p>{/if}

<style>
  div {
    display: flex;
    gap: var(--s1);
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    font-weight: 600;
  }
  pre {
    margin: 0;
    padding: var(--s2);
    border-radius: var(--radius-small);
    background: var(--sunk);
    font: 12px var(--mono);
    white-space: pre-wrap;
  }
</style>
