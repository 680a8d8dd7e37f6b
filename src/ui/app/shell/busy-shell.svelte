<!-- Offers to stop the program that keeps a host page's command waiting, or to use a second shell. -->
<script lang="ts">
  import { dockTexts } from '#texts/en/dock.ts';
  import Button from '../../components/button.svelte';
  import Notice from '../../components/notice.svelte';
  import { getViews } from '../../state/context.ts';

  const LINE_LENGTH_MAX = 40;

  const { terminals } = getViews();
  const texts = $derived(dockTexts().busy);

  /** Runs the chosen action and focuses the terminal, because the buttons disappear. */
  function answer(act: () => void): void {
    act();
    terminals.focus();
  }
</script>

{#if terminals.busy}
  {const { line, stop, useSecondShell } = $derived(terminals.busy)}
  {const name = $derived(line.length > LINE_LENGTH_MAX ? `${line.slice(0, LINE_LENGTH_MAX)}…` : line)}
  <div style:color="var(--ink)" data-next>
    <Notice isBanner tone="info">
      <p role="alert">{stop ? texts.running(name) : texts.fullScreen(name)}</p>
      {#if stop}<Button onclick={() => answer(stop)}>{texts.stop}</Button>{/if}
      {#if useSecondShell}<Button onclick={() => answer(useSecondShell)}>{texts.secondShell}</Button>{/if}
    </Notice>
  </div>
{/if}
