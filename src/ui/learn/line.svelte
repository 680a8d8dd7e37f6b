<!-- A line of a lesson, with the values of step `at`. Always text, never HTML. `isPlain`: it stands in a control, which holds no links. -->
<script lang="ts">
  import type { Inline } from '#lessons';
  import { getLesson } from './lesson-view.svelte.ts';
  import { getPaper } from './on-paper.ts';
  import SeeLink from './see-link.svelte';

  const { parts, at, isPlain = false }: { parts: readonly Inline[]; at: number; isPlain?: boolean } = $props();
  const paper = getPaper();
  const view = paper ?? getLesson();
</script>

{#snippet line(all: readonly Inline[])}
  {#each all as part, index (index)}
    {#if 'text' in part}
      {#if part.kind === 'code'}<code>{view.text(part.text, at)}</code>{:else}{view.text(part.text, at)}{/if}
    {:else if part.kind === 'strong'}<strong>{@render line(part.parts)}</strong>
    {:else if part.kind === 'emphasis'}<em>{@render line(part.parts)}</em>
    {:else if part.kind === 'see' && !isPlain && !paper}<SeeLink target={part.target}>{@render line(part.parts)}</SeeLink>
    {:else if part.kind === 'link' && !isPlain}<a class="link" href={part.address} target="_blank" rel="noreferrer"
        >{@render line(part.parts)}</a
      >
    {:else}{@render line(part.parts)}{/if}
  {/each}
{/snippet}

{@render line(parts)}

<style>
  code {
    font: max(12px, 0.87em) var(--mono);
  }
</style>
