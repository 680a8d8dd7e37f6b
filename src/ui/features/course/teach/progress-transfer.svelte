<!-- Exports the learner's progress, and imports it from another device. -->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import { teachTexts } from '#texts/en/teach.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getViews } from '../../../state/context.ts';
  import { saveFile } from '../../../components/save-file.ts';
  import { platformProgress } from '../../../state/device/platform-progress.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import FilePicker from '../../../components/file-picker.svelte';
  import { identify } from './identity.ts';
  import { exportProgress, importProgress } from './progress-file.ts';
  import { bytesOf } from './saved-file.ts';
  import TaskOutcome from '../../../components/task-outcome.svelte';
  import Button from '../../../components/button.svelte';
  import EraseButton from '../../workbench/saved-clusters/erase-button.svelte';

  const FILE = 'tabernetes-progress.json';

  const { learning, parameters } = getViews();
  const course = learning.course!;
  const texts = $derived(teachTexts().transfer);
  const task = new Task();

  function save(): Promise<() => string> {
    identify(course);
    saveFile(FILE, [exportProgress(course)]);
    return Promise.resolve(() => teachTexts().saved(FILE));
  }

  async function load(file: File): Promise<() => string> {
    let isNew: boolean;
    try {
      isNew = await importProgress(course, await bytesOf(file));
    } catch (cause) {
      throw new Error(texts.notImported(file.name, reasonOf(cause)), { cause });
    }
    const { problem } = course.progress;
    return () => `${isNew ? texts.imported : texts.nothingNew} ${problem ? learnTexts().notKept(problem) : ''}`;
  }
</script>

<p class="soft">{texts.lead}</p>
<div class="controls">
  <Button onclick={() => task.run(save)}>{texts.export}</Button>
  <!-- No import on a learning platform, where someone else's file would earn points. -->
  {#if !platformProgress()}<FilePicker label={texts.import} accept=".json,.txt" onChosen={([file]) => task.run(() => load(file))} />{/if}
  <!-- An embed gets the erase button here, because it may have its own storage but has no Learn view. -->
  {#if parameters.embed}<EraseButton />{/if}
  <TaskOutcome {task} />
</div>
