<!-- A row of a table: its tick, its cells with their links, and the way to its actions. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import { getViews } from '../../../state/context.ts';
  import { dashboardTexts } from '../../../i18n/en/dashboard.ts';
  import SimulatedMark from './simulated-mark.svelte';
  import { getDashboard } from './context.ts';
  import type { PlacedColumn } from './table-columns.ts';
  import { cellText, idOf, statusStyle, type TableRow } from './table-rows.ts';
  import { ROW_PX } from './row-window.svelte.ts';

  interface Props {
    plural: string;
    row: TableRow;
    at: number;
    columns: readonly PlacedColumn[];
    selected: SvelteSet<string>;
    onFocus: () => void;
    onMenu: (row: TableRow, button: HTMLElement) => void;
  }
  const { plural, row, at, columns, selected, onFocus, onMenu }: Props = $props();
  const { lab, router, parameters } = getViews();
  const { pluralOf } = getDashboard();
  const { name, namespace = '' } = $derived(row.metadata);
  const isSelected = $derived(selected.has(idOf(row)));
</script>

<tr style:top="{at * ROW_PX}px" aria-rowindex={at + 2} class:selected={isSelected} onfocusin={onFocus}>
  {#if !parameters.readonly}
    <td class="edge"
      ><label
        ><input
          type="checkbox"
          aria-label={dashboardTexts().list.select(name)}
          checked={isSelected}
          onchange={() => selected.delete(idOf(row)) || selected.add(idOf(row))}
        /></label
      ></td
    >
  {/if}
  {#each columns as column (column.index)}
    {@const texts = column.index < 0 ? namespace : cellText(column, column.index, row, lab.nowMs)}
    <td title={texts}>
      {#if column.index === 0 || column.name === 'Name'}
        <button type="button" class="link name" onclick={() => router.showObject(plural, namespace, name)}>{texts || name}</button>
      {:else if plural === 'pods' && column.name === 'Node' && texts !== '<none>'}
        <button type="button" class="link" onclick={() => router.showObject('nodes', namespace, texts)}>{texts}</button>
      {:else if plural === 'events' && column.name === 'Object'}
        {@const [kind = '', object = ''] = texts.split('/')}
        <button type="button" class="link" onclick={() => router.showObject(pluralOf(kind), namespace, object)}>{texts}</button>
      {:else if column.name === 'Status'}
        <span class={statusStyle(texts).tone}><span aria-hidden="true">{statusStyle(texts).mark}</span> {texts}</span>
        {#if plural === 'pods'}<SimulatedMark pod={lab.pods.items.get(`${namespace}/${name}`)} />{/if}
      {:else}{texts}{/if}
    </td>
  {/each}
  {#if !parameters.readonly}
    <td class="edge"
      ><button type="button" aria-label={dashboardTexts().list.actions(name)} onclick={(event) => onMenu(row, event.currentTarget)}
        >⋯</button
      ></td
    >
  {/if}
</tr>

<style>
  /* Each row is laid out alone: in a table's own layout one new row costs as much as all. */
  tr {
    position: absolute;
    display: grid;
    grid-template-columns: var(--tracks);
    align-items: center;
    width: 100%;
    height: 30px;
    border-bottom: 1px solid var(--line-soft);
    contain: strict;
  }
  td {
    padding: 0 8px;
  }
  td,
  .link {
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .link {
    display: block;
    max-width: 100%;
    outline-offset: -2px;
    height: 24px;
  }
  .name {
    font: 12px var(--mono);
  }
  .edge {
    padding: 0;
  }
  .edge > * {
    display: grid;
    place-items: center;
    width: 100%;
    height: 28px;
    border: 0;
    background: none;
    outline-offset: -2px;
  }
  .selected {
    background: var(--accent-soft);
  }
  .ok span {
    color: var(--ok);
  }
  .waiting span {
    color: var(--warn);
  }
  .bad {
    color: var(--bad);
  }
</style>
