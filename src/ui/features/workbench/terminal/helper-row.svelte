<!--
  Buttons for the keys that a phone's keyboard lacks. They're shown on touch screens and in a narrow window, but not just because an iframe
  is narrow. Pressing one leaves the focus in the terminal.
-->
<script lang="ts">
  import { terminalTexts } from '#texts/en/terminal.ts';
  import { HELPER_KEYS } from './keys.ts';
  import type { ShellSession } from './terminal-session.svelte.ts';

  const { session }: { session: ShellSession } = $props();

  function keepFocus(event: PointerEvent): void {
    event.preventDefault();
  }
</script>

<div class={['keys small-text', { framed: parent !== window }]} role="group" aria-label={terminalTexts().keys.title}>
  <button
    type="button"
    aria-pressed={session.isControlHeld}
    onpointerdown={keepFocus}
    onclick={() => (session.isControlHeld = !session.isControlHeld)}
  >
    {terminalTexts().keys.control}
  </button>
  {#each HELPER_KEYS as { label, name, data } (name)}
    <button type="button" aria-label={terminalTexts().keys[name]} onpointerdown={keepFocus} onclick={() => session.type(data)}>
      {label}
    </button>
  {/each}
</div>

<style>
  .keys {
    display: none;
    gap: 3px;
    padding: var(--s1h) var(--s2) var(--s1h) 0;
    flex: none;
  }
  button {
    flex: 1 1 auto;
    min-width: 24px;
    min-height: 36px;
    border: 1px solid var(--term-line);
    border-radius: var(--radius-small);
    background: var(--term-bar);
    color: var(--term-ink);
    padding: var(--s0h) 3px;
  }
  button[aria-pressed='true'] {
    background: var(--term-accent-soft);
    border-color: var(--term-accent);
  }
  @media (pointer: coarse) {
    .keys {
      display: flex;
    }
  }
  @container page (max-width: 599.98px) {
    .keys:not(.framed) {
      display: flex;
    }
  }
</style>
