<!-- Saves the learner's results as a file for their teacher. What they enter is written to that file, and isn't stored. -->
<script lang="ts">
  import { fileNameWords } from '#course';
  import { resultsText } from '#lessons';
  import { teachTexts } from '#texts/en/teach.ts';
  import { getViews } from '../../../state/context.ts';
  import { saveFile } from '../../../components/save-file.ts';
  import { Task } from '../../../components/task.svelte.ts';
  import CopyField from '../../../components/copy-field.svelte';
  import TaskOutcome from '../../../components/task-outcome.svelte';
  import Button from '../../../components/button.svelte';
  import { ownEntries, readAssigned } from '../../../state/course/assigned.ts';
  import { pageCourse } from '../../../state/page-course.ts';
  import { identify } from './identity.ts';

  /** How many characters of the learner's code the file's name has. */
  const CODE_LENGTH = 5;

  const { learning, parameters } = getViews();
  const course = learning.course!;
  const texts = $derived(teachTexts().results);
  const task = new Task();
  let name = $state('');
  let studentId = $state('');
  let field: HTMLInputElement;
  let saved = $state('');

  async function save(): Promise<() => string> {
    const words = fileNameWords(name.trim());
    saved = '';
    if (words.length === 0) {
      field.focus();
      throw new Error(texts.needsName);
    }
    const { progress, practice } = course;
    const code = identify(course);
    const taskHeads = progress.all.tasks.size > 0 ? await practice.heads() : [];
    const { items } = await readAssigned(course, ownEntries(parameters.assignment));
    const assignment = parameters.assignment?.title ?? pageCourse()?.title;
    const cover = { name: name.trim(), studentId: studentId.trim() || undefined, assignment };
    saved = resultsText(cover, progress.all, [...items, ...(await course.heads())], [...items, ...taskHeads]);
    // The code keeps one student's file from replacing a namesake's in the teacher's folder.
    const file = `${['results', ...words, ...fileNameWords(assignment ?? ''), code.slice(-CODE_LENGTH)].join('-')}.json`;
    saveFile(file, [saved]);
    return () => teachTexts().saved(file);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void task.run(save);
  }
</script>

<p class="soft">{texts.holds}</p>
<form class="controls" onsubmit={submit}>
  <label>{texts.name}<input bind:this={field} bind:value={name} maxlength="60" autocomplete="name" aria-required="true" /></label>
  <label>{texts.studentId}<input bind:value={studentId} maxlength="60" autocomplete="off" /></label>
  <Button type="submit">{texts.save}</Button>
</form>
<TaskOutcome {task} />
<!-- In a frame, also offer the text for copying. A sandbox may block the download, and the page can't detect that. -->
{#if saved && parent !== window}<CopyField label={texts.noDownload} text={JSON.stringify(JSON.parse(saved))} />{/if}
