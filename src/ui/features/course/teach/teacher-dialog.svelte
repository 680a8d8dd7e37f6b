<!-- The frame of the class view and of the assignment form: a dialog that fills most of the page. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLDialogAttributes } from 'svelte/elements';
  import { teachTexts } from '../../../i18n/en/teach.ts';

  const { heading, children, ...rest }: { heading: string; children: Snippet } & HTMLDialogAttributes = $props();
  let dialog: HTMLDialogElement;
  $effect(() => dialog.showModal());
</script>

<dialog aria-label={heading} bind:this={dialog} {...rest}>
  <header>
    <h2>{heading}</h2>
    <button type="button" class="verb" onclick={() => dialog.close()}>{teachTexts().paper.close}</button>
  </header>
  {@render children()}
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    width: 1200px;
    height: 100%;
    max-width: calc(100% - var(--s4));
    max-height: calc(100% - var(--s4));
    padding: var(--s3) clamp(12px, 3vw, 24px);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--panel);
    color: var(--ink);
    font-size: var(--text);
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 0.55);
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  h2 {
    font-size: var(--text-title);
  }
  dialog :global(label.tick) {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 28px;
  }
</style>
