<!-- The card for mock exams: the exam that is running, or a choice of length for a new one, and the earlier results. -->
<script lang="ts">
  import '../styles/learn.css';
  import '../styles/path.css';
  import './exam.css';
  import { examScore } from '#lessons';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { examTexts } from '#texts/en/exam.ts';
  import { getViews } from '../../../state/context.ts';
  import QuestionDialog from '../../../components/question-dialog.svelte';
  import ExamClock from './exam-clock.svelte';
  import { ExamView } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Notice from '../../../components/notice.svelte';
  import ToggleGroup from '../../../components/toggle-group.svelte';

  const LENGTHS = ['full', 'short'] as const;

  const views = getViews();
  const { router, learning, parameters } = views;
  const view = new ExamView(views);
  const { kinds, start: texts, result } = $derived(examTexts());
  // eslint-disable-next-line no-restricted-globals -- an exam's date is the user's, not the lab's
  const dates = $derived(new Intl.DateTimeFormat(activeLanguage(), { dateStyle: 'medium', timeStyle: 'short' }));
  const id = $props.id();
  let length = $state<(typeof LENGTHS)[number]>('full');
  let isDiscarding = $state(false);

  function onClose(answer: string): void {
    isDiscarding = false;
    if (answer) void view.exam.discard().then(() => router.go('practice'));
  }
</script>

{#if learning.course}
  <div class="home-card">
    {#if view.running}
      {const isOver = $derived(view.exam.leftMs === 0)}
      <div class="flex-column" data-exam="running">
        <div class="exam-row apart">
          <h3>{kinds[view.running.kind]}</h3>
          {#if !isOver}<ExamClock />{/if}
        </div>
        <p class="soft">{view.exam.hasMoved ? texts.moved : isOver ? texts.ended : texts.running}</p>
        {#if isOver && view.running.endedMs === undefined}<p class="soft">{texts.wrongClock}</p>{/if}
        <div class="exam-row">
          <Button variant="primary" disabled={parameters.readonly} onclick={() => (isOver ? view.grade() : view.resume())}>
            {isOver ? texts.grade : texts.resume}
          </Button>
          <Button disabled={parameters.readonly} onclick={() => (isDiscarding = true)}>{texts.discard}</Button>
        </div>
      </div>
    {:else if view.exam.offered}
      <div class="flex-column" data-exam="offered">
        <h3>{kinds[view.exam.offered.kind]}</h3>
        <p>{texts.offer(dates.format(view.exam.offered.startedMs))}</p>
        <div class="exam-row">
          <Button onclick={() => view.exam.answerOffer(true)}>{texts.isMine}</Button>
          <Button onclick={() => view.exam.answerOffer(false)}>{texts.isNotMine}</Button>
        </div>
      </div>
    {:else}
      <div class="flex-column" data-exam="mock">
        <h3 id="{id}-title">{kinds.full}</h3>
        <p class="soft" id="{id}-about">{texts[length]}</p>
        <div class="exam-row">
          <ToggleGroup
            label={texts.length}
            items={LENGTHS}
            labelOf={(each) => texts.lengths[each]}
            chosen={length}
            onChoose={(each) => (length = each)}
          />
          <Button aria-describedby="{id}-title {id}-about" disabled={parameters.readonly} onclick={() => view.start(length)}>
            {texts.begin}
          </Button>
        </div>
        <p class="fine-print" role="status">{view.isStarting ? texts.drawing : texts.rule}</p>
      </div>
    {/if}
    {#if view.exam.results.length > 0}
      {#if view.course.progress.problem}<Notice role="status">{texts.resultsNotKept(view.course.progress.problem)}</Notice>{/if}
      <details class="lesson-more rule">
        <summary>{texts.earlier} ({view.exam.results.length})</summary>
        {#each view.exam.results as record (record.startedMs)}
          {const { percent, isPassed } = $derived(examScore(record))}
          <p class="exam-row">
            <Button variant="link" onclick={() => router.go('practice', `exam/${record.startedMs}`)}>
              {kinds[record.kind]}, {dates.format(record.startedMs)}
            </Button>
            <span class={['exam-tone', { good: isPassed }]}>{result.percent(percent)} · {isPassed ? result.passed : result.failed}</span>
          </p>
        {/each}
      </details>
    {/if}
  </div>
{/if}
{#if isDiscarding}
  {const answers = $derived([{ id: 'discard', label: texts.confirmDiscard, isDestructive: true }])}
  <QuestionDialog question={{ title: texts.discardTitle, lines: [texts.discardMeans], answers }} {onClose} />
{/if}

<style>
  [data-exam] {
    gap: var(--s2);
  }
  [data-exam='mock'] > h3 {
    margin-bottom: calc(-1 * var(--s1));
  }
  [data-exam] :global(.toggle-group button) {
    min-height: 34px;
  }
  .rule {
    margin-top: var(--s2);
  }
</style>
