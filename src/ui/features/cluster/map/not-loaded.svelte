<!-- A part of the map could not be fetched. The map has no room to say so: the top of the page does. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { getViews } from '../../../state/context.ts';

  const { error, retry }: { error: unknown; retry: () => unknown } = $props();
  const { lab } = getViews();
  onMount(() => lab.notices.addNotLoaded(error, retry));
</script>
