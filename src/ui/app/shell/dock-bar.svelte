<!-- The terminal's bar: a tab for each shell and, in the dock, for each panel; then the ways to read the terminal, and its height. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import { frameTexts } from '../../i18n/en/frame.ts';
  import { terminalTexts } from '../../i18n/en/terminal.ts';
  import PanelTabs from './panel-tabs.svelte';
  import { TERMINALS_MAX } from '../../state/terminals/terminals.svelte.ts';

  interface Props {
    isDock: boolean;
    showsPanel: boolean;
    isShut: boolean;
    onTaller: () => void;
    onToggle: () => void;
  }
  const { isDock, showsPanel, isShut, onTaller, onToggle }: Props = $props();
  const { router, layout, workbench, terminals, parameters } = getViews();
  const texts = $derived(terminalTexts());

  function choose(id: number): void {
    terminals.shown = id;
    if (showsPanel) router.open(undefined);
    else if (isShut) onToggle();
  }
</script>

<div class="bar" class:light={showsPanel}>
  <div role="group" aria-label={isDock ? frameTexts().panel.tabs : texts.shells}>
    {#each terminals.tabs as { id, title }, index (id)}
      {@const isShown = id === terminals.shown && !showsPanel}
      <span class:shown={isShown}>
        <button type="button" aria-pressed={isShown} onclick={() => choose(id)}>{isDock && index === 0 ? texts.title : title}</button>
        {#if terminals.tabs.length > 1}
          <button type="button" class="close" aria-label={texts.close(title)} onclick={() => terminals.close(id)}>✕</button>
        {/if}
      </span>
    {/each}
    {#if isDock}<PanelTabs isDocked />{/if}
  </div>
  <div class="ways">
    {#if workbench.hasTabs && !layout.isEditorInFront && router.stage !== 'files' && router.stage !== 'task'}
      <button type="button" onclick={() => layout.show({ editor: true, lesson: false, terminal: false })}>{texts.editor}</button>
    {/if}
    {#if !showsPanel}
      <button type="button" disabled={terminals.tabs.length >= TERMINALS_MAX} onclick={() => terminals.add()}>+ {texts.add}</button>
      <button type="button" aria-pressed={terminals.isTranscript} onclick={() => (terminals.isTranscript = !terminals.isTranscript)}
        >{texts.transcript.title}</button
      >
      <button
        type="button"
        aria-pressed={terminals.isScreenReaderMode}
        onclick={() => (terminals.isScreenReaderMode = !terminals.isScreenReaderMode)}>{texts.screenReader}</button
      >
    {/if}
    <button type="button" class="height" onclick={onTaller}><span aria-hidden="true">▴</span> {texts.taller}</button>
    {#if showsPanel}
      <button type="button" aria-label={frameTexts().panel.close} onclick={() => router.deselect()}>✕</button>
    {:else}
      <button type="button" class="height" onclick={onToggle}
        ><span aria-hidden="true">{isShut ? '▴' : '▾'}</span> {isShut ? (parameters.embed ? texts.open : texts.show) : texts.hide}</button
      >
    {/if}
  </div>
</div>

<style>
  .bar {
    flex: none;
    display: flex;
    justify-content: space-between;
    align-items: flex-end;
    height: 30px;
    padding: 0 var(--s2);
    background: var(--term-bar);
    white-space: nowrap;
    overflow: auto hidden;
    scrollbar-width: none;
  }
  .light {
    --term-bar: var(--panel);
    --term-soft: var(--ink-soft);
    box-shadow:
      inset 0 1px var(--line),
      inset 0 -1px var(--line);
  }
  .bar > div {
    display: flex;
  }
  .bar :global(button) {
    height: 26px;
    padding: 0 8px;
    border: 0;
    background: none;
    color: var(--term-soft);
    font-size: var(--text-small);
    outline-offset: -2px;
  }
  .bar:not(.light) :global(:focus-visible) {
    outline-color: #8fb1ff;
  }
  .shown {
    --term-soft: var(--term-ink);
    background: var(--term);
    border-radius: 6px 6px 0 0;
  }
  .light :global([aria-pressed='true']) {
    box-shadow: inset 0 -2px var(--accent);
    color: var(--ink);
    font-weight: 600;
  }
  .ways [aria-pressed='true'] {
    color: #fff;
    text-decoration: underline;
  }
  .close {
    min-width: 24px;
  }
  @container page (max-width: 599.98px) {
    .bar :global(button) {
      padding: 0 6px;
    }
    .height {
      display: none;
    }
  }
</style>
