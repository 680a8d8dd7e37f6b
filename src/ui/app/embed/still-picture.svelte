<!-- A picture of the cluster that the URL asks for, drawn without any machine running. -->
<script lang="ts">
  import type { ClusterSpec } from '#spec';
  import { embedTexts } from '#texts/en/embed.ts';
  import ClusterPicture from '../../features/cluster/map/cluster-picture.svelte';
  import { clusterOf } from '../../state/lab/shown-picture.svelte.ts';
  import { stillOf } from './still-cluster.ts';

  const { shape, isEtcd }: { shape: Partial<ClusterSpec>; isEtcd: boolean } = $props();
  let widthPx = $state(0);
  let heightPx = $state(0);
  const { picture, parts, description, caption } = $derived(stillOf(shape, isEtcd, widthPx, embedTexts().still));
</script>

<div class="fill" bind:clientWidth={widthPx} bind:clientHeight={heightPx}>
  <ClusterPicture cluster={clusterOf(picture)} label={description} {parts} details={['quorum']} heightPx={heightPx - 1} />
</div>
{#if caption}<p class="small-text soft" aria-hidden="true">{caption}</p>{/if}

<style>
  div {
    overflow: hidden;
  }
  p {
    text-align: center;
  }
</style>
