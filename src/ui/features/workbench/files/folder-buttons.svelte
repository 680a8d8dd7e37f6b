<!-- The buttons that put something into a folder. -->
<script lang="ts">
  import { filesTexts } from '../../../i18n/en/files.ts';
  import type { FileActions } from './file-actions.ts';

  const { folder, actions }: { folder: string; actions: FileActions } = $props();
  const texts = $derived(filesTexts());
  let filesInput: HTMLInputElement;
  let folderInput: HTMLInputElement;

  function take({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    const files = [...(input.files ?? [])];
    input.value = '';
    if (files.length > 0) void actions.upload(folder, files);
  }
</script>

<button type="button" class="verb" onclick={() => filesInput.click()}>{texts.uploadFiles}</button>
<button type="button" class="verb" onclick={() => folderInput.click()}>{texts.uploadFolder}</button>
<button type="button" class="verb" onclick={() => actions.create(folder, false)}>{texts.newFile}</button>
<button type="button" class="verb" onclick={() => actions.create(folder, true)}>{texts.newFolder}</button>
<input type="file" multiple hidden bind:this={filesInput} onchange={take} />
<input type="file" webkitdirectory hidden bind:this={folderInput} onchange={take} />
