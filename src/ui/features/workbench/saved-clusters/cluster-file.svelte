<!-- Saves the cluster as one file, and loads one in its place. -->
<script lang="ts">
  import type { Lab } from '#lab';
  import { keepTexts } from '#texts/en/keep.ts';
  import { undoTexts } from '#texts/en/undo.ts';
  import FilePicker from '../../../components/file-picker.svelte';
  import { getViews } from '../../../state/context.ts';
  import { runDestructive } from '../../../state/undo/destructive.ts';
  import { clusterAddress } from './cluster-address.ts';
  import Confirm from '../../../components/confirm.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { saveCluster } from './save-cluster.ts';
  import Button from '../../../components/button.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';

  const { lab }: { lab: Lab } = $props();
  const { addressBar, learning, lab: view } = getViews();
  const texts = $derived(keepTexts().file);
  const task = new Task();
  let chosen = $state.raw<File>();

  const save = () => saveCluster(lab, (learning.lesson?.lesson ?? learning.task?.task)?.id);

  async function load(file: File): Promise<(() => string) | undefined> {
    const stop = lab.on('cluster', () => {
      // Update the URL so that a reload opens this cluster, regardless of the topology that the URL specified.
      if (lab.storage !== 'memory') addressBar.replaceQuery(clusterAddress(location.search, lab.cluster));
    });
    const isLoaded = await runDestructive(
      view.undo,
      () => undoTexts().loadFile(file.name),
      () => lab.load(file),
    ).finally(stop);
    return isLoaded ? () => texts.loaded(file.name) : undefined;
  }

  function answer(isSure: boolean): void {
    const file = chosen;
    chosen = undefined;
    if (isSure && file)
      void task.run(
        () => load(file),
        () => texts.loading,
      );
  }
</script>

<h3>{texts.title}</h3>
<p class="fine-print">{texts.holds}</p>
<div class="row">
  <Button onclick={() => task.run(save, () => texts.saving)}>{texts.save}</Button>
  {#if !learning.session}<FilePicker label={texts.load} onChosen={([file]) => (chosen = file)} />{/if}
</div>
{#if chosen && !learning.session}<Confirm
    question={texts.replaces(chosen.name, lab.cluster)}
    action={texts.replace}
    onAnswer={answer}
  />{/if}
<TaskOutcome {task} />
