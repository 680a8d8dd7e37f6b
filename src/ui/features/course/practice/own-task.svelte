<!-- Lets a teacher open a task file from this device. -->
<script lang="ts">
  import { readTask } from '#lessons';
  import { practiceTexts } from '../../../i18n/en/practice.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import FilePicker from '../../../components/file-picker.svelte';
  import { keepFile, OWN_FILE_TYPES } from '../teach/own-lessons.ts';
  import Notice from '../../../components/notice.svelte';

  const { onOpen }: { onOpen: (id: string) => void } = $props();
  const reading = new Task();

  async function open(file: File): Promise<void> {
    onOpen(await keepFile(file, readTask));
  }
</script>

<FilePicker label={practiceTexts().list.ownFile} accept={OWN_FILE_TYPES} onChosen={([file]) => reading.run(() => open(file))} />
{#if reading.errorText}<Notice tone="error" {@attach (note) => note.scrollIntoView()}>{reading.errorText}</Notice>{/if}
