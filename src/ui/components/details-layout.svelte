<!-- Any thing in the panel: its name and where it is, one sentence on what it is, why it is as it is, all else. What every thing has stands here once. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { panelTexts } from '../i18n/en/panel.ts';
  import { reasonTexts } from '../i18n/en/reasons.ts';
  import Marked from '../i18n/marked.svelte';

  interface Props {
    name: string;
    /** Behind the name: `on control-plane-1`. */
    place?: Snippet;
    sentence: string;
    why?: string;
    children: Snippet;
  }
  const { name, place, sentence, why = '', children }: Props = $props();

  function goToVerbs({ currentTarget }: { currentTarget: HTMLElement }): void {
    const verbs = currentTarget.closest('aside')?.querySelector<HTMLElement>('[data-breaks]');
    if (!verbs) return;
    verbs.focus({ preventScroll: true });
    // Only the panel scrolls: scrollIntoView would move a page that embeds the lab, too.
    const body = verbs.closest('aside > *');
    body?.scrollBy({ top: verbs.getBoundingClientRect().top - body.getBoundingClientRect().top });
  }
</script>

<div class="details">
  <h2>{name} <span>{@render place?.()}</span></h2>
  {#if sentence}<p class="lead">{sentence}</p>{/if}
  <button type="button" class="verb" onclick={goToVerbs}>{panelTexts().breakIt} ↓</button>
  {#if why}<p class="why"><b>{reasonTexts().why}</b> <Marked text={why} /></p>{/if}
  {@render children()}
</div>

<style>
  h2 {
    overflow-wrap: anywhere;
  }
  h2 span {
    color: var(--ink-soft);
    font-weight: 400;
  }
  .lead {
    margin: 6px 0 12px;
    font-size: var(--text-read);
    line-height: 1.4;
  }
  .why {
    margin: 0 0 12px;
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  button {
    display: none;
  }
  /* The dock is low, so its first line leads to the faults. */
  :global(aside.docked:has([data-breaks] button)) button {
    position: absolute;
    top: 8px;
    right: var(--s4);
    display: block;
  }
  /* A wide dock has two columns: the facts are beside everything else, and the buttons are beside the name. */
  @container dock (min-width: 640px) {
    .details {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto auto auto;
      align-items: start;
      margin-top: -4px;
    }
    .details > :global(*) {
      grid-column: 1 / 4;
    }
    .details > h2 {
      grid-area: 1 / 1;
      align-self: center;
    }
    .details > :global([data-does='look-inside']) {
      grid-area: 1 / 2;
      margin: 0;
    }
    :global(aside.docked) .details > button.verb {
      position: static;
      grid-area: 1 / 3;
      margin-left: 6px;
    }
    /* The faults are already in view. */
    :global(aside.docked) .details > button.verb:has(:global(+ [data-breaks], + * + [data-breaks], + p + button + [data-breaks])) {
      display: none;
    }
    .details > :global(dl:first-of-type) {
      grid-area: 1 / 4 / span 99;
      row-gap: 2px;
      width: 40cqw;
      margin-left: var(--s5);
    }
    .details > :global(button) {
      justify-self: start;
    }
    .lead,
    .why {
      margin: 2px 0 4px;
    }
    .lead {
      font-size: inherit;
    }
  }
  /* A phone's sheet shows little more than the first sentence. */
  @container page (max-width: 599.98px) {
    :global(aside:has([data-breaks] button)) button {
      display: block;
      margin-bottom: 12px;
    }
  }
</style>
