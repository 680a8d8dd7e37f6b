<!-- The caption about kubelets below the line from the load balancer to the workers. It's hidden if it doesn't fit. -->
<script lang="ts">
  import { mapTexts } from '../../../i18n/en/map.ts';
  import type { Box } from './link-shapes.ts';

  interface Props {
    /** The load balancer's bounding box. */
    box: Box;
    /** The x coordinate at which the line turns downward. */
    edgeX: number;
    textWidth: (text: string) => number;
  }
  const { box, edgeX, textWidth }: Props = $props();
  const GAP_PX = 14;
  const text = $derived(mapTexts().notes.kubelets);
  const isFitting = $derived(edgeX - box.x - box.width > textWidth(text) + 2 * GAP_PX);
</script>

{#if isFitting}<text x={edgeX - GAP_PX} y={box.y + box.height - 3}>{text}</text>{/if}

<style>
  text {
    font-size: var(--text-small);
    text-anchor: end;
    fill: var(--ink-soft);
  }
</style>
