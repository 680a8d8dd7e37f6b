<!-- A table row with its checkbox, cells and actions button. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { withDeletion } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import SimulatedMark from './simulated-mark.svelte';
  import { getDashboard } from './context.ts';
  import type { PlacedColumn } from './table-columns.ts';
  import { cellText, idOf, statusStyle, withReadiness, type TableRow } from './table-rows.ts';
  import { ROW_PX } from './row-window.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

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

<tr style:top="{at * ROW_PX}px" aria-rowindex={at + 2} class={{ selected: isSelected }} onfocusin={onFocus}>
  {#if !parameters.readonly}
    <td class="edge">
      <label>
        <input
          type="checkbox"
          aria-label={dashboardTexts().list.select(name)}
          checked={isSelected}
          onchange={() => selected.delete(idOf(row)) || selected.add(idOf(row))}
        />
      </label>
    </td>
  {/if}
  {#each columns as column (column.index)}
    {const texts = $derived(column.index < 0 ? namespace : cellText(column, column.index, row, lab.nowMs))}
    <td title={texts}>
      {#if column.index === 0 || column.name === 'Name'}
        <Button variant="link" class="name" onclick={() => router.showObject(plural, namespace, name)}>{texts || name}</Button>
      {:else if plural === 'pods' && column.name === 'Node' && texts !== '<none>'}
        <Button variant="link" onclick={() => router.showObject('nodes', namespace, texts)}>{texts}</Button>
      {:else if plural === 'events' && column.name === 'Object'}
        {const [kind = '', object = ''] = $derived(texts.split('/'))}
        <Button variant="link" onclick={() => router.showObject(pluralOf(kind), namespace, object)}>{texts}</Button>
      {:else if column.name === 'Status'}
        {const pod = $derived(plural === 'pods' ? lab.pods.items.get(`${namespace}/${name}`) : undefined)}
        {const status = $derived(plural === 'pods' ? withDeletion(texts, row) : texts)}
        {const { tone, mark } = $derived(statusStyle(withReadiness(status, pod)))}
        <span class={tone}><Icon name={mark} /> {status}</span>
        {#if pod}<SimulatedMark {pod} />{/if}
      {:else}{texts}{/if}
    </td>
  {/each}
  {#if !parameters.readonly}
    <td class="edge">
      <button type="button" aria-label={dashboardTexts().list.actions(name)} onclick={(event) => onMenu(row, event.currentTarget)}>
        <Icon name="Ellipsis" />
      </button>
    </td>
  {/if}
</tr>

<style>
  /* Rows are laid out independently. With normal table layout, adding one would reflow all of them. */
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
    padding: 0 var(--s2);
  }
  td,
  td > :global(.link) {
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  td > :global(.link) {
    display: block;
    max-width: 100%;
    outline-offset: -2px;
    height: 24px;
  }
  td > :global(.name) {
    font: var(--text-small) var(--mono);
  }
  .edge {
    padding: 0;
  }
  .edge > * {
    display: grid;
    place-items: center;
    width: 100%;
    height: 28px;
    outline-offset: -2px;
  }
  .selected {
    background: var(--accent-soft);
  }
  .bad {
    color: var(--bad);
  }
  .ok > :global(svg) {
    color: var(--ok);
  }
  .waiting > :global(svg) {
    color: var(--warn);
  }
</style>
