<!-- A place of the map for the applications' traffic; its code comes with the first call. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import NotLoaded from './not-loaded.svelte';
  import Lazy from '../../../components/lazy.svelte';

  const { boxes, available }: { boxes?: Boxes; available?: readonly [width: number, height: number] } = $props();
  const { lab } = getViews();
</script>

{#if lab.traffic?.edges.length}
  <Lazy load={() => import('./traffic/on-map.svelte')} props={{ boxes, available }} Failure={NotLoaded} />
{/if}
