<!-- One quiet box for what breaks a thing and heals it: first what will happen, then the verbs. Where nothing may be done, what would happen is still told. -->
<script lang="ts">
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import type { Verb } from './verb.ts';
  import Verbs from './verbs.svelte';

  const { verbs, sentence = '', title }: { verbs: readonly Verb[]; sentence?: string; title?: string } = $props();
  const label = $derived(title ?? panelTexts().breakIt);
</script>

<section aria-label={label} data-breaks tabindex="-1">
  <h3>{label}</h3>
  {#if sentence}<p class="soft">{sentence}</p>{/if}
  <Verbs {verbs} label={panelTexts().verbsOf(label)} />
</section>

<style>
  section {
    margin: 0 0 14px;
    padding: 10px 12px 2px;
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  p {
    margin: 2px 0 8px;
    font-size: 13px;
  }
  /* The dock is low, so the buttons are beside the title. */
  @container dock (min-width: 640px) {
    section {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      align-items: baseline;
      column-gap: 10px;
      margin: 4px 0;
      padding: 8px 0 0;
      border-width: 1px 0 0;
      border-radius: 0;
    }
    section > :global(p) {
      grid-column: 1 / -1;
      order: 1;
    }
    p {
      margin-top: -4px;
    }
  }
</style>
