<!--
  The map's first row: the visitors, their target, and lines to the nodes that they reach. With several targets, it draws the one that is
  doing worst. Before there are visitors, it keeps its place, and may offer the shop.
-->
<script lang="ts">
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { isUp } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';
  import KindIcon from '../../../components/kind-icon.svelte';
  import { currentPeriod } from '../../../model/visitors/lanes.ts';
  import { servingOf, worstVisit } from '../../../model/visitors/on-map.ts';
  import { SHOP, targetName } from '../../../model/visitors/targets.ts';
  import { getViews } from '../../../state/context.ts';
  import { isVisited } from '../../visitors/send.ts';
  import ShopButton from '../../visitors/shop-button.svelte';
  import TargetMenu from '../../visitors/target-menu.svelte';
  import type { Boxes } from './boxes.svelte.ts';
  import { offersShop } from './shop-offer.ts';
  import { visitorPath } from './visitor-paths.ts';

  const { boxes, widthPx }: { boxes: Boxes; widthPx: number } = $props();
  /** The dot moves once a second, with the clock, so that the page draws no extra frames. */
  const DOT_STEPS = 6;
  const NOTE_PX = 190;
  const TARGET_BOX = 'visitors/target';
  const views = getViews();
  const { lab, learning } = views;
  const texts = $derived(visitorTexts().map);
  const visits = $derived(lab.visitors.record?.visits ?? []);
  const visit = $derived(worstVisit(visits));
  const period = $derived(visit && currentPeriod(visit.periods, lab.nowMs));
  const origin = $derived(boxes.boxes.get(TARGET_BOX));
  const paths = $derived.by(() => {
    if (!visit || !origin) return [];
    const names = [...lab.machines.keys()];
    const cards = [...boxes.boxes.values()];
    const all = names.flatMap((name) => {
      const card = boxes.boxes.get(name);
      const pods = lab.drawn.pods.all.filter(({ spec }) => spec.nodeName === name);
      const serving = servingOf([visit], pods, isUp(lab.machines.get(name)!));
      const path = card && serving && visitorPath(origin, card, cards);
      return path ? { ...path, serving } : [];
    });
    // Lines share their first stretch, which should look healthy if any of them is.
    return all.sort((a, b) => Number(a.serving === 'serving') - Number(b.serving === 'serving'));
  });
  const hasShop = $derived(lab.deployments.items.has(`${SHOP.namespace}/${SHOP.name}`));
  /** Whether the visitors go only to the shop, and it has been deleted. Its button then takes the Service's place. */
  const isShopGone = $derived(
    offersShop(views) && !hasShop && lab.deployments.state !== 'waiting' && visits.length === 1 && isVisited(lab, SHOP),
  );
  const step = $derived(Math.floor(lab.nowMs / 1_000) % DOT_STEPS);
  const lastPx = $derived(Math.min(widthPx, Math.max(0, ...[...boxes.boxes.values()].map(({ x, width }) => x + width))));
  const endPx = $derived(Math.max(origin ? origin.x + origin.width : 0, ...paths.map(({ x }) => x)));
</script>

<div class="visitors flex-row" role="group" aria-label={visitorTexts().strip.visitors} {@attach boxes.gap}>
  {#if lab.visitors.isOn}<TargetMenu />
  {:else if offersShop(views) && lab.nodes.items.size > 0}<ShopButton offer={hasShop ? 'visit' : 'deploy'} />{/if}
  {#if isShopGone}<span class="arrow failing"><Icon name="X" /></span><ShopButton offer="deploy" />
  {:else if visit}
    <span class="arrow {period?.state}"><Icon name={period?.state === 'failing' ? 'X' : 'ArrowRight'} /></span>
    <p class="visitors-box target" {@attach boxes.box(TARGET_BOX)}>
      <KindIcon kind="service" /> <b>{visit.target.kind}</b>
      <code class="truncated">{targetName(visit.target)}</code>
      {#if visits.length > 1}<span class="soft">+{visits.length - 1}</span>{/if}
    </p>
    <!-- In a lesson, the note could give away a later step's prediction. -->
    {#if lastPx - endPx >= NOTE_PX && !learning.lesson}<p class="note soft">{texts.note}</p>{/if}
  {/if}
</div>
<svg class="map-layer" aria-hidden="true">
  {#each paths as { line, x, y, serving }, at (at)}
    <g class={serving}>
      <path class="line" d={line} data-wire />
      <path d="M{x} {y}l4 -6h-8z" />
      {#if serving === 'serving'}<path class="dot" d={line} pathLength={DOT_STEPS} stroke-dashoffset={-step - 0.4} />{/if}
    </g>
  {/each}
</svg>

<style>
  /* Its height must match layout.ts. */
  .visitors {
    order: -3;
    flex: none;
    align-items: stretch;
    height: 34px;
    margin-left: calc(-1 * var(--margin));
    padding-bottom: 8px;
  }
  .visitors :global(.visitors-box) {
    position: relative;
    flex: none;
    display: flex;
    align-items: center;
    gap: var(--s1h);
    padding: 0 var(--s1h) 0 var(--s1);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    background: var(--panel);
  }
  .visitors .target {
    flex: 0 1 auto;
    min-width: 0;
    max-width: 260px;
  }
  .arrow {
    --icon: 16px;
    align-self: center;
    padding-inline: var(--s1);
  }
  .note {
    flex: none;
    width: 150px;
    margin: -2px 0 0 auto;
    line-height: 15px;
  }
  .ok,
  .serving {
    color: var(--ok);
  }
  .partial {
    color: var(--warn);
  }
  .failing {
    color: var(--bad);
  }
  path {
    fill: currentColor;
  }
  .line,
  .dot {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .failing .line {
    stroke-dasharray: 4 4;
  }
  .dot {
    stroke-width: 7;
    stroke-linecap: round;
    stroke-dasharray: 0.001 99;
  }
  @media (prefers-reduced-motion: reduce) {
    .dot {
      display: none;
    }
  }
</style>
