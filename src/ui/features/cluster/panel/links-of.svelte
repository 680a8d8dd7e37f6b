<!-- Lists a machine's links with their faults. Each entry opens the link's details. -->
<script lang="ts">
  import { panelTexts } from '#texts/en/panel.ts';
  import { linkBetween } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { linkFaultLabel } from '../../../model/fault-groups.ts';
  import Button from '../../../components/button.svelte';

  const { machine }: { machine: string } = $props();
  const { lab, router } = getViews();
  const others = $derived([...lab.machines.keys()].filter((name) => name !== machine));
</script>

<p class="compact-text soft">{panelTexts().link.each}</p>
<ul class="plain-list flex-wrap compact-text">
  {#each others as other (other)}
    {const fault = $derived(linkBetween(lab.faults, machine, other))}
    <li>
      <Button variant="link" onclick={() => router.select({ kind: 'link', machine, other })}>{other}</Button>{#if fault}<span>
          &nbsp;{linkFaultLabel(fault)}
        </span>{/if}
    </li>
  {/each}
</ul>

<style>
  p {
    margin: 0 0 var(--s1);
  }
  ul {
    gap: var(--s0h) var(--s3);
    margin: 0 0 var(--s3h);
  }
  span {
    color: var(--warn);
  }
</style>
