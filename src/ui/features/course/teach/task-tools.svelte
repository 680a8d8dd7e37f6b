<!-- For authors, below their open task: its warnings, the expression tester, and the button that reads its file again. -->
<script lang="ts">
  import { tryExpression } from '#lessons';
  import { teachTexts } from '#texts/en/teach.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';
  import { Task } from '../../../components/task.svelte.ts';
  import { getViews } from '../../../state/context.ts';
  import { openTask } from '../../../state/course/open-task.ts';
  import AuthorWarnings from './author-warnings.svelte';
  import OwnFileButton from './own-file-button.svelte';

  const EXAMPLE = 'pods.map(p, p.metadata.name)';

  const views = getViews();
  const { task, seed, session } = views.learning.task!;
  const texts = $derived(teachTexts());
  const work = new Task();
  let expression = $state('');
  let tried = $state('');

  /** Evaluates the author's expression. It reads the cluster each time, because a task doesn't watch it. */
  function evaluate(event: SubmitEvent): void {
    event.preventDefault();
    void work.run(async () => void (tried = tryExpression(expression, await session.valuesFor(expression))));
  }
</script>

<AuthorWarnings warnings={task.warnings} />
<form class="controls" onsubmit={evaluate}>
  <label>
    {texts.author.expression}<input bind:value={expression} placeholder={EXAMPLE} required autocapitalize="off" spellcheck="false" />
  </label>
  <Button type="submit" disabled={views.learning.task?.phase !== 'working'}>{texts.author.evaluate}</Button>
</form>
{#if tried}<pre class="lesson-code" role="status" data-tried>{tried}</pre>{/if}
{#if work.errorText}<Notice tone="error">{work.errorText}</Notice>{/if}
<div class="controls">
  <OwnFileButton kind="task" label={texts.own.again} id={task.id} task={work} onRead={(id) => openTask(views, id, seed)} />
</div>
