<!-- A table of how many machines two topologies need, and which failures they survive. Lost machines are crossed out. -->
<script lang="ts">
  import { compareTexts } from '#texts/en/compare.ts';
  import { casesOf, LOSSES, type Loss } from './cases.ts';
  import { machinesOf, type Pair } from './shapes.ts';
  import Icon from '../../../components/icon.svelte';

  const { shapes, names }: { shapes: Pair; names: readonly string[] } = $props();
  const texts = $derived(compareTexts().table);
</script>

{#snippet cell(at: 0 | 1, loss?: Loss)}
  {const { planes, hosts, steering } = $derived(machinesOf(shapes[at]))}
  {const scenario = $derived(loss && casesOf(shapes[at])[loss])}
  <td>
    <div class={{ left: at === 0 }}>
      <span class="machines" aria-hidden="true">
        {#each hosts.length > 0 ? [planes, hosts] : [planes] as row (row[0])}
          <span>
            {#each row as name (name)}<i class={{ lost: scenario?.lost.includes(name) }}></i>{/each}
          </span>
        {/each}
      </span>
      {#if scenario}
        <span>
          <span class={scenario.isSurvived ? 'yes' : 'no'} aria-hidden="true"><Icon name={scenario.isSurvived ? 'Check' : 'X'} /></span>
          {texts.outcomes[scenario.outcome]}
        </span>
      {:else}<b>{steering.length}</b>{/if}
    </div>
  </td>
{/snippet}

<table aria-label={texts.label}>
  <thead><tr><th scope="col"><div class="left">{names[0]}</div></th><td></td><th scope="col"><div>{names[1]}</div></th></tr></thead>
  <tbody>
    <tr>{@render cell(0)}<th scope="row">{texts.cost} <small class="small-text">{texts.besides}</small></th>{@render cell(1)}</tr>
    {#each LOSSES as loss (loss)}
      <tr>{@render cell(0, loss)}<th scope="row">{texts.losses[loss]}</th>{@render cell(1, loss)}</tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    margin-top: var(--s1h);
    border-collapse: collapse;
    table-layout: fixed;
    line-height: 16px;
  }
  thead td {
    width: min(248px, 32cqw);
  }
  tbody tr > * {
    padding: clamp(var(--s0h), 4cqh - 23px, var(--s2)) 0;
    border-top: 1px solid var(--line);
  }
  tbody th {
    color: var(--ink-soft);
    font-weight: 400;
  }
  small {
    display: block;
  }
  div {
    display: flex;
    align-items: center;
    gap: 3px var(--s3);
  }
  .left {
    flex-direction: row-reverse;
  }
  b {
    font-size: var(--text-title);
  }
  .machines {
    display: grid;
    gap: var(--s0h);
    height: 24px;
  }
  .machines span {
    display: flex;
    gap: var(--s0h);
  }
  i {
    display: grid;
    place-content: center;
    width: 14px;
    border: 1px solid var(--line-control);
    border-radius: 3px;
    background: var(--panel);
  }
  .lost {
    border-style: dashed;
  }
  .lost::after {
    content: '×';
    color: var(--bad);
    font: 700 var(--text-compact) / 0 var(--sans);
  }
  .yes {
    color: var(--ok);
  }
  .no {
    color: var(--bad);
  }
  @container compare (max-width: 619.98px) {
    div,
    .left {
      flex-direction: column;
      padding: var(--s1);
      text-align: center;
    }
  }
</style>
