<!-- Lists a graded task's checks with their points and findings. The first failed check also shows its cause. -->
<script lang="ts">
  import { COLLATERAL, isOfCurrentChecks, type Grade, type Task } from '#lessons';
  import { practiceTexts } from '#texts/en/practice.ts';
  import Marked from '../../../components/marked.svelte';
  import Line from '../steps/line.svelte';
  import { fillTaskValues } from './task-values.ts';
  import Lazy from '../../../components/lazy.svelte';
  import Icon from '../../../components/icon.svelte';
  import FoundExpected from '../steps/found-expected.svelte';
  import { getViews } from '../../../state/context.ts';
  import { followDiagnoses } from '../../../state/diagnoses.svelte.ts';
  import WhyLine from '../../cluster/why/why-line.svelte';
  import { diagnoseGrade, firstFailure, showsMissed } from './feedback.ts';

  const { task, grade }: { task: Task; grade: Grade } = $props();
  const texts = $derived(practiceTexts().grade);
  const isCurrent = $derived(isOfCurrentChecks(grade, task));
  const loadDrillMiss = () => import('./drill-miss.svelte');
  fillTaskValues(() => task);
  const { lab, learning } = getViews();
  const diagnoses = followDiagnoses({ lab, learning });
  /** The cause of the first failed check. Only the open task has one, because a finished exam's clusters are gone. */
  const diagnosis = $derived(learning.task?.grade === grade ? diagnoses.from((facts) => diagnoseGrade(task, grade, facts)) : undefined);
  /**
   * The last grade for which a diagnosis was shown. This keeps the author's `missed` text from appearing when the learner repairs the cause
   * and the diagnosis disappears.
   */
  let diagnosed = $state.raw<Grade>();
  $effect.pre(() => {
    if (diagnosis) diagnosed = grade;
  });
</script>

<h3>{texts.checked}</h3>
<ul class="plain-list" data-checks>
  {#each grade.checks as { id, text, passed, points, of, found, expected, unchecked } (id)}
    {const check = $derived(task.checks.find((each) => each.id === id))}
    {const miss = $derived(grade.details?.[id]?.drill)}
    <li class={{ failed: !passed, unchecked }} data-check={id}>
      <span class="mark" aria-hidden="true"><Icon name={unchecked ? 'Minus' : passed ? 'Check' : 'X'} /></span>
      <span class="text">
        <span class="visually-hidden">{unchecked ? texts.notChecked : passed ? texts.passed : texts.failed}</span>
        {#if check && isCurrent}<Line parts={check.says} at={0} />{:else}<Marked text={id === COLLATERAL ? texts.collateral : text} />{/if}
      </span>
      <span class="points soft">{of > 0 ? `${points}/${of}` : passed ? '' : `−${-points}`}</span>
      {#if miss}<div><Lazy load={loadDrillMiss} props={{ miss }} /></div>
      {:else if diagnosis && check === firstFailure(task, grade)}<div><WhyLine {diagnosis} /></div>
      {:else if found && expected}<div><FoundExpected {found} {expected} {...grade.details?.[id]?.explanation} /></div>{/if}
      {#if !passed && check?.missed && showsMissed(check, task, grade, diagnosed === grade)}<p><Line parts={check.missed} at={0} /></p>{/if}
      {#if unchecked}<p class="soft">{texts.unchecked[unchecked]}</p>{/if}
      {#if id === COLLATERAL}
        {#each grade.damage as { what, name }, at (at)}<p class="breakable"><Marked text={texts.damage[what](name)} /></p>{/each}
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    margin: var(--s1) 0 0;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: 22px minmax(0, 1fr) auto;
    padding: var(--s1) 0;
  }
  .mark {
    color: var(--ok);
  }
  .points {
    padding-left: var(--s3);
  }
  .failed > span {
    color: inherit;
    font-weight: 700;
  }
  .failed > .mark {
    color: var(--bad);
  }
  .unchecked > .mark {
    color: var(--ink-soft);
  }
  p,
  div {
    grid-column: 2 / -1;
    margin-top: var(--s0h);
  }
</style>
