<!-- A Copy button. If the clipboard is blocked, it shows and selects the text, so that the user can copy it by hand. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { componentTexts } from '#texts/en/components.ts';
  import Button from './button.svelte';

  interface Props {
    text: string;
    /** With a label, the text is always shown in a field beside the button. */
    label?: string;
    buttonLabel?: string;
  }

  const { text, label, buttonLabel }: Props = $props();
  const id = $props.id();
  let last = $state.raw<{ readonly text: string; readonly outcome: 'copied' | 'copyByHand' }>();
  const outcome = $derived(last?.text === text ? last.outcome : undefined);
  let field = $state<HTMLInputElement | HTMLTextAreaElement>();

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      last = { text, outcome: 'copied' };
    } catch {
      last = { text, outcome: 'copyByHand' };
      await tick();
      field?.focus();
    }
  }

  /** Hides the text at the next click, because it may be a Secret's value. Doing that on blur would shift the layout under the pointer. */
  function forget({ target }: MouseEvent): void {
    if (target !== field) last = undefined;
  }
</script>

<svelte:document onclickcapture={forget} />

<span class={['copy', { labeled: label }]}>
  {#if label || outcome === 'copyByHand'}
    {const attributes = $derived({ id, readonly: true, value: text, onfocus: () => field?.select() })}
    <label for={id}>{label ?? componentTexts().textToCopy}</label>
    {#if text.includes('\n')}<textarea class="control" bind:this={field} {...attributes}></textarea>
    {:else}<input class="control" bind:this={field} {...attributes} />{/if}
  {/if}
  <Button variant={!label && 'link'} onclick={copy}>{buttonLabel ?? componentTexts().copy}</Button>
  <span class={outcome ? 'soft' : 'visually-hidden'} aria-live="polite">{outcome && componentTexts()[outcome]}</span>
</span>

<style>
  .copy {
    position: relative;
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
  }
  .labeled {
    display: flex;
  }
  label {
    width: 100%;
  }
  input,
  textarea {
    flex: 1 1 120px;
    min-width: 0;
    color: inherit;
    white-space: pre;
  }
</style>
