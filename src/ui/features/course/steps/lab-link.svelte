<!-- A link that stays in the lab: to another page, to a file, or to `localhost` in the Browser panel. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import { followLink, isLocalUrl } from './course-links.ts';

  const { target, children }: { target: string; children: Snippet } = $props();
  const views = getViews();
  const isLocal = $derived(isLocalUrl(target));
  const follow = (): unknown => (isLocal ? views.router.browse(target) : followLink(views, target));
</script>

{#if !isLocal || views.router.reaches('browser')}<span
    role="link"
    tabindex="0"
    class="link"
    title={target}
    onclick={follow}
    onkeydown={({ key }) => key === 'Enter' && follow()}
  >
    {@render children()}
  </span>{:else}{@render children()}{/if}

<style>
  span {
    cursor: pointer;
  }
</style>
