<!-- Opens the menu of the thing on the map that is asked for it; its code comes then. Where nothing may be done there is none. -->
<script lang="ts">
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import { menuGestures } from './menu-gestures.ts';
  import NotLoaded from './not-loaded.svelte';

  const { surface }: { surface: HTMLElement } = $props();
  const { parameters } = getViews();
  let asked = $state.raw<readonly HTMLElement[]>([]);

  $effect(() => (parameters.readonly ? undefined : menuGestures((anchor) => (asked = [anchor]))(surface)));
</script>

{#each asked as anchor (anchor)}
  {#await import('./action-menu.svelte') then { default: ActionMenu }}
    <ErrorBoundary><ActionMenu {anchor} close={() => (asked = [])} /></ErrorBoundary>
  {:catch error}<NotLoaded {error} />{/await}
{/each}
