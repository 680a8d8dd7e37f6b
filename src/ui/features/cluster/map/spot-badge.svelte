<!--
  A tile's badge: a beat's or hop's first number, with a plus if there are more, or the circle of a question's choice. It also
  tells screen readers all that the spot says.
-->
<script lang="ts">
  import Icon from '../../../components/icon.svelte';
  import { isLit, type ItemSpot } from '../../../model/spots.ts';
  import { spokenSpot } from './component-display.ts';

  const { spot }: { spot: ItemSpot | undefined } = $props();
</script>

{#if spot}
  {#if spot.look === 'choice' || spot.look === 'chosen'}
    <span class={['badge', { filled: spot.look === 'chosen' }]} aria-hidden="true">
      <Icon name={spot.look === 'chosen' ? 'Check' : ''} />
    </span>
  {:else if spot.numbers.length > 0}
    <span class={['badge', { filled: isLit(spot), more: spot.numbers.length > 1 }]} aria-hidden="true" title={spot.numbers.join(' ')}>
      {spot.numbers[0]}{spot.numbers.length > 1 ? '+' : ''}
    </span>
  {/if}
  <span class="visually-hidden">{spokenSpot(spot)}</span>
{/if}

<style>
  .badge {
    position: absolute;
    top: -11px;
    right: -7px;
    z-index: 2;
    display: grid;
    place-items: center;
    min-width: 18px;
    height: 18px;
    padding: 0 2px;
    border: 1px solid var(--accent);
    border-radius: 9px;
    background: var(--panel);
    color: var(--accent);
    font: 600 var(--text-small) / 16px var(--sans);
    font-variant-numeric: tabular-nums;
  }
  /* A tile that's wide enough has the badge inside, where it covers no text. */
  :global(.part-tile:not(.stacked, .tight)) > .badge {
    top: calc(50% - 9px);
    right: 2px;
  }
  :global(.part-tile.two-lines:not(.tight)) > .badge {
    top: -1px;
    right: -1px;
  }
  :global(#page .part-tile:not(.tile, .stacked):has(> .badge)) {
    padding-right: 25px;
  }
  :global(#page .part-tile:not(.tile, .stacked):has(> .badge.more)) {
    padding-right: 31px;
  }
  :global(:is(.machine-tile, article > .title)) > .badge {
    top: -5px;
  }
  :global(.machine-tile.tight) > .badge {
    top: -11px;
  }
  .filled {
    background: var(--accent);
    color: var(--on-accent);
  }
</style>
