<!-- A button that asks for files. The same file can be chosen twice in a row. -->
<script lang="ts">
  import Button from './button.svelte';

  interface Props {
    label: string;
    accept?: string;
    picks?: 'file' | 'files' | 'folder';
    onChosen: (files: [File, ...File[]]) => unknown;
  }

  const { label, accept, picks = 'file', onChosen }: Props = $props();
  let input: HTMLInputElement;

  function onchange(): void {
    const [file, ...more] = input.files ?? [];
    input.value = '';
    if (file) onChosen([file, ...more]);
  }
</script>

<Button onclick={() => input.click()}>{label}</Button>
<input type="file" {accept} multiple={picks === 'files'} webkitdirectory={picks === 'folder'} hidden bind:this={input} {onchange} />
