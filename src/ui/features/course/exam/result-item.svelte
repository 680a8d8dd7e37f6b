<!-- One task or question of a finished exam. It unfolds to what was checked and the solution, or to the right answer. -->
<script lang="ts">
  import type { ExamRecord } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import { activeLanguage } from '../../../i18n/active-language.svelte.ts';
  import { examTexts } from '../../../i18n/en/exam.ts';
  import { frameTexts } from '../../../i18n/en/frame.ts';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import Marked from '../../../i18n/marked.svelte';
  import { reasonOf } from '../../../i18n/reason-of.ts';
  import Blocks from '../steps/blocks.svelte';
  import { putOnPaper } from '../steps/on-paper.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import GradedTask from '../task/graded-task.svelte';
  import { openTask } from '../../../state/course/open-task.ts';
  import QuizExplanation from '../quiz/quiz-explanation.svelte';
  import { textsOf } from '../quiz/quiz-run.svelte.ts';
  import { groupName, questionOf } from './exam-view.svelte.ts';

  const { path, record, at, isFirst }: { path: PathView; record: ExamRecord; at: number; isFirst: boolean } = $props();
  const views = getViews();
  const texts = $derived(examTexts().result);
  const { id, seed, group, points = 0, of, grade, choice, isBegun } = $derived(record.items[at]!);
  const isTest = $derived(record.kind === 'architecture');
  const question = $derived(isTest ? questionOf(id) : undefined);
  const loading = $derived.by(() => {
    void activeLanguage();
    // The course learns of a new language in an effect, which comes after this.
    return isTest ? undefined : Promise.resolve([id, seed] as const).then((task) => views.learning.course!.practice.task(...task));
  });
  putOnPaper();
</script>

<details open={isFirst} data-item={id}>
  <summary>
    <span class="soft">{at + 1}</span>
    <span class="title">
      {#await loading then task}<Marked text={task?.title ?? (question ? textsOf(question).ask : id)} />{:catch}{id}{/await}
    </span>
    <span class="soft group">{groupName(record, group)}</span>
    <span class="exam-tone" class:good={points === of} class:partly={points > 0 && points < of}>
      <span aria-hidden="true">{points === of ? '✓' : points > 0 ? '◐' : '✕'}</span>
      {texts.points(points, of)}
    </span>
  </summary>
  <div class="body">
    {#await loading then task}
      {#if task}
        {@const missed = task.checks.flatMap(({ id, points }) =>
          points > 0 ? { id, text: id, passed: false, points: 0, of: points } : [],
        )}
        {#if !grade}<p class="lesson-note">{isBegun ? texts.notGraded : texts.notVisited}</p>{/if}
        <div class="goal"><Blocks blocks={task.text} at={0} /></div>
        <GradedTask {task} grade={grade ?? { points, of, checks: missed, damage: [] }}>
          {#if !views.parameters.readonly}
            <button type="button" class="verb" onclick={() => openTask(views, id, seed)}>{texts.retry}</button>
          {/if}
        </GradedTask>
      {:else if question}
        {@const { choices } = textsOf(question)}
        <p><Marked text={choice === undefined ? texts.notAnswered : `${homeTexts().quiz.yourAnswer}: ${choices[choice] ?? choice}`} /></p>
        <QuizExplanation {path} {question} verdict="{homeTexts().quiz.rightAnswer}: {choices[question.answer]}." isLinked />
      {:else}<p>{texts.gone}</p>{/if}
    {:catch error}<p role="alert"><FailureText text={frameTexts().notLoaded(reasonOf(error))} /></p>{/await}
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
    padding: var(--s3) 20px;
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
    font-size: var(--text-small);
    text-align: right;
  }
  .body {
    padding: 0 20px var(--s4);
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
