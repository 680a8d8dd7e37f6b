<!-- The Files view: the workstation's home directory beside the editor. Where there's no room for both, it shows one at a time. -->
<script lang="ts">
  import './files.css';
  import { getViews } from '../../../state/context.ts';
  import { filesTexts } from '../../../i18n/en/files.ts';
  import Workspace from '../workspace/workspace.svelte';
  import FileBrowser from './file-browser.svelte';

  const { lab, learning, workbench, parameters } = getViews();
  const texts = $derived(filesTexts());
  const switches: HTMLElement[] = $state([]);

  /** The button that was clicked is hidden with its half, so the other half's button takes the focus. */
  function showEditor(isShown: boolean): void {
    workbench.showEditor(isShown);
    requestAnimationFrame(() => switches[Number(isShown)]?.focus());
  }

  // An outcome is no longer true after Undo or in another cluster.
  $effect(() => lab.lab?.on('cluster', () => workbench.report(undefined)));
  $effect(() => () => workbench.report(undefined));
</script>

<div class="files" class:editor-shown={workbench.isEditorShown}>
  {#if learning.session && !learning.isExam}<p class="files-note files-warning">{texts.inLesson}</p>{/if}
  <section class="files-tree" aria-label={texts.title} data-pane>
    <div class="files-head">
      <h2>{texts.title}</h2>
      <button type="button" class="link files-switch" bind:this={switches[0]} onclick={() => showEditor(true)}>
        {texts.toEditor} <span aria-hidden="true">›</span>
      </button>
    </div>
    {#if lab.lab}<FileBrowser lab={lab.lab} />{/if}
    <div class="files-foot">
      <p role="status" class:bad={workbench.status?.isBad}>{workbench.status?.text()}</p>
      {#if !workbench.status && !parameters.readonly}<p class="soft files-hint">{texts.hint}</p>{/if}
    </div>
  </section>
  <div class="files-editor">
    <button type="button" class="link files-switch" bind:this={switches[1]} onclick={() => showEditor(false)}>
      <span aria-hidden="true">‹</span>
      {texts.back}
    </button>
    <div><Workspace /></div>
  </div>
</div>
