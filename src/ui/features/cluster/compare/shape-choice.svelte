<!-- The form for one cluster's etcd topology and its numbers of control plane nodes and etcd members. -->
<script lang="ts">
  import { compareTexts } from '#texts/en/compare.ts';
  import { topologyTexts } from '#texts/en/topology.ts';
  import { evenMembersNotice } from '#diagnoses';
  import type { ComparedShape } from './shapes.ts';

  const { shape, onchange }: { shape: ComparedShape; onchange: (shape: ComparedShape) => void } = $props();
  const COUNTS = [1, 2, 3, 4, 5];
  const texts = $derived(compareTexts().choice);
</script>

{#snippet count(field: 'controlPlanes' | 'etcdMembers')}
  <label>
    {texts[field]}
    <select class="control" bind:value={() => shape[field], (chosen) => onchange({ ...shape, [field]: chosen })}>
      {#each COUNTS as each (each)}<option value={each}>{each}</option>{/each}
    </select>
  </label>
{/snippet}

<div class="small-text flex-wrap">
  <label>
    {texts.topology}
    <select class="control" bind:value={() => shape.topology, (topology) => onchange({ ...shape, topology })}>
      {#each Object.entries(topologyTexts().places.names) as [value, name] (value)}<option {value}>{name}</option>{/each}
    </select>
  </label>
  {@render count('controlPlanes')}
  {#if shape.topology === 'external'}{@render count('etcdMembers')}{/if}
  <p class="soft" role="status">{evenMembersNotice(shape)}</p>
</div>

<style>
  div {
    gap: var(--s1) var(--s3);
  }
  label {
    display: grid;
    gap: var(--s0h);
  }
</style>
