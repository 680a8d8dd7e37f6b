<!-- A tab for each open file, and the button that starts a new one. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { workspaceTexts } from '../../../i18n/en/workspace.ts';
  import type { OpenFiles } from './open-files.svelte.ts';

  const { files, onNew }: { files: OpenFiles; onNew: () => void } = $props();
  const { parameters } = getViews();
  const texts = $derived(workspaceTexts());
  /** Hidden tabs can't scroll, so the active one scrolls into view again when the width changes. */
  let widthPx = $state(0);
</script>

<div class="file-tabs" role="group" aria-label={texts.tabs} bind:clientWidth={widthPx}>
  {#each files.tabs as tab (tab)}
    {@const isActive = tab === files.active}
    {@const hasNamesake = files.tabs.some((other) => other !== tab && other.name === tab.name)}
    <span
      class:active={isActive}
      {@attach (element) => void (isActive && widthPx > 0 && element.parentElement?.scrollTo({ left: element.offsetLeft - 40 }))}
    >
      <button type="button" aria-pressed={isActive} title={tab.location} onclick={() => files.show(tab, true)}>
        {hasNamesake ? tab.location : tab.name}
        {#if tab.isDirty}<span aria-hidden="true">●</span><span class="visually-hidden">({texts.saveState.unsaved})</span>{/if}
      </button>
      <button type="button" class="close" aria-label={texts.closeTab(tab.name)} onclick={() => files.close(tab)}>✕</button>
    </span>
  {/each}
  {#if !parameters.readonly}<button type="button" onclick={onNew}><span aria-hidden="true">+</span> {texts.newFile.button}</button>{/if}
</div>

<style>
  .file-tabs {
    position: relative;
    flex: 1 1 200px;
    display: flex;
    min-width: 0;
    overflow: auto hidden;
    scrollbar-width: thin;
    white-space: nowrap;
  }
  .file-tabs > span {
    display: flex;
  }
  button {
    height: 35px;
    padding: 0 var(--s2);
    border: 0;
    background: none;
    color: var(--ink-soft);
    outline-offset: -2px;
  }
  button:hover {
    color: var(--ink);
  }
  span > button:first-child {
    padding-right: 2px;
  }
  .close {
    min-width: 26px;
    padding: 0;
    font-size: var(--text-small);
  }
  .active {
    box-shadow: inset 0 -2px var(--accent);
  }
  [aria-pressed='true'] {
    color: var(--ink);
    font-weight: 600;
  }
</style>
