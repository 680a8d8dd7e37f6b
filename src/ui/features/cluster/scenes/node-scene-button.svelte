<!-- Opens the Node scene for a machine, and for one of its pods if `pod` names one. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { clusterSceneTexts } from '../../../i18n/en/cluster-scene.ts';
  import Button from '../../../components/button.svelte';

  const { node, pod }: { node: string; pod?: string } = $props();
  const { router } = getViews();
</script>

{#if router.reaches('map')}
  <Button data-does="look-inside" onclick={() => router.showScene({ show: 'node', node, ...(pod && { pod }) })}
    >{clusterSceneTexts().lookInside}</Button
  >
{/if}
