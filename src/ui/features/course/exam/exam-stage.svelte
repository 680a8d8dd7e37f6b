<!--
  The exam screens that need no cluster, at `#practice/exam`: the multiple-choice test, the grading and the result. `exam/<start time>`
  shows an earlier exam's result.
-->
<script lang="ts">
  import '../styles/learn.css';
  import '../styles/path.css';
  import './exam.css';
  import { examTexts } from '#texts/en/exam.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { getViews } from '../../../state/context.ts';
  import FailureText from '../../../components/failure-text.svelte';
  import ExamGrading from './exam-grading.svelte';
  import ExamQuestion from './exam-question.svelte';
  import ExamResult from './exam-result.svelte';
  import ExamStart from './exam-start.svelte';
  import { ExamView } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';

  const views = getViews();
  const { router, learning } = views;
  const view = new ExamView(views);
  const [, start] = $derived(router.topic.split('/'));
  const open = $derived(view.exam.isOpen && !view.exam.isOverdue && !start ? view.running : undefined);
  const result = $derived.by(() => {
    const all = view.exam.results;
    return start ? all.find(({ startedMs }) => `${startedMs}` === start) : view.running ? undefined : all[0];
  });

  $effect(() => router.nameTopic(frameTexts().views.exam));
</script>

<div class={['exam', { wide: result }]}>
  {#if result}{#key result.startedMs}<ExamResult record={result} />{/key}
  {:else if open?.endedMs !== undefined}<ExamGrading record={open} />
  {:else if open?.kind === 'architecture'}<ExamQuestion record={open} />
  {:else}
    {#if !learning.isExam}
      <p class="exam-row">
        <Button variant="link" onclick={() => router.go('practice')}><Icon name="ChevronLeft" /> {frameTexts().views.practice}</Button>
      </p>
    {/if}
    <h2>{examTexts().start.title}</h2>
    {#if view.exam.failure}<Notice tone="error">
        <FailureText text={examTexts().sitting.notOpened(view.exam.failure)} />
      </Notice>{/if}
    <ExamStart />
  {/if}
</div>

<style>
  .exam {
    max-width: 800px;
    margin: 0 auto;
  }
  .wide {
    max-width: none;
  }
  h2 {
    margin-bottom: var(--s2);
  }
  .exam :global([tabindex='-1']) {
    outline: none;
  }
  .exam :global(:is(legend, label, summary, p) code) {
    font: 0.9em var(--mono);
  }
</style>
