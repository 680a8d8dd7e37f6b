<!--
  A glossary term in a text. Its card opens on hover, on focus or with a tap, and Escape closes it. The term is one Tab stop: the card's
  links join the Tab order only once the term has been activated.
-->
<script lang="ts">
  import { withoutMarkup } from '#texts/markup.ts';
  import { tick, type Snippet } from 'svelte';
  import { activeGlossary } from './glossary.ts';
  import TermCard from './term-card.svelte';
  import type { TermId } from './terms.ts';

  /** The delay before a card opens or closes on hover. It lets the pointer pass over a term, or cross the gap to the card. */
  const HOVER_DELAY_MS = 250;

  /**
   * `isBrief` shows only the definition's first sentence, because the rest may give away a lesson question's answer. A `chip` is drawn
   * instead of the underlined text.
   */
  const { id, text, isBrief, chip }: { id: TermId; text: string; isBrief: boolean; chip?: Snippet } = $props();
  const definition = $derived(activeGlossary()[id][1]);
  const meaning = $derived(isBrief ? definition.replace(/\. .*/, '.') : definition);
  /** It's there before the card opens, or a screen reader would read it both for the focus and as a change. Svelte's types lack it. */
  const description = $derived({ 'aria-description': withoutMarkup(meaning) });
  let anchor = $state<HTMLElement>();
  let button: HTMLElement;
  let isHovered = $state(false);
  let openedBy = $state<'hover' | 'focus' | 'click'>();

  $effect(() => {
    if (isHovered ? openedBy !== undefined : openedBy !== 'hover') return;
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    const timer = setTimeout(() => (openedBy = isHovered ? 'hover' : undefined), HOVER_DELAY_MS);
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    return () => clearTimeout(timer);
  });
  $effect(() => {
    if (!openedBy) return;
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    addEventListener('keydown', closeOnEscape, options);
    for (const type of ['pointerdown', 'focusin']) addEventListener(type, closeIfOutside, options);
    return () => listeners.abort();
  });

  function close(): void {
    openedBy = undefined;
    isHovered = false;
  }

  function toggle(): void {
    if (openedBy === 'click') close();
    else openedBy = 'click';
  }

  async function toggleByKey(event: KeyboardEvent): Promise<void> {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    toggle();
    await tick();
    anchor?.querySelector<HTMLElement>('a, button')?.focus();
  }

  function closeIfOutside({ target }: Event): void {
    if (!anchor?.contains(target as Node)) close();
  }

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    // Consume Escape, except in the terminal, because the pointer may rest on a term while the user types in vim.
    if (!document.activeElement?.closest('.xterm')) event.stopPropagation();
    if (anchor?.contains(document.activeElement)) button.focus();
    close();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (the button does the same for the keyboard and for touch) -->
<span
  class="term"
  bind:this={anchor}
  onpointerenter={({ pointerType }) => (isHovered = pointerType !== 'touch')}
  onpointerleave={() => (isHovered = false)}
>
  <span
    role="button"
    tabindex="0"
    data-term={id}
    aria-expanded={openedBy === 'click'}
    class={{ underlined: !chip }}
    {...description}
    bind:this={button}
    onfocus={() => button.matches(':focus-visible') && (openedBy ??= 'focus')}
    onkeydown={toggleByKey}
    onclick={toggle}
  >
    {#if chip}{@render chip()}{:else}{text}{/if}
  </span>{#if openedBy && anchor}<TermCard {id} {meaning} {anchor} {openedBy} />{/if}
</span>

<style>
  .term {
    position: relative;
    white-space: nowrap;
  }
  /* This isn't a real button, which would allow a line break between the term and the punctuation that follows. */
  [role='button'] {
    border-radius: 3px;
    cursor: help;
  }
  .underlined {
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--accent);
    text-decoration-thickness: 1.5px;
    text-underline-offset: 4px;
  }
</style>
