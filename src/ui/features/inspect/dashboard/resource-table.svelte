<!-- A sortable resource table. It keeps the scroll position, selection and focus while rows change. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { getViews } from '../../../state/context.ts';
  import { pluralKindName, type Resource } from './resources.ts';
  import { ROW_PX, RowWindow } from './row-window.svelte.ts';
  import SortHead from './sort-head.svelte';
  import type { PlacedColumn } from './table-columns.ts';
  import Row from './table-row.svelte';
  import { filterAndSort, idOf, type Column, type Order, type TableRow } from './table-rows.ts';
  import { getDashboard } from './context.ts';
  import Button from '../../../components/button.svelte';

  interface Props {
    resource: Resource;
    columns: readonly Column[];
    shown: readonly PlacedColumn[];
    rows: readonly TableRow[];
    selected: SvelteSet<string>;
    onMenu: (row: TableRow, button: HTMLElement) => void;
  }
  const { resource, columns, shown, rows, selected, onMenu }: Props = $props();
  const { parameters } = getViews();
  const { filter } = getDashboard();
  let chosen = $state.raw<Order>();
  /** The sort order. By default, Events are sorted by their first column, Last Seen, and other kinds by namespace. */
  const order = $derived(chosen ?? { column: resource.kind === 'Event' ? (columns[0]?.name ?? '') : 'Namespace', isDown: false });
  const sorting = $derived({ order, keys: new WeakMap<TableRow, string>() });
  const matching = $derived(filterAndSort(rows, columns, filter.query, sorting.order, sorting.keys));
  const rowWindow = new RowWindow(
    () => matching,
    () => JSON.stringify([order, filter.query]),
  );
  const edge = $derived(parameters.readonly ? '' : '30px');
  const tracks = $derived(shown.map(({ widthPx }) => `minmax(${widthPx}px, ${widthPx}fr)`).join(' '));
  const hasAll = $derived(selected.size >= matching.length && matching.every((row) => selected.has(idOf(row))));

  function sortBy(column: string): void {
    chosen = { column, isDown: order.column === column && !order.isDown };
  }

  function selectAll(): void {
    if (hasAll) selected.clear();
    else for (const row of matching) selected.add(idOf(row));
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls is reached by keyboard) -->
<div
  class="scroll fill"
  role="region"
  aria-label={pluralKindName(resource.kind)}
  tabindex="0"
  bind:this={rowWindow.box}
  bind:clientHeight={rowWindow.heightPx}
  onscroll={(event) => (rowWindow.scrolledPx = event.currentTarget.scrollTop)}
>
  {#if matching.length > 0}
    <table class="compact-text" aria-rowcount={matching.length + 1} style:--tracks="{edge} {tracks} {edge}">
      <thead>
        <tr aria-rowindex="1">
          {#if !parameters.readonly}<td>
              <input type="checkbox" aria-label={dashboardTexts().list.selectAll} checked={hasAll} onchange={selectAll} />
            </td>{/if}
          {#each shown as { name, index } (index)}<SortHead column={name} {order} onSort={sortBy} />{/each}
          {#if !parameters.readonly}<td></td>{/if}
        </tr>
      </thead>
      <tbody style:height="{matching.length * ROW_PX}px">
        {#each rowWindow.drawn as { row, at } (idOf(row))}
          <Row plural={resource.plural} {row} {at} columns={shown} {selected} {onMenu} onFocus={() => (rowWindow.focusedId = idOf(row))} />
        {/each}
      </tbody>
    </table>
  {:else}
    <p role="status" class="soft">
      {dashboardTexts().list.noneMatches(rows.length)}
      <Button variant="link" onclick={() => (filter.query = '')}>{dashboardTexts().list.showAll}</Button>
    </p>
  {/if}
</div>

<style>
  .scroll {
    overflow: auto;
    contain: strict;
    overflow-anchor: none;
    scroll-padding-top: 32px;
  }
  table {
    display: grid;
    min-width: min-content;
    font-variant-numeric: tabular-nums;
  }
  tbody {
    position: relative;
  }
  tr {
    display: grid;
    grid-template-columns: var(--tracks);
  }
  thead {
    z-index: 1;
    position: sticky;
    top: 0;
    background: var(--panel);
  }
  td {
    border-bottom: 1px solid var(--line-soft);
    display: grid;
    place-items: center;
  }
  p {
    padding: var(--s3) var(--s4);
  }
</style>
