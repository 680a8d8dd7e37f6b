<!-- Which columns a table shows, beside those that fit by themselves. -->
<script lang="ts">
  import { dashboardTexts } from '../../../i18n/en/dashboard.ts';
  import type { PlacedColumn } from './table-columns.ts';

  const { columns, onChoose }: { columns: readonly PlacedColumn[]; onChoose: (name: string, isShown: boolean) => void } = $props();
  let isOpen = $state(false);
</script>

<button type="button" class="verb" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>{dashboardTexts().list.columns}</button>
{#if isOpen}
  <div role="group" aria-label={dashboardTexts().list.columns}>
    {#each columns.slice(1) as { name, index, isShown } (index)}
      <label><input type="checkbox" checked={isShown} onchange={() => onChoose(name, !isShown)} /> {name}</label>
    {/each}
  </div>
{/if}

<style>
  div {
    order: 1;
    flex-basis: 100%;
    display: flex;
    flex-wrap: wrap;
    gap: 6px 14px;
  }
</style>
