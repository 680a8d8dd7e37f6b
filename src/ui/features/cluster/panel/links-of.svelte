<!-- The links of a machine, each with its state and its way on. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import { linkBetween, linkFaultLabel } from '../../../model/fault-groups.ts';

  const { machine }: { machine: string } = $props();
  const { lab, router } = getViews();
  const others = $derived([...lab.machines.keys()].filter((name) => name !== machine));
</script>

<p>{panelTexts().link.each}</p>
<ul>
  {#each others as other (other)}
    {@const fault = linkBetween(lab.faults, machine, other)}
    <li>
      <button type="button" class="link" onclick={() => router.select({ kind: 'link', machine, other })}>{other}</button>{#if fault}<span
          >&nbsp;{linkFaultLabel(fault)}</span
        >{/if}
    </li>
  {/each}
</ul>

<style>
  p {
    margin: 0 0 4px;
    font-size: 13px;
    color: var(--ink-soft);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 12px;
    list-style: none;
    margin: 0 0 14px;
    padding: 0;
    font-size: 13px;
  }
  span {
    color: var(--warn);
  }
</style>
