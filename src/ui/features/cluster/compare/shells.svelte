<!--
  The compared clusters' terminals, which replace the user's own. Clicking a tab expands or collapses its shell, which starts when it's
  first shown. For copies of a snapshot, both shells are shown if they fit.
-->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { compareTexts } from '#texts/en/compare.ts';
  import { getViews } from '../../../state/context.ts';
  import type { Comparison } from './comparison.svelte.ts';
  import SideShell from './side-shell.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const BOTH_FROM_PX = 720;

  const { comparison }: { comparison: Comparison } = $props();
  const { layout } = getViews();
  const texts = $derived(compareTexts().shells);
  const titles = $derived(comparison.labels.names.map(texts.tab));
  const begun = new SvelteSet<number>();
  // svelte-ignore state_referenced_locally (another comparison has other shells)
  let chosen = $state(comparison.fork && 0);
  let widthPx = $state(0);
  const showsBoth = $derived(comparison.fork !== undefined && widthPx >= BOTH_FROM_PX);
  /** The index of the shell to show. On a phone the terminal has its own tab, so it falls back to the first shell rather than be empty. */
  const shown = $derived(chosen ?? (layout.isTerminalShown ? 0 : undefined));
  const isShown = (at: number): boolean => shown === at || (showsBoth && shown !== undefined);

  $effect(() => {
    if (shown !== undefined) for (const at of showsBoth ? [0, 1] : [shown]) begun.add(at);
  });
</script>

<section
  class={['terminal of-both', { open: shown !== undefined, both: showsBoth }]}
  aria-label={texts.label}
  data-pane
  bind:clientWidth={widthPx}
>
  <div class="tabs small-text">
    {#each titles as title, at (at)}
      <Button variant="quiet" aria-expanded={isShown(at)} onclick={() => (chosen = isShown(at) ? undefined : at)}>
        <Icon name={isShown(at) ? 'ChevronDown' : 'ChevronUp'} />
        {title}
      </Button>
    {/each}
  </div>
  <p class="visually-hidden">{texts.leave}</p>
  {#if shown !== undefined && comparison.sides[0]?.view.clock.status.rate === 0}<p role="status">{compareTexts().answer.paused}</p>{/if}
  <div class="shells fill">
    {#each comparison.sides as side, at (side)}
      {#if begun.has(at)}<SideShell {side} title={titles[at]!} isShown={isShown(at)} takesKeyboard={shown === at} />{/if}
    {/each}
  </div>
</section>

<style>
  /* The user's own shells keep running while hidden, and keep their chosen height. */
  :global(.page:has(> main > .of-both)) {
    --terminal: auto !important;
  }
  .of-both ~ :global(.terminal) {
    display: none !important;
  }
  section {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    overflow: hidden;
    background: var(--term);
    color: var(--term-ink);
  }
  .tabs {
    --bar-ink: var(--term-ink);
    --bar-soft: var(--term-soft);
    --focus: var(--term-accent);
    justify-items: start;
    padding: 1px var(--s2);
    background: var(--term-bar);
  }
  .shells {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .both > div {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  [role='status'] {
    padding: var(--s1) var(--s3h) 0;
    font-size: var(--text-small);
  }
  @container page (min-width: 600px) {
    .open {
      height: 200px;
    }
  }
</style>
