<!-- The exams in the Practice view: the one that is running or the three that can be started, and the earlier results. -->
<script lang="ts">
  import '../styles/learn.css';
  import '../styles/path.css';
  import './exam.css';
  import { EXAM_MINUTES, examScore, type ExamKind } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import QuestionDialog from '../../../components/question-dialog.svelte';
  import { activeLanguage } from '../../../i18n/active-language.svelte.ts';
  import { examTexts } from '../../../i18n/en/exam.ts';
  import ExamClock from './exam-clock.svelte';
  import { ExamView, TEST_QUESTIONS } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';

  const views = getViews();
  const { router, learning, parameters } = views;
  const view = new ExamView(views);
  const { kinds, start: texts, result } = $derived(examTexts());
  const about = $derived({ ...texts, architecture: texts.architecture(TEST_QUESTIONS.length, EXAM_MINUTES.architecture) });
  // eslint-disable-next-line no-restricted-globals -- an exam's date is the user's, not the lab's
  const dates = $derived(new Intl.DateTimeFormat(activeLanguage(), { dateStyle: 'medium', timeStyle: 'short' }));
  const id = $props.id();
  let isDiscarding = $state(false);

  function onClose(answer: string): void {
    isDiscarding = false;
    if (answer) void view.exam.discard().then(() => router.go('practice'));
  }
</script>

{#if learning.course}
  {#if view.running}
    {@const isOver = view.exam.leftMs === 0}
    <div class="home-card" data-exam="running">
      <div class="exam-row apart">
        <h3>{kinds[view.running.kind]}</h3>
        {#if !isOver}<ExamClock />{/if}
      </div>
      <p class="soft">{view.exam.hasMoved ? texts.moved : isOver ? texts.ended : texts.running}</p>
      <div class="exam-row">
        <Button variant="primary" disabled={parameters.readonly} onclick={() => view.resume()}>{isOver ? texts.grade : texts.resume}</Button
        >
        <Button disabled={parameters.readonly} onclick={() => (isDiscarding = true)}>{texts.discard}</Button>
      </div>
    </div>
  {:else if view.exam.offered}
    <div class="home-card" data-exam="offered">
      <h3>{kinds[view.exam.offered.kind]}</h3>
      <p>{texts.offer(dates.format(view.exam.offered.startedMs))}</p>
      <div class="exam-row">
        <Button onclick={() => view.exam.answerOffer(true)}>{texts.isMine}</Button>
        <Button onclick={() => view.exam.answerOffer(false)}>{texts.isNotMine}</Button>
      </div>
    </div>
  {:else}
    <div class="home-cards">
      {#each Object.keys(EXAM_MINUTES) as ExamKind[] as kind (kind)}
        <div class="home-card" data-exam={kind}>
          <h3 id="{id}-{kind}">{kinds[kind]}</h3>
          <p class="soft about">{about[kind]}</p>
          <div class="exam-row">
            <Button aria-describedby="{id}-{kind}" disabled={parameters.readonly} onclick={() => view.start(kind)}>{texts.begin}</Button>
          </div>
        </div>
      {/each}
    </div>
    <p class="soft rule" role="status">{view.isStarting ? texts.drawing : texts.rule}</p>
  {/if}
  {#if view.exam.results.length > 0}
    {#if view.course.progress.problem}<Notice role="status">{texts.resultsNotKept(view.course.progress.problem)}</Notice>{/if}
    <details class="lesson-more rule">
      <summary>{texts.earlier} ({view.exam.results.length})</summary>
      {#each view.exam.results as record (record.startedMs)}
        {@const { percent, isPassed } = examScore(record)}
        <p class="exam-row">
          <Button variant="link" onclick={() => router.go('practice', `exam/${record.startedMs}`)}
            >{kinds[record.kind]}, {dates.format(record.startedMs)}</Button
          >
          <span class="exam-tone" class:good={isPassed}>{result.percent(percent)} · {isPassed ? result.passed : result.failed}</span>
        </p>
      {/each}
    </details>
  {/if}
{/if}
{#if isDiscarding}
  {@const answers = [{ id: 'discard', label: texts.confirmDiscard, isDestructive: true }]}
  <QuestionDialog question={{ title: texts.discardTitle, lines: [texts.discardMeans], answers }} {onClose} />
{/if}

<style>
  .about {
    flex: 1;
    margin-bottom: var(--s1);
  }
  .rule {
    margin-top: var(--s2);
  }
</style>
