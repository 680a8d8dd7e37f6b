<!-- A list of actions in a popover. The arrow keys, Home, End and first letters move among them. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Icon from './icon.svelte';
  import Popover from './popover.svelte';

  interface Item {
    readonly title: string;
    readonly description?: string;
    readonly isDestructive?: boolean;
    /** If set, the item is an on/off switch with this state. */
    readonly isChecked?: boolean;
    /** Draws a line between this item and the one before. */
    readonly startsGroup?: boolean;
    readonly onChoose: () => unknown;
  }

  interface Props extends Omit<ComponentProps<typeof Popover>, 'role' | 'children'> {
    heading?: string;
    /** An entry that is false is left out. */
    items: readonly (Item | false)[];
  }

  const { heading, items, ...rest }: Props = $props();
  const shown = $derived(items.filter((item) => item !== false));

  function move(event: KeyboardEvent & { currentTarget: HTMLElement }, at: number, close: () => void): void {
    const byLetter = [...shown, ...shown].findIndex(({ title }, index) => index > at && title[0]?.toLowerCase() === event.key);
    const next = { ArrowDown: at + 1, ArrowUp: at + shown.length - 1, Home: 0, End: shown.length - 1 }[event.key] ?? byLetter;
    if (event.key === 'Tab') close();
    else if (next < 0 || event.ctrlKey || event.metaKey) return;
    else event.currentTarget.parentElement?.querySelectorAll('button')[next % shown.length]?.focus();
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<Popover role="menu" {...rest}>
  {#snippet children(close)}
    {#if heading}<b aria-hidden="true">{heading}</b>{/if}
    {#each shown as { title, description, isDestructive, isChecked, startsGroup, onChoose }, at (title)}
      {#if startsGroup && at > 0}<hr />{/if}
      <button
        type="button"
        role={isChecked === undefined ? 'menuitem' : 'menuitemcheckbox'}
        aria-checked={isChecked}
        class={{ destructive: isDestructive }}
        onkeydown={(event) => move(event, at, close)}
        oncontextmenu={(event) => event.preventDefault()}
        onclick={() => [close, onChoose].forEach((step) => step())}
      >
        {title}
        {#if isChecked}<Icon name="Check" />{/if}
        {#if description}<small class="small-text">{description}</small>{/if}
      </button>
    {/each}
  {/snippet}
</Popover>

<style>
  b,
  button {
    display: block;
    width: 100%;
    padding: var(--s1h) var(--s2);
  }
  button {
    border-radius: var(--radius-cell);
    text-align: left;
    outline-offset: -2px;
  }
  button:hover,
  button:focus {
    background: var(--sunk);
  }
  hr {
    margin: var(--s1) 0;
    border: 0;
    border-top: 1px solid var(--line);
  }
  .destructive {
    color: var(--bad);
  }
  small {
    display: block;
    color: var(--ink-soft);
  }
  @media (pointer: coarse) {
    button {
      min-height: 44px;
    }
  }
</style>
