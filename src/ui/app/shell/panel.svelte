<!-- Shows the open panel: Details, Faults, Requests, Browser or Settings. With `isDocked`, the parent's bar shows the panels' tabs. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { getViews } from '../../state/context.ts';
  import Lazy from '../../components/lazy.svelte';
  import { mustHideFault } from '../../state/neutral.ts';
  import { PANELS } from './panels.ts';
  import PanelTitle from './panel-title.svelte';
  import { focusPanelTab } from './pane-keys.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import Tabs from '../../components/tabs.svelte';

  const { isDocked = false }: { isDocked?: boolean } = $props();
  const { router, learning, parameters } = getViews();
  const words = $derived(frameTexts().panel);
  const shown = $derived(PANELS.find(({ name }) => name === router.panel));
  /**
   * Settings (`cluster`) has a tab only while it's open, because the page's header opens it. An embed has no such header and always shows
   * the tab.
   */
  const tabs = $derived(
    PANELS.filter(({ name }) => router.reaches(name) && (name !== 'cluster' || name === router.panel || parameters.embed)),
  );
  /** Whether the panel gives no fault away. Beside Learn and Practice, Settings is needed for the learner's progress. */
  const isHarmless = $derived(router.panel === 'browser' || (router.panel === 'cluster' && router.isOnList));
  /** The element that had the focus when the panel last changed. */
  let opener: Element | null = null;

  $effect(() => {
    void [router.panel, router.selection];
    if (!document.activeElement?.closest('aside')) opener = document.activeElement;
  });

  function close(navigate: () => void): void {
    const name = router.panel;
    navigate();
    if (opener?.isConnected && opener !== document.body) (opener as HTMLElement).focus();
    else void focusPanelTab(name);
  }

  function closeOnEscape({ key, target }: KeyboardEvent): void {
    if (key !== 'Escape' || !(target instanceof Element) || target.closest('dialog')) return;
    if (target.closest('aside, [role=tab]:has([data-panel])')) close(() => router.deselect());
  }
</script>

<svelte:document onkeydown={closeOnEscape} />

<aside class={['flex-column', { docked: isDocked }]} aria-label={words.label} data-pane>
  {#if !isDocked}
    <div class="tabs small-text">
      <Tabs label={words.tabs} items={tabs} chosen={shown} onChoose={({ name }) => router.open(name)}>
        {#snippet children(panel)}<PanelTitle {panel} />{/snippet}
      </Tabs>
      <Button variant="quiet" aria-label={words.close} onclick={() => close(() => router.open(undefined))}><Icon name="X" /></Button>
    </div>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the dock is low, and what scrolls must be reachable by keyboard) -->
  <div class="body fill" tabindex={isDocked ? 0 : undefined} data-pane-focus={isDocked ? '' : undefined}>
    {#if parameters.readonly}<p class="fine-print">{words.readOnly}</p>{/if}
    {#if mustHideFault(learning) && !isHarmless}<p class="fine-print">{mapTexts().panelHidden}</p>
    {:else if shown}<Lazy load={shown.load} />{/if}
  </div>
</aside>

<style>
  aside {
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
    --tab-padding: var(--s1);
    justify-content: space-between;
    min-height: 34px;
    padding-left: var(--s1);
    border-bottom: 1px solid var(--line);
  }
  p {
    margin-bottom: var(--s2h);
  }
  .body {
    position: relative;
    overflow: auto;
    outline-offset: -2px;
    padding: var(--s3) var(--s4) var(--s4);
  }
</style>
