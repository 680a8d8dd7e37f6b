<!--
  Announces passed checks and steps, whichever view is open. On a compact page, it also shows the step's progress above the other tabs.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { learnTexts } from '#texts/en/learn.ts';
  import { coachTexts } from '#texts/en/coach.ts';
  import { announce } from '../../../components/announce.ts';
  import { plainInline } from '../steps/plain-inline.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import CurrentMark from '../steps/current-mark.svelte';
  import Line from '../steps/line.svelte';
  import Marked from '../../../components/marked.svelte';
  import Icon from '../../../components/icon.svelte';
  import FoundExpected from '../steps/found-expected.svelte';
  import { messageOf } from '../steps/coach-message.ts';

  const { layout } = getViews();
  const view = getLesson();
  const { at, step } = $derived(view);
  const texts = $derived(learnTexts());
  const checks = $derived(step?.checks.filter((_, index) => view.isOpen && view.now.checks[index]?.passed) ?? []);
  const passed = $derived(view.isPassed && step ? texts.step.passed(step.title) : '');
  const task = $derived(view.isAtEnd ? step?.text.find((block) => block.kind === 'paragraph') : undefined);

  const openCheck = $derived(
    view.isOpen && !view.needsGuess ? step?.checks.find((_, index) => !view.now.checks[index]?.passed) : undefined,
  );
  const { advice } = $derived(view);
  const headline = $derived(advice && advice.kind !== 'idle' ? messageOf(advice, coachTexts()).title : undefined);
  const mark = $derived(layout.isCompact && layout.isTerminalShown ? view.marks.current : undefined);
  const explanation = $derived(layout.isCompact && layout.isTerminalShown ? view.explained?.explanation : undefined);

  const verdict = $derived(
    view.isAtEnd && passed ? `${texts.yourTurn.title}: ${texts.yourTurn.passed(view.now.yourTurnResult?.hints ?? 0)}` : passed,
  );
  /** What had passed at the last look. Whatever has already passed when a step comes on screen isn't news. */
  let known: { readonly at: number; readonly checks: readonly string[]; readonly isPassed: boolean } | undefined;
  $effect(() => {
    const before = known;
    known = view.isPrepared ? { at, checks: checks.map(({ id }) => id), isPassed: view.isPassed } : undefined;
    if (before?.at !== at || !known) return;
    untrack(() => {
      for (const { id, says } of checks)
        if (!before.checks.includes(id)) announce(`${texts.step.checks.passed} ${plainInline(says, (text) => view.text(text, at))}`);
      if (verdict && !before.isPassed) announce(verdict);
    });
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
<div class="lesson-back" tabindex="0">
  {#if mark && !headline}<CurrentMark {mark} />{:else}
    <p>
      {#if headline}<b><Icon name="Lightbulb" /> <Marked text={headline} /></b>
      {:else if passed && view.hasResult}<Icon name="Check" /> {passed}
      {:else if openCheck && !task}<Line parts={openCheck.says} {at} isPlain />
      {:else if task}<Line parts={task.parts} {at} isPlain />
      {:else if !view.isAtEnd}{texts.step.of(at + 1, view.lesson.steps.length)}{/if}
    </p>
  {/if}
  {#if explanation}<FoundExpected {...explanation} />{/if}
</div>
