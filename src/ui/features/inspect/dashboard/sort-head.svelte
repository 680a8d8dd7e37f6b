<!-- A column header. Clicking it sorts by the column, and clicking again reverses the order. -->
<script lang="ts">
  import type { Order } from './table-rows.ts';
  import Icon from '../../../components/icon.svelte';

  const { column, order, onSort }: { column: string; order: Order; onSort: (column: string) => void } = $props();
  const isSorted = $derived(order.column === column);
</script>

<th scope="col" aria-sort={isSorted ? (order.isDown ? 'descending' : 'ascending') : 'none'}>
  <button class="fine-print" type="button" onclick={() => onSort(column)}>
    {column}<Icon name={isSorted ? (order.isDown ? 'ArrowDown' : 'ArrowUp') : ''} />
  </button>
</th>

<style>
  th {
    display: flex;
    padding: 0 var(--s2);
    height: 30px;
    border-bottom: 1px solid var(--line-soft);
    white-space: nowrap;
  }
  button {
    min-height: 24px;
    padding: var(--s1) 0;
    font-weight: 600;
  }
</style>
