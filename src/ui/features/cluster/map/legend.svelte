<!-- The line below the map: its message, a step's notes, the legend and buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { getViews } from '../../../state/context.ts';
  import type { MapLayout } from './layout.ts';
  import TrafficHost from './traffic-host.svelte';
  import Lazy from '../../../components/lazy.svelte';
  import NotLoaded from './not-loaded.svelte';
  import type { Zoom } from './zoom.svelte.ts';
  import Icon from '../../../components/icon.svelte';
  import { isWelcoming } from '../../../state/welcome.ts';

  interface Props {
    zoom: Zoom;
    /** It's undefined if the layout keeps no room for this line. The message is then beside the load balancer. */
    message: Snippet | undefined;
    canZoom: boolean;
    layout: MapLayout;
    /** Reports whether the line holds buttons. */
    onFilled: (isFilled: boolean) => void;
  }
  const { zoom, message, canZoom, layout, onFilled }: Props = $props();
  const px = $state({ start: 0, end: 0 });
  const isFilled = $derived(px.start + px.end > 0);
  $effect(() => onFilled(isFilled));
  const views = getViews();
  const { lab, router, learning, layout: pageLayout, parameters, panels, spotlight } = views;
  const loadKeys = () => import('./legend-keys.svelte');
  const loadSpotLine = () => import('./spot-line.svelte');
  /** On a phone, the notes of a replay would leave no room for the map. Its sentence says the same. */
  const hasSpots = $derived(spotlight.picture !== undefined && spotlight.spots.length > 0 && !(spotlight.beat && pageLayout.isCompact));
  /** Whether the page has a dock or a More menu that opens the panels. Without either, this line provides buttons that open them. */
  const hasDock = $derived(parameters.embed ? !learning.session : pageLayout.isCompact || parameters.panels.includes('terminal'));
  const texts = $derived(clusterSceneTexts());
</script>

<div class="legend flex-row soft" style:min-height="{layout.footPx}px">
  <div class="message">{@render message?.()}</div>
  <div class="start flex-row" bind:clientWidth={px.start}><TrafficHost /></div>
  {#if hasSpots}<Lazy load={loadSpotLine} props={{ isInMap: true }} Failure={NotLoaded} />{/if}
  {#if layout.legend && !lab.traffic?.isGraphShown}<Lazy load={loadKeys} props={{ hasLog: layout.log }} Failure={NotLoaded} />{/if}
  <div class="end flex-row" bind:clientWidth={px.end}>
    {#if (canZoom || zoom.isNear) && !lab.traffic?.isGraphShown}
      <div class="zoom" role="group" aria-label={texts.zoom.label}>
        <button
          type="button"
          aria-label={texts.zoom.further}
          title="{texts.zoom.further} (−)"
          disabled={!zoom.isNear}
          onclick={() => zoom.step(-1)}
        >
          <Icon name="Minus" />
        </button>
        <button
          type="button"
          aria-label={texts.zoom.nearer}
          title="{texts.zoom.nearer} (+)"
          disabled={zoom.isNear}
          onclick={() => zoom.step(1)}
        >
          <Icon name="Plus" />
        </button>
        <button type="button" disabled={!zoom.isNear} title="{texts.zoom.fit} (0)" onclick={() => zoom.fit()}>{texts.zoom.fit}</button>
      </div>
      <span class="visually-hidden" role="status">{zoom.isNear ? texts.zoom.isNear : texts.zoom.isWhole}</span>
    {/if}
    {#if !parameters.isConfined && !router.panel && !isWelcoming(views) && !hasDock}
      <div class="panels" role="group" aria-label={texts.closedPanels}>
        {#each panels as { name, title } (name)}<button type="button" onclick={() => router.open(name)}>{title()}</button>{/each}
      </div>
    {/if}
  </div>
</div>

<style>
  .legend {
    flex: none;
    flex-wrap: wrap;
    align-content: center;
    gap: 0 7px;
    padding: 0 12px;
    white-space: nowrap;
    overflow: hidden;
  }
  .message {
    flex: 0 1 auto;
    min-width: 0;
  }
  .message:not(:has(*)),
  .legend > :global(.spot-line:not(:has(p, ul))),
  .legend:has(:global(.spot-line :is(p, ul))) > :global(ul) {
    display: none;
  }
  .start {
    max-width: 100%;
  }
  .start,
  .end {
    gap: 14px;
    min-width: 0;
  }
  .end {
    flex: none;
    margin-left: auto;
  }
  button {
    min-width: 24px;
    min-height: 24px;
    padding: 0 6px;
    border-radius: var(--radius-small);
  }
  .zoom,
  .panels {
    display: flex;
    flex: none;
  }
  .zoom button:not(:disabled),
  .panels button {
    color: var(--accent);
  }
  .zoom button:disabled {
    color: var(--line-control);
  }
  /* A phone has room for one thing. The headline reports an outage too. */
  @container scene (max-width: 599.98px) {
    .legend:has(:global(.spot-line :is(p, ul))) :global(.wrong) {
      display: none;
    }
  }
</style>
