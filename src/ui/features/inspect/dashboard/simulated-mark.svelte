<!-- Marks a pod in a table if one of its containers runs a simulated image, because the lab doesn't implement the real one. -->
<script lang="ts">
  import { mapTexts } from '#texts/en/map.ts';
  import { podSimulation, type PodObject } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';

  const { pod }: { pod: PodObject | undefined } = $props();
  const simulation = $derived(podSimulation(pod));
</script>

{#if simulation}
  {const label = $derived(mapTexts().pods.simulated[simulation])}
  <b class="soft" role="img" aria-label={label} title={label}><Icon name="EqualApproximately" /></b>
{/if}

<style>
  b {
    cursor: help;
  }
</style>
