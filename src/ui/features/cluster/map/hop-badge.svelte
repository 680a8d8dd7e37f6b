<!--
  A badge with the number of a traced request's first hop at this component or machine, and a plus if there are more. A full list would
  cover the label.
-->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { mapTexts } from '../../../i18n/en/map.ts';

  /** With `isWhole`, the badge includes the hops of all components on the machine. */
  const { at, isWhole = false }: { at: string; isWhole?: boolean } = $props();
  const { trace } = getViews();
  const numbers = $derived(isWhole ? allOf(at) : trace.numbers.get(at));

  function allOf(machine: string): string {
    const found = [...trace.numbers].filter(([key]) => key.startsWith(`${machine}/`)).flatMap(([, each]) => each.split(' '));
    return found.toSorted((a, b) => Number(a) - Number(b)).join(' ');
  }
</script>

{#if numbers}
  <span class="badge" aria-hidden="true" title={numbers}>{numbers.replace(/ .*/, '+')}</span><span class="visually-hidden"
    >{mapTexts().parts.hops(numbers)}</span
  >
{/if}

<style>
  .badge {
    position: absolute;
    top: -11px;
    right: -6px;
    z-index: 1;
    min-width: 16px;
    padding: 0 4px;
    border-radius: 10px;
    background: var(--accent);
    color: var(--on-accent);
    font: 600 var(--text-small) / 16px var(--sans);
    font-variant-numeric: tabular-nums;
    text-align: center;
  }
</style>
