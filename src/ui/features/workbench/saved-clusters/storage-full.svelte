<!-- Says that the browser's storage is full, and offers the steps that keep the reader's work. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { keepTexts } from '../../../i18n/en/keep.ts';
  import Marked from '../../../i18n/marked.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import Outcome from './outcome.svelte';
  import { saveCluster } from './save-cluster.ts';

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

<div class="storage-full">
  <p role="alert"><Marked text={texts.storageFull[storage.fullWhile ?? 'writing']} /></p>
  {#if lab && storage.fullWhile === 'writing'}<button type="button" class="verb" onclick={save}>{texts.file.save}</button>{/if}
  <button type="button" class="verb" onclick={() => location.reload()}>{frameTexts().reload}</button>
  <button type="button" class="verb" aria-label={texts.storageFull.dismiss} onclick={() => storage.dismissFull()}>✕</button>
  <Outcome {task} />
</div>

<style>
  .storage-full {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    padding: 6px 16px;
    border-bottom: 1px solid var(--line);
    border-left: 3px solid var(--bad);
    background: var(--panel);
  }
  p {
    flex: 1 1 100%;
  }
</style>
