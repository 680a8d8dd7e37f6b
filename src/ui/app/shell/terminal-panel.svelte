<!--
  The terminal, with one tab per shell on the workstation. With `isDock`, it also has tabs for the panels, which open in place of the shell.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { terminalTexts } from '#texts/en/terminal.ts';
  import { getViews } from '../../state/context.ts';
  import Panel from './panel.svelte';
  import { BAR_PX } from '../../state/terminals/terminals.svelte.ts';
  import ThenOrNow from '../../features/cluster/time/then-or-now.svelte';
  import DockBar from './dock-bar.svelte';
  import Grip from './grip.svelte';
  import Shell from '../../features/workbench/terminal/shell.svelte';
  import Lazy from '../../components/lazy.svelte';
  import { resizeTerminal } from './terminal-height.ts';

  const loadBusy = () => import('./busy-shell.svelte');
  const loadQuestion = () => import('./paused-block.svelte');

  interface Props {
    isDock?: boolean;
    /** Whether the open panel belongs in the dock. */
    hasPanel?: boolean;
    /** Whether the terminal fills the page's height, and can't be resized. */
    isFullHeight?: boolean;
  }
  const { isDock = false, hasPanel = false, isFullHeight = false }: Props = $props();
  const views = getViews();
  const { lab, router, terminals, parameters } = views;
  const isPaused = $derived(lab.clock.status.rate === 0);
  let panel = $state<HTMLElement>();
  let heightPx = $state(0);
  const pagePx = (): number => panel?.closest('#page')?.clientHeight ?? 0;
  const texts = $derived(terminalTexts());
  /** Whether the terminal is collapsed to its bar. It uses the measured height, because the page's layout may collapse it too. */
  const isShut = $derived(heightPx > 0 && heightPx <= BAR_PX);
  const showsPanel = $derived(hasPanel && router.panel !== undefined);

  $effect(() => {
    if (terminals.showRequestCount > 0 && untrack(() => showsPanel)) router.adjust({ panel: undefined });
  });

  const unfold = (): void => terminals.unfold();

  const onToggle = (): void => (isShut ? unfold() : resizeTerminal(views, BAR_PX, pagePx()));
</script>

<section
  class={['terminal flex-column', { 'one-line': isDock && isShut && !showsPanel }]}
  aria-label={texts.title}
  data-pane
  bind:this={panel}
  bind:clientHeight={heightPx}
>
  {#if !isFullHeight}<Grip {panel} {heightPx} />{/if}
  <DockBar {isDock} {isFullHeight} {showsPanel} {isShut} {onToggle} />
  {#if showsPanel}
    <ThenOrNow><Panel isDocked /></ThenOrNow>
  {:else if isPaused}
    <p class="paused small-text" role="status">
      {texts.paused}
      {#if !parameters.readonly}<button type="button" onclick={() => lab.clock.setPaused(false)}>{texts.resume}</button>{/if}
    </p>
  {/if}
  {#if terminals.busy}<Lazy load={loadBusy} />{/if}
  {#if terminals.question}<Lazy load={loadQuestion} />{/if}
  {#each [...terminals.tabs, ...terminals.aside] as tab (tab.id)}
    <Shell
      tabId={tab.id}
      isAside={terminals.aside.includes(tab)}
      isCovered={showsPanel}
      firstLine={tab.line}
      copyOf={tab.copyOf}
      isShown={tab.id === terminals.shown}
      title={tab.title}
      onFocus={unfold}
    />
  {/each}
</section>

<style>
  .terminal {
    position: relative;
    min-width: 0;
    min-height: 0;
    background: var(--term);
    color: var(--term-ink);
    overflow: clip;
  }
  /* The prompt shares its line with the bar. */
  .one-line > :global(.bar) {
    position: absolute;
    z-index: 2;
    right: 0;
  }
  .one-line > :global(.shell) {
    padding-top: 6px;
  }
  .one-line > .paused,
  .one-line > :global(.grip::before) {
    display: none;
  }
  .paused {
    padding: 0 var(--s4);
    background: var(--term-warn-soft);
    color: var(--term-warn);
  }
  button {
    height: 26px;
    padding: 0 var(--s1h);
    text-decoration: underline;
    outline-color: var(--term-accent);
    outline-offset: -2px;
  }
</style>
