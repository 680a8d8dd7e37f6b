<!-- Lets time run until the next election, fault or event, so that what follows can be taken step by step. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { timeTexts } from '../../../i18n/en/time.ts';
  import { AWAITABLE, type Awaitable } from '../../../state/lab/until-next.svelte.ts';

  const { lab } = getViews();
  const texts = $derived(timeTexts());
  const awaited = $derived(lab.clock.until.awaited);
  let isOpen = $state(false);
  let whole: HTMLElement;
  let opener: HTMLElement;

  function close(): void {
    isOpen = false;
    opener.focus();
  }

  function choose(next: Awaitable): void {
    close();
    void lab.runUntil(next);
  }

  function closeFromOutside({ target }: Event): void {
    if (isOpen && target instanceof Node && !whole.contains(target) && !target.contains(whole)) isOpen = false;
  }
</script>

<svelte:window
  onpointerdown={closeFromOutside}
  onfocusin={closeFromOutside}
  onkeydown={({ key }) => isOpen && key === 'Escape' && close()}
/>

<div class="until" bind:this={whole}>
  <button
    type="button"
    class="verb"
    class:awaited
    bind:this={opener}
    disabled={!lab.lab}
    aria-expanded={awaited ? undefined : isOpen}
    title={awaited ? texts.giveUp : undefined}
    onclick={() => (awaited ? lab.clock.until.wait(undefined) : (isOpen = !isOpen))}
  >
    {awaited ? texts.next[awaited].waiting : texts.until} <span aria-hidden="true">{awaited ? '✕' : '▴'}</span>
  </button>
  {#if isOpen}
    <div class="choices">
      {#each AWAITABLE as next (next)}
        <button type="button" onclick={() => choose(next)}><b>{texts.next[next].title}</b> {texts.next[next].means}</button>
      {/each}
    </div>
  {/if}
</div>

<style>
  .until {
    position: relative;
  }
  .awaited {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .choices {
    position: absolute;
    inset: auto auto calc(100% + var(--s2)) 0;
    z-index: 4;
    display: grid;
    width: 300px;
    padding: var(--s1);
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
    box-shadow: var(--shadow);
  }
  /* Without a stage there is no room above the bar. */
  @container page (min-width: 600px) {
    :global(.no-stage) .choices {
      inset-block: calc(100% + var(--s2)) auto;
    }
  }
  .choices button {
    padding: var(--s2);
    border: 0;
    background: none;
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-align: left;
    white-space: normal;
  }
  .choices button:hover {
    background: var(--accent-soft);
  }
  b {
    display: block;
    color: var(--ink);
    font-size: var(--text);
  }
  @container page (max-width: 899.98px) {
    .until {
      position: static;
    }
    .choices {
      left: var(--s3);
    }
  }
</style>
