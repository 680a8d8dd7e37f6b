<!--
  Opens a lesson or task file from this device. With `id`, it rereads that file, without showing the file picker if the browser allows that.
-->
<script lang="ts" module>
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- nothing on screen depends on it
  const handles = new Map<string, FileSystemFileHandle>();
</script>

<script lang="ts">
  import { readLesson, readTask } from '#lessons';
  import Button from '../../../components/button.svelte';
  import FilePicker from '../../../components/file-picker.svelte';
  import type { Task } from '../../../components/task.svelte.ts';
  import { FROM_FILE, keepFile, OWN_FILE_TYPES } from './own-lessons.ts';

  interface Props {
    kind: 'lesson' | 'task';
    label: string;
    id?: string;
    task: Task;
    onRead: (id: string) => Promise<void> | void;
  }

  const { kind, label, id = '', task, onRead }: Props = $props();
  const browser = window as { showOpenFilePicker?: (options: object) => Promise<FileSystemFileHandle[]> };
  /** Whether to use `showOpenFilePicker`. A frame may not open it. */
  const hasPicker = browser.showOpenFilePicker !== undefined && parent === window;

  const keep = (file: File): Promise<string> => keepFile(file, kind === 'task' ? readTask : readLesson);

  async function readByHandle(): Promise<void> {
    try {
      const handle =
        handles.get(id) ?? (await browser.showOpenFilePicker!({ types: [{ accept: { 'text/markdown': OWN_FILE_TYPES.split(',') } }] }))[0]!;
      const kept = await keep(await handle.getFile());
      handles.set(kept, handle);
      await onRead(kept);
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      // Forget the handle, so that the next click opens the picker. The file may have moved.
      handles.delete(id);
      if (error.name !== 'AbortError') throw error;
    }
  }
</script>

{#if id && !id.startsWith(FROM_FILE)}<Button onclick={() => task.run(async () => onRead(id))}>{label}</Button>
{:else if hasPicker}<Button onclick={() => task.run(readByHandle)}>{label}</Button>
{:else}
  <FilePicker
    label={id ? `${label}…` : label}
    accept={OWN_FILE_TYPES}
    onChosen={([file]) => task.run(async () => onRead(await keep(file)))}
  />
{/if}
