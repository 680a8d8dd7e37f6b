<!-- Opens the menu of the thing on the map that is asked for it; its code comes then. Where nothing may be done there is none. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { menuGestures } from './menu-gestures.ts';
  import NotLoaded from './not-loaded.svelte';
  import Lazy from '../../../components/lazy.svelte';

  const { surface }: { surface: HTMLElement } = $props();
  const { parameters } = getViews();
  let asked = $state.raw<readonly HTMLElement[]>([]);

  $effect(() => (parameters.readonly ? undefined : menuGestures((anchor) => (asked = [anchor]))(surface)));
</script>

{#each asked as anchor (anchor)}
  <Lazy load={() => import('./action-menu.svelte')} props={{ anchor, close: () => (asked = []) }} Failure={NotLoaded} />
{/each}
