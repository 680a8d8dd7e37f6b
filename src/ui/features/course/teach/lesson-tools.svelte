<!-- The author's tools for the open lesson: inspecting its checks, playing its solution, reloading its file, and printing it. -->
<script lang="ts">
  import { isOwnLesson, tryExpression } from '#lessons';
  import { teachTexts } from '#texts/en/teach.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import AuthorWarnings from './author-warnings.svelte';
  import OwnFileButton from './own-file-button.svelte';
  import PaperButtons from './paper-buttons.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { checkText } from './source-text.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';

  const EXAMPLE = 'pods.map(p, p.metadata.name)';

  const { learning, lab } = getViews();
  const course = learning.course!;
  const { seed } = learning.lesson!;
  const view = getLesson();
  const { id } = view.lesson;
  const texts = $derived(teachTexts());
  const isWorking = $derived(view.isOpen);
  const checks = $derived(isWorking ? (view.step?.checks ?? []) : []);
  const solving = new Task();
  const reading = new Task();
  let expression = $state('');
  const tried = $derived.by(() => {
    void lab.nowMs;
    return view.isPrepared && expression.trim() !== '' ? tryExpression(expression, view.session.values) : '';
  });

  /** Reloads the lesson at the current step, or at its last step if the file is now shorter. */
  async function readAgain(read: string): Promise<void> {
    const { steps } = await course.lesson(read, seed);
    await course.open(read, read === id ? Math.min(view.at + 1, steps.length) : undefined);
  }
</script>

<AuthorWarnings warnings={view.lesson.warnings} />
<h3>{texts.author.title}</h3>
{#each checks as check, index (check.id)}
  {const now = $derived(view.now.checks[index])}
  <div class="lesson-row" data-check={check.id}>
    <b>{check.id}</b> <samp class="breakable">{now?.isSpoiled ? texts.author.spoiled : now?.value || '…'}</samp>
  </div>
  <pre class="lesson-code">{checkText(check)}</pre>
{:else}<p class="soft">{texts.author.none}</p>{/each}
<label>{texts.author.expression}<input bind:value={expression} placeholder={EXAMPLE} autocapitalize="off" spellcheck="false" /></label>
{#if tried}<pre class="lesson-code" data-tried>{tried}</pre>{/if}
<div class="controls">
  <Button data-does="solve" disabled={!isWorking || solving.isBusy} onclick={() => solving.run(() => view.session.skip())}>
    {texts.author.solve}
  </Button>
  <p class="soft">{texts.author.solveMeans}</p>
</div>
{#each [solving, reading] as task (task)}
  {#if task.errorText}<Notice tone="error">{task.errorText}</Notice>{/if}
{/each}
<div class="controls">
  {#if isOwnLesson(id)}<OwnFileButton kind="lesson" label={texts.own.again} {id} task={reading} onRead={readAgain} />{/if}
  <PaperButtons {id} {seed} />
</div>

<style>
  samp {
    font-family: var(--mono);
  }
  .lesson-row + pre {
    margin-top: 0;
  }
</style>
