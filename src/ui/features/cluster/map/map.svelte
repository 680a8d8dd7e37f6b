<!--
  The Cluster scene: the live drawing of the cluster, with its visitors, its menus and a line below it.
  Start with arrangement.svelte.ts, which decides what is drawn, layout.ts, which decides how large, and sheet.svelte, which draws it.
-->
<script lang="ts">
  import { mapTexts } from '#texts/en/map.ts';
  import { missingPart } from '#diagnoses';
  import Lazy from '../../../components/lazy.svelte';
  import { getViews } from '../../../state/context.ts';
  import { steady } from '../../../state/updates/steady.ts';
  import { Arrangement } from './arrangement.svelte.ts';
  import { moveByArrow } from './arrow-keys.ts';
  import { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';
  import { layoutFor, LEGEND_PX, zoomedInLayout } from './layout.ts';
  import Legend from './legend.svelte';
  import MapMessage from './map-message.svelte';
  import MenuHost from './menu-host.svelte';
  import NotLoaded from './not-loaded.svelte';
  import OtherActors from './other-actors.svelte';
  import PendingCard from './pending-card.svelte';
  import { placePods, podSubjects } from './placed-pods.svelte.ts';
  import Sheet from './sheet.svelte';
  import { hasShopPlace } from './shop-offer.ts';
  import { textWidth } from './text-width.ts';
  import TrafficHost from './traffic-host.svelte';
  import VisitorsRow from './visitors-row.svelte';
  import { Zoom } from './zoom.svelte.ts';

  const views = getViews();
  const { lab, router, learning, spotlight } = views;
  const loadHeadline = () => import('./cluster-headline.svelte');
  const loadArrows = () => import('./beats/beat-arrows.svelte');
  const loadResults = () => import('./machine-results.svelte');
  const boxes = new Boxes();
  const zoom = new Zoom();
  const subjects = $derived.by(steady(() => podSubjects(views)));
  const placed = placePods(lab, () => subjects, textWidth, spotlight);
  const arrangement = new Arrangement(getDrawing(), () => placed.groups);
  let frame = $state<HTMLElement>();
  let widthPx = $state(0);
  let heightPx = $state(0);
  let othersPx = $state(0);
  let isFootFilled = $state(false);
  let hasPendingCard = $state(false);

  const { machines, parts, rows, needs } = $derived(arrangement);
  const pendingGroups = $derived(arrangement.groups.get('') ?? []);
  const pending = $derived(hasPendingCard ? [] : pendingGroups.flatMap(({ pods }) => pods));
  const isBlank = $derived(missingPart(machines) === 'everything');
  const mayHaveVisitors = $derived(lab.visitors.isOn || spotlight.picture?.hasVisitors === true || (hasShopPlace(views) && !isBlank));
  /** The row is kept wherever visitors may come, so that nothing moves when they do. A step that draws no pods leaves it out. */
  const hasVisitors = $derived(mayHaveVisitors && (!parts.isFew || machines.some((machine) => parts.mayHavePods(machine))));
  const size = $derived({ width: widthPx, height: heightPx - othersPx - 1, hasFoot: isFootFilled || spotlight.picture !== undefined });
  const extras = $derived({ ...arrangement.extras, hasVisitors });
  const fitting = $derived.by(steady(() => layoutFor(size, needs, extras)));
  const layout = $derived.by(steady(() => (zoom.isNear ? zoomedInLayout(size, needs, extras) : fitting)));

  const scrolls = $derived(widthPx > 0 && fitting.heightPx + fitting.footPx > size.height);

  // A map that has to scroll starts at the control plane, which matters more than the worker nodes above it.
  $effect(() => {
    if (scrolls && frame) frame.scrollTop = frame.querySelector<HTMLElement>('.sheet > .head')?.offsetTop ?? 0;
  });

  function takeKey(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    if (event.key === 'Escape' && router.selection) router.deselect();
    else if (!zoom.takeKey(event)) moveByArrow(event);
  }
</script>

{#snippet message()}<MapMessage {pending} />{/snippet}

<!-- The headline brings the diagnoses with it, which the first paint doesn't need. -->
<Lazy load={loadHeadline} props={{ hidden: arrangement.hidden }} Failure={NotLoaded} />
<section
  class={['map flex-column small-text', { 'of-stored-attempt': learning.attempt?.subject.isResumed }]}
  aria-label={mapTexts().title}
  aria-busy={lab.isResuming}
  data-pane
  bind:clientHeight={heightPx}
>
  <div bind:clientHeight={othersPx}>
    <OtherActors />
  </div>
  <!-- svelte-ignore a11y_no_static_element_interactions (the keys are those of the buttons in it) -->
  <div class="frame fill" bind:this={frame} bind:clientWidth={widthPx} onkeydown={takeKey} {@attach zoom.gestures}>
    {#if lab.traffic?.isGraphShown && !spotlight.replayed}<TrafficHost available={[widthPx, heightPx - othersPx - LEGEND_PX]} />
    {:else if widthPx > 0}
      <!-- If the line below needs more than its share, the drawing keeps its height and scrolls. -->
      <Sheet
        {arrangement}
        {layout}
        {boxes}
        {widthPx}
        heightPx={size.height - layout.footPx}
        aside={layout.footPx === 0 ? message : undefined}
      >
        {#if rows.length === 0}<p class="hint soft">{mapTexts().noMachines[lab.phase === 'failed' ? 'failed' : 'waiting']}</p>{/if}
        {#if hasVisitors}<VisitorsRow {boxes} {widthPx} />{/if}
        {#if isBlank && rows[0] && !learning.session}
          <p class="hint soft">
            {mapTexts().blank.hint} <code>ssh {rows[0].machines[0]!.name}</code>
            {#if !views.parameters.embed && !router.guide}<br /><a class="control primary" href="#map?guide=machines">
                {mapTexts().blank.guide}
              </a>{/if}
          </p>
        {/if}
        {#if pendingGroups.length > 0}
          <PendingCard
            onShown={(isShown) => (hasPendingCard = isShown)}
            groups={pendingGroups}
            {rows}
            {boxes}
            {widthPx}
            hasNotes={layout.marginPx > 0}
          />
        {/if}
        <TrafficHost {boxes} />
        {#if spotlight.results.length > 0}<Lazy load={loadResults} props={{ results: spotlight.results, boxes }} />{/if}
        {#if spotlight.replayed}
          {const { arrows, actor } = $derived(spotlight.replayed.beat)}
          <Lazy load={loadArrows} props={{ arrows, inView: actor.target }} />
        {/if}
      </Sheet>
    {/if}
  </div>
  {#if lab.isResuming}<p class="resuming">{mapTexts().resuming}</p>{/if}
  {#if frame}<MenuHost surface={frame} />{/if}
  <Legend
    {zoom}
    {layout}
    message={layout.footPx > 0 ? message : undefined}
    canZoom={fitting.rows.some(({ columns }, at) => columns < needs[at]!.machines)}
    onFilled={(isFilled) => (isFootFilled = isFilled)}
  />
</section>

<style>
  .map {
    position: relative;
    min-width: 0;
    min-height: 0;
    container: scene / inline-size;
    line-height: 16px;
  }
  .frame {
    overflow: auto;
    user-select: none;
    touch-action: pan-x pan-y;
  }
  /* The notice is an overlay, so nothing shifts when the cluster has resumed. */
  .resuming {
    position: absolute;
    inset: var(--s1) var(--s2) auto auto;
    z-index: 2;
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    background: var(--panel);
    pointer-events: none;
  }
  .hint {
    margin-top: var(--s3);
    text-align: center;
  }
  .hint a {
    display: inline-flex;
    align-items: center;
    margin-top: var(--s2);
    text-decoration: none;
  }
</style>
