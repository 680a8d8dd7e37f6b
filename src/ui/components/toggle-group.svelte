<!-- A switch among a few choices. The arrow keys move among them, and Enter or Space chooses one. -->
<script lang="ts" generics="Item extends string">
  import { ToggleGroup } from 'bits-ui';

  interface Props {
    label: string;
    items: readonly Item[];
    labelOf: (item: Item) => string;
    descriptionOf?: (item: Item) => string;
    chosen: Item | undefined;
    onChoose: (item: Item) => void;
  }

  const { label, items, labelOf, descriptionOf, chosen, onChoose }: Props = $props();
</script>

<ToggleGroup.Root type="single" bind:value={() => chosen ?? '', (item) => item && onChoose(item as Item)}>
  {#snippet child({ props })}
    <div {...props} class="toggle-group" role="radiogroup" aria-label={label}>
      {#each items as item (item)}<ToggleGroup.Item value={item} title={descriptionOf?.(item)}>{labelOf(item)}</ToggleGroup.Item>{/each}
    </div>
  {/snippet}
</ToggleGroup.Root>

<style>
  div {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    width: fit-content;
    max-width: 100%;
    border-radius: var(--radius-small);
    box-shadow: 0 0 0 1px var(--line);
    background: var(--sunk);
  }
  div > :global(button) {
    flex: auto;
    min-height: 26px;
    padding: 0 var(--tab-padding, var(--s2));
    border: 1px solid transparent;
    border-radius: inherit;
    background: none;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
  div > :global([aria-checked='true']) {
    border-color: var(--line-control);
    background: var(--panel);
    color: var(--ink);
    font-weight: 600;
  }
</style>
