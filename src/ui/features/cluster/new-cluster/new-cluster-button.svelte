<!-- Opens the New cluster dialog. Lessons, tasks and read-only pages don't have it. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import Button from '../../../components/button.svelte';
  import Lazy from '../../../components/lazy.svelte';
  import { getViews } from '../../../state/context.ts';
  import { offersNewCluster } from '../../../state/places.ts';
  import NotLoaded from '../map/not-loaded.svelte';

  const loadDialog = () => import('./new-cluster-dialog.svelte');

  const { variant }: { variant?: 'quiet' } = $props();
  const views = getViews();
  const { lab } = views;
  let isOpen = $state(false);
</script>

{#if offersNewCluster(views) && lab.spec}
  <Button {variant} class="new-cluster-button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
    {frameTexts().head.newCluster}
  </Button>
  {#if isOpen}<Lazy load={loadDialog} props={{ present: lab.spec, onClose: () => (isOpen = false) }} Failure={NotLoaded} />{/if}
{/if}
