<!-- A place of the map for the applications' traffic; its code comes with the first call. -->
<script lang="ts">
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import NotLoaded from './not-loaded.svelte';

  const { boxes, available }: { boxes?: Boxes; available?: readonly [width: number, height: number] } = $props();
  const { lab } = getViews();
</script>

{#if lab.traffic?.edges.length}
  {#await import('./traffic/on-map.svelte') then { default: OnMap }}<ErrorBoundary><OnMap {boxes} {available} /></ErrorBoundary
    >{:catch error}<NotLoaded {error} />{/await}
{/if}
