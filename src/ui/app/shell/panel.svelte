<!-- The panels: details of the selected thing, faults, requests, the browser and the cluster. In the dock, the tabs are the dock's. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import Lazy from '../../components/lazy.svelte';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { mapTexts } from '../../i18n/en/map.ts';
  import { mustHideFault } from '../../state/neutral.ts';
  import { PANELS } from './panels.ts';
  import PanelTabs from './panel-tabs.svelte';

  const { isDocked = false }: { isDocked?: boolean } = $props();
  const { router, learning, parameters } = getViews();
  const words = $derived(frameTexts().panel);
  const shown = $derived(PANELS.find(({ name }) => name === router.panel));
  /** What had the focus when the panel last changed. */
  let opener: Element | null = null;

  $effect(() => {
    void [router.panel, router.selection];
    if (!document.activeElement?.closest('aside')) opener = document.activeElement;
  });

  function closeOnEscape({ key, target }: KeyboardEvent): void {
    if (key !== 'Escape' || !(target instanceof Element) || !target.closest('aside, [data-panel]')) return;
    router.deselect();
    if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus();
  }
</script>

<svelte:document onkeydown={closeOnEscape} />

<aside aria-label={words.label} class:docked={isDocked} data-pane>
  {#if !isDocked}
    <div class="tabs" role="group" aria-label={words.tabs}>
      <PanelTabs />
      <button type="button" class="shut" aria-label={words.close} onclick={() => router.open(undefined)}>×</button>
    </div>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the dock is low, and what scrolls must be reachable by keyboard) -->
  <div class="body" tabindex={isDocked ? 0 : undefined} data-pane-focus={isDocked ? '' : undefined}>
    {#if parameters.readonly}<p class="soft">{words.readOnly}</p>{/if}
    {#if mustHideFault(learning) && router.panel !== 'browser'}<p class="soft">{mapTexts().panelHidden}</p>
    {:else if shown}<Lazy load={shown.load} />{/if}
  </div>
</aside>

<style>
  aside {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border-left: 1px solid var(--line);
    background: var(--panel);
  }
  .docked {
    flex: 1;
    border: 0;
    color: var(--ink);
    container: dock / inline-size;
  }
  .tabs {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    padding-left: var(--s1);
    border-bottom: 1px solid var(--line);
  }
  .tabs :global(button) {
    margin-bottom: -1px;
    flex: auto;
    padding: 8px 0 7px;
    font-size: 12px;
    border: 0;
    border-bottom: 2px solid transparent;
    background: none;
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .tabs :global([aria-pressed='true']) {
    border-bottom-color: var(--accent);
    color: var(--ink);
    font-weight: 600;
  }
  .tabs button.shut {
    flex: 0 0 24px;
    margin-left: auto;
    font-size: 17px;
    line-height: 18px;
  }
  .soft {
    margin-bottom: 10px;
    font-size: 12.5px;
    color: var(--ink-soft);
  }
  .body {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    outline-offset: -2px;
    padding: var(--s3) var(--s4) var(--s4);
  }
</style>
