<!-- Renders its children at the moment that is selected on the timeline, or else in the present. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import ViewsAt from './views-at.svelte';

  const { children }: { children: Snippet } = $props();
  const { recording } = getViews().lab;
</script>

{#if recording.shown}
  {#key recording.shown}<ViewsAt moment={recording.shown} {children} />{/key}
{:else}
  {@render children()}
{/if}
