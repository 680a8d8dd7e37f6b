<!--
  The Files view: the workstation's home directory beside the editor. Where there's no room for both, it shows one at a time.
  Start with file-tree.svelte.ts for the listing, and file-actions.ts for changes.
-->
<script lang="ts">
  import './files.css';
  import { filesTexts } from '#texts/en/files.ts';
  import { getViews } from '../../../state/context.ts';
  import Workspace from '../workspace/workspace.svelte';
  import FileBrowser from './file-browser.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';
  import RecoveredButton from './recovered-button.svelte';

  const { lab, learning, workbench, parameters } = getViews();
  const texts = $derived(filesTexts());
  const switches: HTMLElement[] = $state([]);

  /**
   * Switches between the tree and the editor. The clicked button is hidden along with its pane, so this focuses the other pane's button.
   */
  function showEditor(isShown: boolean): void {
    workbench.showEditor(isShown);
    requestAnimationFrame(() => switches[Number(isShown)]?.focus());
  }

  // Clear the status message, which is outdated after Undo or in another cluster.
  $effect(() => lab.lab?.on('cluster', () => workbench.report(undefined)));
  $effect(() => () => workbench.report(undefined));
</script>

<div class={['files fill', { 'editor-shown': workbench.isEditorShown }]}>
  {#if learning.attempt?.status === 'temporary'}<Notice isBanner class="files-warning">{texts.inLesson}</Notice>{/if}
  <section class="files-tree flex-column" aria-label={texts.title} data-pane>
    <div class="files-head flex-row">
      <h2>{texts.title}</h2>
      <Button variant="link" class="files-switch" bind:element={switches[0]} onclick={() => showEditor(true)}>
        {texts.toEditor}
        <Icon name="ChevronRight" />
      </Button>
    </div>
    {#if lab.lab}<FileBrowser lab={lab.lab} />{/if}
    <div class="files-foot">
      {#if lab.lab && !parameters.readonly}<div class="file-buttons"><RecoveredButton /></div>{/if}
      <p role="status" class={{ bad: workbench.status?.isBad }}>{workbench.status?.text()}</p>
      {#if !workbench.status && !parameters.readonly}<p class="files-hint fine-print">{texts.hint}</p>{/if}
    </div>
  </section>
  <div class="files-editor flex-column">
    <Button variant="link" class="files-switch" bind:element={switches[1]} onclick={() => showEditor(false)}>
      <Icon name="ChevronLeft" />
      {texts.back}
    </Button>
    <div class="fill"><Workspace /></div>
  </div>
</div>
