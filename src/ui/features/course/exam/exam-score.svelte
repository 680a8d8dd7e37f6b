<!-- An exam's score against the pass mark, and its points by domain. -->
<script lang="ts">
  import { examScore, PASS_MARK, type ExamRecord } from '#lessons';
  import { examTexts } from '#texts/en/exam.ts';
  import { frameTexts } from '#texts/en/frame.ts';
  import { homeTexts } from '#texts/en/home.ts';
  import { getViews } from '../../../state/context.ts';
  import { openTask } from '../../../state/course/open-task.ts';
  import { TaskList } from '../../../state/course/task-list.svelte.ts';
  import { ExamView, groupName } from './exam-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { record }: { record: ExamRecord } = $props();
  const views = getViews();
  const view = new ExamView(views);
  const texts = $derived(examTexts().result);
  const isTest = $derived(record.kind === 'architecture');
  const { percent, isPassed, groups } = $derived(examScore(record));
  const weakest = $derived(groups.filter(({ points, of }) => points < of).sort((a, b) => a.points / a.of - b.points / b.of)[0]?.group);
  const minutes = $derived(Math.ceil(((record.endedMs ?? record.startedMs) - record.startedMs) / 60_000));
  /** Converts a percentage for display: to a number of questions in the architecture test, and unchanged in the other exams. */
  const shown = (share: number): number => Number((isTest ? (share * record.items.length) / 100 : share).toFixed(1));
  const list = new TaskList(views);
  const inWeakest = $derived(isTest ? [] : list.heads.filter(({ domain }) => domain === weakest));
  const next = $derived(inWeakest.find(({ id }) => !list.isSolved(id)) ?? inWeakest[0]);
</script>

<div class="home-card score">
  <p class="exam-row apart">
    <Button variant="link" onclick={() => views.router.go('practice')}><Icon name="ChevronLeft" /> {frameTexts().views.practice}</Button>
    <span class="soft">{examTexts().kinds[record.kind]} · {homeTexts().path.minutes(minutes)}</span>
  </p>
  <h2 tabindex="-1" data-score {@attach (heading) => heading.focus()}>
    {texts.percent(percent)}
    <span class={['exam-tone', { good: isPassed }]}><Icon name={isPassed ? 'Check' : 'X'} /> {isPassed ? texts.passed : texts.failed}</span>
  </h2>
  <div class={['meter total', { low: !isPassed }]} style:--share="{percent}%" style:--mark="{PASS_MARK}%">
    <b>{texts.passMark(PASS_MARK)}</b>
  </div>
  <p class="note fine-print">{isTest ? texts.noQuizPrediction : texts.noPrediction}</p>
  <h3>{isTest ? texts.byPart : texts.byDomain}</h3>
  {#each groups as { group, points, of } (group)}
    <p class="group">
      <span>
        {groupName(record, group)}
        {#if group === weakest}<span class="exam-tone partly">· {texts.weakest}</span>{/if}
      </span>
      <b>{texts.share(shown(points), shown(of))}</b>
    </p>
    <div class={['meter', { low: (100 * points) / of < PASS_MARK }]} style:--share="{(100 * points) / of}%"></div>
  {/each}
  {#if !views.parameters.readonly}
    <div class="exam-row next">
      {#if next}<Button variant="primary" onclick={() => openTask(views, next.id)}>{texts.practice}</Button>{/if}
      {#if !view.running}<Button onclick={() => view.start(record.kind)}>{texts.again}</Button>{/if}
    </div>
  {/if}
</div>

<style>
  h2 {
    font-size: 44px;
    font-weight: 700;
    line-height: 1;
    margin: var(--s1) 0 var(--s2);
  }
  h2 span {
    font-size: var(--text-title);
  }
  .score h3 {
    font-size: var(--text-read);
  }
  .group {
    display: flex;
    justify-content: space-between;
    gap: var(--s2);
    margin-top: var(--s3);
  }
  .meter {
    --tone: var(--ok);
    height: 8px;
    border-radius: 4px;
    background: linear-gradient(to right, var(--tone) var(--share), var(--line-soft) 0);
  }
  .low {
    --tone: var(--warn);
  }
  .total {
    position: relative;
    height: 14px;
    margin-bottom: var(--s5);
  }
  .total::after,
  .total b {
    content: '';
    position: absolute;
    left: var(--mark);
    translate: -50%;
  }
  .total::after {
    inset-block: -4px;
    border-left: 2px solid;
  }
  .total b {
    top: 18px;
    font-size: var(--text-small);
    white-space: nowrap;
  }
  .next {
    margin-top: var(--s5);
  }
  .note {
    margin-bottom: var(--s2);
  }
</style>
