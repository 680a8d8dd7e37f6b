<!-- Says which of a pod's containers run a stand-in, and what the lab didn't check. -->
<script lang="ts">
  import { simulatedContainers } from '#apimachinery';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import type { PodObject } from '../../../model/objects.ts';

  const { pod }: { pod: PodObject } = $props();
  const simulations = $derived(simulatedContainers(pod.status?.conditions));
  const notes = $derived(
    new Set(
      [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap(({ name, image = name }) => {
        const simulation = simulations.get(name);
        return simulation ? [panelTexts().simulated[simulation](image)] : [];
      }),
    ),
  );
</script>

{#each notes as note (note)}
  <p role="note"><b><span aria-hidden="true">≈</span> {panelTexts().simulated.title}</b> {note}</p>
{/each}

<style>
  p {
    margin: 0 0 12px;
    padding: 2px 0 2px 10px;
    border-left: 3px solid var(--warn);
    font-size: 13px;
    overflow-wrap: anywhere;
  }
</style>
