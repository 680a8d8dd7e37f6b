<!-- How an errand goes. Always there, so that a screen reader hears it change. -->
<script lang="ts">
  import type { Errand } from './errand.svelte.ts';

  const { errand }: { errand: Errand } = $props();
</script>

<div role="status">
  {#if errand.said}<p class="told" class:problem={errand.hasFailed}>{errand.said()}</p>{/if}
</div>
