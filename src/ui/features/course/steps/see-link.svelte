<!-- A link from lesson text to a map item or a view. Hovering over the link or its item highlights both. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import { goTo } from './map-targets.ts';

  const { target, isOneWord, children }: { target: string; isOneWord: boolean; children: Snippet } = $props();
  const views = getViews();
  const view = getLesson();
  const isReachable = $derived(views.router.reaches(target.startsWith('view/') ? target.slice('view/'.length) : 'map'));
  let isPointed = $state(false);
  const point = (): boolean => (isPointed = true);
  const leave = (): boolean => (isPointed = false);
  $effect(() => (isPointed ? views.spotlight.point(target) : undefined));

  function goByKey(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    goTo(target, views);
  }
</script>

{#if isReachable}<span
    role="button"
    tabindex="0"
    class={['link', { whole: isOneWord, lit: isPointed || views.spotlight.matches(target, view.pointed) }]}
    data-see={target}
    onpointerenter={point}
    onpointerleave={leave}
    onfocus={point}
    onblur={leave}
    onkeydown={goByKey}
    onclick={() => goTo(target, views)}
  >
    {@render children()}
  </span>{:else}{@render children()}{/if}

<style>
  /* The link is a span, because a real button would allow a line break between it and the punctuation that follows. */
  span {
    border-radius: 3px;
    color: inherit;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--accent);
    text-decoration-thickness: 2px;
    cursor: pointer;
  }
  /* A name such as worker-1 doesn't break at its hyphen. */
  .whole {
    white-space: nowrap;
  }
  .lit {
    background: var(--accent-soft);
    box-shadow: 0 0 0 2px var(--accent-soft);
  }
  span:has(> :global(.kind-chip)) {
    background: none;
    box-shadow: none;
    text-decoration: none;
  }
  .lit > :global(.kind-chip) {
    box-shadow: 0 0 0 1.5px var(--hue);
  }
</style>
