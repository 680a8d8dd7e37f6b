<!--
  Overlays the map with pod-to-pod calls, or with a traced request's hop numbers. It measures the pods again when they or the map change.
-->
<script lang="ts">
  import { keyOf } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import type { Boxes } from '../boxes.svelte.ts';
  import type { Box } from '../link-shapes.ts';
  import { createFrameBatch } from '../../../../state/updates/frame-batch.ts';
  import { zoomOf } from '../../../../components/styles/zoom-of.ts';
  import Arrows from './arrows.svelte';
  import { edgesToDraw } from './graph-layout.ts';
  import { arcBetween } from './pod-arcs.ts';
  import type { Traffic } from '../../../../state/lab/traffic.svelte.ts';

  const { traffic, chosen, boxes }: { traffic: Traffic; chosen: string | undefined; boxes: Boxes } = $props();
  const { lab, router, trace } = getViews();
  let chips = $state.raw<Readonly<Record<string, Box>>>({});
  let behind = $state.raw<readonly Box[]>([]);
  const hops = $derived(trace.followed?.hops ?? []);
  const lines = $derived(
    edgesToDraw(traffic.edges, chosen).flatMap((edge) => {
      const from = boxOf(edge.from);
      const to = boxOf(edge.to, from);
      return from && (to || edge.isFailed) ? [{ edge, ...arcBetween(from, to) }] : [];
    }),
  );

  /** Returns the box of the pod that represents a workload: the selected pod, or else the first visible one. */
  function boxOf(part: string, taken?: Box): Box | undefined {
    const selected = part === chosen && router.selection?.kind === 'pod' ? [router.selection.key] : [];
    return [...selected, ...traffic.directory.podsOf(part).map(keyOf)].map((key) => chips[key]).find((box) => box && box !== taken);
  }

  function measure(layer: HTMLElement): () => void {
    void [lab.pods.all, ...boxes.boxes.values()];
    const batch = createFrameBatch(() => {
      const origin = layer.getBoundingClientRect();
      const zoom = zoomOf(layer);
      const all = (selector: string): HTMLElement[] =>
        [...layer.parentElement!.querySelectorAll<HTMLElement>(selector)].filter(({ offsetWidth }) => offsetWidth > 0);
      const placeOf = (element: HTMLElement): Box => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return { x: (x - origin.x) / zoom, y: (y - origin.y) / zoom, width: width / zoom, height: height / zoom };
      };
      chips = Object.fromEntries(all('[data-pod]').map((chip) => [chip.dataset.pod!, placeOf(chip)]));
      behind = all('.owner :is(.name > span, i, button)').map(placeOf);
    });
    batch.request();
    return () => batch.cancel();
  }
</script>

<div class="map-layer" aria-hidden="true" {@attach measure}>
  {#if hops.length === 0}<Arrows {lines} {chosen} {behind} />{/if}
  {#each hops as { pod }, at (at)}
    {const box = $derived(hops.findIndex((hop) => hop.pod === pod) === at ? chips[pod ?? ''] : undefined)}
    {#if box}<span style:left="{box.x + box.width - 16}px" style:top="{box.y - 2}px">{at + 1}</span>{/if}
  {/each}
</div>

<style>
  div {
    z-index: 1;
    contain: strict;
  }
  span {
    position: absolute;
    min-width: 18px;
    border-radius: 9px;
    background: var(--accent);
    color: var(--on-accent);
    font: 600 var(--text-small) / 18px var(--sans);
    text-align: center;
  }
</style>
