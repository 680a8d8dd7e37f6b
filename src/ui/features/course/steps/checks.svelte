<!-- The step's checks, which update automatically. If a check's `never` condition was met, a button restarts them. -->
<script lang="ts">
  import { readsGuess, type Step } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import { diagnoseCheck } from '../../../model/diagnose-check.ts';
  import { followDiagnoses } from '../../../state/diagnoses.svelte.ts';
  import WhyLine from '../../cluster/why/why-line.svelte';
  import Line from './line.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';
  import FoundExpected from './found-expected.svelte';

  const MARKS = { passed: 'Check', open: 'Circle', spoiled: 'X' } as const;

  const { step }: { step: Step } = $props();
  const { parameters } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().step);
  const standings = $derived(
    view.isOpen ? view.now.checks.map(({ passed, isSpoiled }) => (passed ? 'passed' : isSpoiled ? 'spoiled' : 'open')) : [],
  );
  /** Whether every failed check failed because of a wrong answer, so that the learner only needs to answer again. */
  const isByAnswer = $derived(step.checks.every(({ never }, index) => standings[index] !== 'spoiled' || readsGuess(never)));
  const { advice, explained } = $derived(view);
  const hasSpoiled = $derived(standings.includes('spoiled'));
  const standingOf = (index: number): keyof typeof MARKS => (view.isPassed ? 'passed' : (standings[index] ?? 'open'));
  const again = (): Promise<void> => view.attempt(() => view.session.again());
  const diagnoses = followDiagnoses(getViews());
  /**
   * The first check that hasn't passed. Only this check gets a diagnosis, and only if its Found and Expected values don't already show the
   * wrong field.
   */
  const firstOpen = $derived(step.checks[standings.indexOf('open')]);
  const why = $derived.by(() => {
    const check = firstOpen;
    const finding = check && check === explained?.check && view.session.findingOf(check.id);
    if (!check || !finding) return undefined;
    const { stuck, miss } = finding;
    const isEffect = /^(printed|endpoint)/.test(miss.source) || miss.field.startsWith('status.');
    const diagnosis = stuck
      ? diagnoses.of({ ...stuck.pod.metadata, kind: 'Pod' })[0]
      : isEffect && diagnoses.from((facts) => diagnoseCheck(check, facts));
    return diagnosis ? { diagnosis, replacesFound: stuck !== undefined } : undefined;
  });
  /**
   * The diagnosis of the object that the learner last changed. For a Node, the latest pod problem is used instead, because a change to a
   * node shows in the pods that are waiting to be scheduled.
   */
  const whyChanged = $derived.by(() => {
    const changed = view.now.phase !== 'preparing' && !advice ? view.session.coach.changed : undefined;
    const diagnosis = changed && (changed.kind === 'Node' ? diagnoses.latest(['Pod']) : diagnoses.of(changed)[0]);
    return diagnosis && { diagnosis, replacesFound: false };
  });
</script>

<ul class="plain-list" aria-label={texts.checks.label} data-checks>
  {#each step.checks as check, index (check.id)}
    {const standing = $derived(standingOf(index))}
    {const explanation = $derived(check === explained?.check && !hasSpoiled ? explained.explanation : undefined)}
    {const cause = $derived(check === firstOpen ? (why ?? whyChanged) : undefined)}
    <li class={standing}>
      <span class="mark" aria-hidden="true"><Icon name={MARKS[standing]} /></span>
      <div>
        <span class="visually-hidden">{texts.checks[standing]}</span>
        <Line parts={check.says} at={view.at} />
        {#if cause}<WhyLine diagnosis={cause.diagnosis} />{/if}
        {#if explanation && !cause?.replacesFound}<FoundExpected {...explanation} />{/if}
      </div>
    </li>
  {/each}
</ul>
{#if hasSpoiled}
  {#if !advice}<Notice tone="error">{isByAnswer ? texts.refused : texts.spoiled}</Notice>{/if}
  {#if !parameters.readonly && !isByAnswer}<Button class="lesson-button" onclick={again}>{texts.again}</Button>{/if}
{/if}

<style>
  ul {
    margin: var(--s2h) 0;
  }
  li {
    display: flex;
    padding: var(--s0h) 0;
  }
  .mark {
    flex: 0 0 22px;
  }
  .open .mark {
    color: var(--ink-soft);
  }
  .passed .mark {
    color: var(--ok);
  }
  .spoiled {
    color: var(--bad);
  }
  div {
    flex: 1;
    min-width: 0;
  }
</style>
