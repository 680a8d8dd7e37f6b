<!-- Says that the browser's storage is full, and offers ways to save the user's work. -->
<script lang="ts">
  import { keepTexts } from '#texts/en/keep.ts';
  import { getViews } from '../../../state/context.ts';
  import Marked from '../../../components/marked.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { saveCluster } from './save-cluster.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';
  import ReloadButton from '../../../components/reload-button.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';

  const { lab: view, storage } = getViews();
  const { lab } = $derived(view);
  const texts = $derived(keepTexts());
  const task = new Task();
  const save = () =>
    task.run(
      () => saveCluster(lab!),
      () => texts.file.saving,
    );
</script>

<Notice isBanner tone="error" role={undefined} class="storage-full">
  <p role="alert"><Marked text={texts.storageFull[storage.isPaused ? 'paused' : (storage.fullWhile ?? 'writing')]} /></p>
  {#if lab && storage.fullWhile === 'writing'}<Button onclick={save}>{texts.file.save}</Button>{/if}
  <ReloadButton />
  {#if !storage.isPaused}<Button aria-label={texts.storageFull.dismiss} onclick={() => storage.dismissFull()}>
      <Icon name="X" />
    </Button>{/if}
  <TaskOutcome {task} />
</Notice>
