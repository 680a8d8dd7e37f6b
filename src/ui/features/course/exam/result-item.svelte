<!-- One task or question of a finished exam. It expands to show a task's checks and solution, or a question's right answer. -->
<script lang="ts">
  import type { ExamRecord, Task } from '#lessons';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { examTexts } from '#texts/en/exam.ts';
  import { componentTexts } from '#texts/en/components.ts';
  import { getViews } from '../../../state/context.ts';
  import Marked from '../../../components/marked.svelte';
  import Blocks from '../steps/blocks.svelte';
  import { setStaticText } from '../steps/static-text.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import GradedTask from '../task/graded-task.svelte';
  import { openTask } from '../../../state/course/open-task.ts';
  import QuizExplanation from '../quiz/quiz-explanation.svelte';
  import { textsOf } from '../quiz/quiz-run.svelte.ts';
  import { groupName, questionOf } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';
  import NotLoaded from '../../../components/not-loaded.svelte';

  const { path, record, at, isFirst }: { path: PathView; record: ExamRecord; at: number; isFirst: boolean } = $props();
  const views = getViews();
  const texts = $derived(examTexts().result);
  const { id, seed, group, points = 0, of, grade, choice, isBegun, kubernetesVersion } = $derived(record.items[at]!);
  const isTest = $derived(record.kind === 'architecture');
  const question = $derived(isTest ? questionOf(id) : undefined);
  let loading = $derived(load());

  function load() {
    void activeLanguage();
    // Load a microtask later, because the course gets the new language in an effect that runs after this code.
    if (isTest) return undefined;
    return Promise.resolve([id, seed, kubernetesVersion] as const).then(async (which) => {
      const task = await views.learning.course!.practice.task(...which);
      cluster = task.cluster;
      return task;
    });
  }
  let cluster = $state.raw<Task['cluster']>();
  setStaticText(() => cluster);
</script>

<details open={isFirst} data-item={id}>
  <summary>
    <span class="soft">{at + 1}</span>
    <span class="title">
      {#await loading then task}<Marked text={task?.title ?? (question ? textsOf(question).ask : id)} />{:catch}{id}{/await}
    </span>
    <span class="group fine-print">{groupName(record, group)}</span>
    <span class={['exam-tone', { good: points === of, partly: points > 0 && points < of }]}>
      <Icon name={points === of ? 'Check' : points > 0 ? 'Contrast' : 'X'} />
      {texts.points(points, of)}
    </span>
  </summary>
  <div class="body">
    {#await loading then task}
      {#if task}
        {const missed = $derived(
          task.checks.flatMap(({ id, points }) => (points > 0 ? { id, text: id, passed: false, points: 0, of: points } : [])),
        )}
        {#if !grade}<Notice>{isBegun ? texts.notGraded : texts.notVisited}</Notice>{/if}
        <div class="goal"><Blocks blocks={task.text} at={0} /></div>
        <GradedTask {task} grade={grade ?? { points, of, checks: missed, damage: [] }}>
          {#if !views.parameters.readonly}
            <Button onclick={() => openTask(views, id, seed)}>{texts.retry}</Button>
          {/if}
        </GradedTask>
      {:else if question}
        {const { choices } = $derived(textsOf(question))}
        <p><Marked text={choice === undefined ? texts.notAnswered : `${componentTexts().yourAnswer}: ${choices[choice] ?? choice}`} /></p>
        <QuizExplanation {path} {question} verdict="{componentTexts().rightAnswer}: {choices[question.answer]}." isLinked />
      {:else}<p>{texts.gone}</p>{/if}
    {:catch error}<NotLoaded {error} retry={() => (loading = load())} />{/await}
  </div>
</details>

<style>
  details {
    border-top: 1px solid var(--line);
  }
  summary {
    display: flex;
    align-items: baseline;
    gap: var(--s3);
    padding: var(--s3) var(--s4h);
    cursor: pointer;
  }
  summary::before {
    content: '▸' / '';
    color: var(--ink-soft);
  }
  [open] summary::before {
    content: '▾' / '';
  }
  .title {
    flex: 1;
  }
  [open] .title {
    font-weight: 700;
  }
  .group {
    max-width: 30%;
    text-align: right;
  }
  .body {
    padding: 0 var(--s4h) var(--s4);
  }
  .goal {
    margin-bottom: var(--s3);
  }
  @container page (max-width: 599.98px) {
    .group {
      display: none;
    }
  }
</style>
