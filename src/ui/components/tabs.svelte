<!-- A row of tabs. The arrow keys move among them, and Enter or Space opens one. -->
<script lang="ts" generics="Item">
  import { Tabs } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import Icon from './icon.svelte';

  interface Props {
    label: string;
    items: readonly Item[];
    chosen: Item | undefined;
    onChoose: (item: Item) => void;
    /** Each tab for which this returns a label gets a Close button. */
    closeLabel?: (item: Item) => string | undefined;
    onClose?: (item: Item) => void;
    children: Snippet<[Item]>;
  }

  const { label, items, chosen, onChoose, closeLabel, onClose, children }: Props = $props();
  const id = $props.id();
  const value = $derived(items.includes(chosen!) ? String(items.indexOf(chosen!)) : '');
  let widthPx = $state(0);

  /** Scrolls a tab to the middle of the row. It runs again when the row's width changes, because a hidden row can't scroll. */
  function reveal({ parentElement, offsetLeft, offsetWidth }: HTMLElement): void {
    parentElement?.scrollTo({ left: offsetLeft + offsetWidth / 2 - widthPx / 2 });
  }
</script>

<Tabs.Root activationMode="manual" bind:value={() => value, (at) => onChoose(items[Number(at)]!)}>
  {#snippet child({ props })}
    <div {...props} class="tab-row" bind:clientWidth={widthPx}>
      <!-- A tab list may contain only tabs, so it references them with `aria-owns` instead of wrapping them and their Close buttons. -->
      <Tabs.List aria-label={label} aria-owns={items.map((_, at) => `${id}-${at}`).join(' ')} hidden={items.length === 0} />
      {#each items as item, at (at)}
        {const isChosen = $derived(item === chosen)}
        <span class={{ chosen: isChosen }} {@attach isChosen && reveal}>
          <Tabs.Trigger
            id="{id}-{at}"
            value={String(at)}
            onclick={() => isChosen && onChoose(item)}
            onkeydown={({ key }) => isChosen && (key === 'Enter' || key === ' ') && onChoose(item)}
          >
            {@render children(item)}
          </Tabs.Trigger>
          {#if closeLabel?.(item)}
            <button type="button" class="close" aria-label={closeLabel(item)} tabindex={isChosen ? 0 : -1} onclick={() => onClose?.(item)}>
              <Icon name="X" />
            </button>
          {/if}
        </span>
      {/each}
    </div>
  {/snippet}
</Tabs.Root>

<style>
  .tab-row {
    position: relative;
    display: flex;
    min-width: 0;
    min-height: 30px;
    overflow: auto hidden;
    scrollbar-width: thin;
    white-space: nowrap;
  }
  span {
    display: flex;
    color: var(--bar-soft, var(--ink-soft));
  }
  span > :global(button) {
    padding: 0 var(--tab-padding, var(--s2));
    outline-offset: -2px;
  }
  span > .close {
    min-width: 24px;
    padding: 0;
  }
  span:hover,
  .chosen {
    color: var(--bar-ink, var(--ink));
  }
  .chosen {
    box-shadow: inset 0 -2px var(--focus, var(--accent));
    font-weight: 600;
  }
</style>
