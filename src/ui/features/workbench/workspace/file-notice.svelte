<!-- The line above the editor: a question about unsaved changes, or what the user needs to know about the file. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import DiffView from '../editor/diff-view.svelte';
  import { workspaceTexts } from '../../../i18n/en/workspace.ts';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import type { OpenFiles } from './open-files.svelte.ts';
  import type { Tab } from './tab.svelte.ts';

  const { files, tab }: { files: OpenFiles; tab: Tab } = $props();
  const { parameters } = getViews();
  const texts = $derived(workspaceTexts());
  let isComparing = $state(false);

  /** The buttons disappear with the notice, so the editor takes the focus. */
  function answer(act: () => unknown): void {
    [tab.isClosing, isComparing] = [false, false];
    files.show(tab, true);
    act();
  }
  const cancel = (): void => answer(() => undefined);
</script>

{#snippet button(label: string, act: () => unknown, kind = '')}
  <button type="button" class="verb {kind}" onclick={() => answer(act)}>{label}</button>
{/snippet}

{#if tab.task.error}<p class="notice-line bad" role="alert">{texts.notSaved(tab.name, tab.task.errorText)}</p>{/if}
{#if tab.isClosing}
  <div
    class="notice-line warn"
    role="alertdialog"
    tabindex="-1"
    aria-label={texts.closing.question(tab.name)}
    onkeydown={({ key }) => key === 'Escape' && cancel()}
    {@attach (element) => element.querySelector('button')?.focus()}
  >
    <p>{texts.closing.question(tab.name)}</p>
    {#if tab.source}
      {@render button(texts.save, () => files.saveAndClose(tab), 'main')}
    {:else}
      {@render button(texts.detached.saveCopy, () => files.saveCopy(tab), 'main')}
    {/if}
    {@render button(texts.closing.discard, () => files.discard(tab), 'destructive')}
    {@render button(texts.cancel, () => undefined)}
  </div>
{:else if !tab.source}
  <div class="notice-line warn">
    <p role="alert">{tab.machine === undefined ? texts.detached.lesson : texts.detached.program}</p>
    {@render button(texts.detached.saveCopy, () => files.saveCopy(tab))}
  </div>
{:else if tab.conflict}
  <div class="notice-line warn">
    <p role="alert">{texts.conflict.message(tab.name)}</p>
    <button type="button" class="verb" aria-expanded={isComparing} onclick={() => (isComparing = !isComparing)}
      >{texts.conflict.compare}</button
    >
    {@render button(texts.conflict.overwrite, () => tab.save(true))}
    {@render button(texts.conflict.reload, () => tab.reload(), 'destructive')}
    {#if isComparing}<div class="comparison"><DiffView before={tab.conflict.text} after={tab.text} /></div>{/if}
  </div>
{:else if tab.readError && !tab.task.error}
  <p class="notice-line warn" role="status">{texts.notRead(tab.name, reasonOf(tab.readError))}</p>
{:else if tab.isDeleted}
  <p class="notice-line warn" role="status">{texts.deleted(tab.name)}</p>
{:else if tab.file.kind === 'unknown-encoding'}
  <p class="notice-line warn" role="status">{texts.unknownEncoding}</p>
{:else if tab.machine !== undefined && !parameters.readonly}
  <p class="notice-line" role="status">{texts.waiting}</p>
{/if}

<style>
  .notice-line {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    padding: var(--s1) 14px;
    border-bottom: 1px solid var(--line);
    background: var(--accent-soft);
    overflow-wrap: anywhere;
  }
  .notice-line p {
    flex: 1 1 240px;
  }
  .warn {
    background: var(--warn-soft);
  }
  .bad {
    background: var(--panel);
    color: var(--bad);
  }
  .comparison {
    display: flex;
    flex-direction: column;
    width: 100%;
    max-height: 25cqh;
  }
</style>
