<!-- The tabs of a phone: one view at a time, the terminal among them. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { viewsOf } from './view-links.ts';
  import Icon from '../../components/icon.svelte';

  const { router, layout, learning, parameters } = getViews();
  const hasTerminal = $derived(parameters.panels.includes('terminal'));
  const views = $derived(viewsOf(parameters, learning.isExam));
</script>

{#if views.length + (hasTerminal ? 1 : 0) > 1}
  <nav class="tabs" aria-label={frameTexts().views.label}>
    {#each views as { stage, icon } (stage)}
      <button
        type="button"
        aria-current={!layout.isTerminalShown && router.current === stage ? 'page' : undefined}
        onclick={() => router.choose(stage)}
      >
        <Icon name={icon} />
        {frameTexts().views[stage]}
      </button>
    {/each}
    {#if hasTerminal}
      <button
        type="button"
        class="terminal-tab"
        aria-current={layout.isTerminalShown ? 'page' : undefined}
        onclick={() => router.showTerminal()}
      >
        <Icon name="SquareTerminal" />
        {frameTexts().views.terminal}
      </button>
    {/if}
  </nav>
{/if}

<style>
  .tabs {
    display: none;
  }
  @container page (max-width: 599.98px) or ((max-width: 899.98px) and (min-height: 800px)) {
    .tabs {
      grid-area: tabs;
      display: flex;
      border-top: 1px solid var(--line);
      background: var(--panel);
      padding-bottom: env(safe-area-inset-bottom);
    }
    button {
      --icon: 20px;
      --icon-stroke: 1.7;

      flex: auto;
      display: flex;
      flex-direction: column;
      align-items: center;
      justify-content: center;
      gap: 1px;
      min-height: 56px;
      margin-top: -1px;
      border-top: 2px solid transparent;
      font-size: var(--text-small);
      letter-spacing: -0.03em;
      color: var(--ink-soft);
    }
    button[aria-current] {
      color: var(--accent);
      border-top-color: var(--accent);
    }
  }
  /* From here on the terminal stands below the view. */
  @container page (min-width: 600px) {
    .terminal-tab,
    :global(.no-stage) .tabs {
      display: none;
    }
  }
</style>
