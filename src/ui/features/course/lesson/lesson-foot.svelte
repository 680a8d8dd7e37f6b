<!-- The lesson's footer: Back, the remaining work, and the main button, which steps through a replay and then continues. -->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import NextLesson from './next-lesson.svelte';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import { reveal } from '../steps/step-focus.ts';
  import { followUnread } from './follow-unread.svelte.ts';
  import Icon from '../../../components/icon.svelte';
  import Button from '../../../components/button.svelte';

  /** `body` scrolls the lesson's text. */
  const { path, body }: { path: PathView; body: HTMLElement | undefined } = $props();
  const { layout, parameters } = getViews();
  const view = getLesson();
  const { at, now, step, tasksLeft } = $derived(view);
  const texts = $derived(learnTexts().foot);
  /** Whether the step has no checks, so that it ends when the learner clicks Continue. */
  const isManual = $derived(!view.isPassed && step?.checks.length === 0);
  const reveals = $derived((view.isPassed && !view.hasResult) || (isManual && (step?.guess !== undefined || step?.why.length !== 0)));
  const isReady = $derived(view.isOpen && !parameters.readonly && !view.needsGuess && !now.isActing && (!step?.act || now.hasActed));
  const isUnlocked = $derived(view.isPassed || (isManual && isReady));
  const replay = $derived(view.replayAhead);
  const unread = followUnread(() => (layout.hasPictureInStep ? body : undefined));
  const label = $derived.by(() => {
    if (replay) return texts.nextBeat(replay.index + 2, replay.length);
    if (!reveals) return texts.continue;
    return step?.guess ? texts.checkAnswer : texts.explain;
  });
  const left = $derived.by(() => {
    if (!view.isPrepared || view.hasSummary || parameters.readonly) return '';
    if (tasksLeft[0] === 'guess') return view.isPrediction ? texts.predict : texts.answer;
    const commands = tasksLeft.filter((task) => task !== 'act' && task !== 'guess' && !view.runs.runOf(task)?.isRunning).length;
    const checks = view.isOpen ? now.checks.filter(({ passed }) => !passed).length : 0;
    if (commands > 0) return texts.commandsLeft(commands);
    return checks > 0 ? texts.checksLeft(checks) : '';
  });

  /** Handles Continue. It ignores the second click of a double click, which would land on the next step's button. */
  async function proceed({ detail }: MouseEvent): Promise<void> {
    if (replay) return replay.go(replay.index + 1);
    const [from, stays] = [at, reveals];
    if (!isUnlocked || detail > 1) return;
    if (isManual) await view.attempt(() => view.session.next());
    if (stays) view.revealResult();
    else view.show(from + 1);
  }

  function showSummary({ currentTarget }: { currentTarget: HTMLElement }): void {
    const summary = currentTarget.closest('.lesson-column')?.querySelector<HTMLElement>('.lesson-summary');
    summary?.focus({ preventScroll: true });
    reveal(summary);
  }
</script>

<div class="foot lesson-foot flex-row">
  <Button data-does="back" disabled={at === 0 || !view.isPrepared} onclick={() => view.show(at - 1)}>{texts.back}</Button>
  {#if view.hasSummary && view.lesson.remember.length > 0}
    <Button variant="quiet" class="summary" data-does="summary" onclick={showSummary}>{learnTexts().end.summary}</Button>
  {/if}
  <span class="left fine-print" data-left>
    {#if unread.isBelow}<Button variant="primary" data-does="scroll" onclick={unread.show}>
        {texts.scroll}
        <Icon name="ChevronDown" />
      </Button>{:else}{left}{/if}
  </span>
  {#if view.hasSummary}
    <NextLesson {path} isBrief />
  {:else if !view.isAtEnd}
    <Button
      variant={!unread.isBelow && isUnlocked && tasksLeft.length === 0 && view.mayLead && 'primary'}
      data-does="continue"
      aria-disabled={!isUnlocked}
      data-in-replay={replay ? '' : undefined}
      onclick={proceed}
    >
      {label}
    </Button>
  {/if}
</div>

<style>
  .foot {
    gap: var(--s1);
  }
  .foot :global(.control) {
    padding-inline: var(--s3);
    line-height: 1.1;
    white-space: normal;
  }
  .foot :global(.quiet) {
    flex: 9 1 0;
    max-width: max-content;
    padding-inline: var(--s1);
    font-size: var(--text-small);
  }
  .foot :global(.summary) {
    color: var(--accent);
    text-decoration: underline;
  }
  .left {
    flex: 1;
    padding-right: var(--s1);
    line-height: 1.2;
    text-align: right;
  }
  :global(#page .tabbed) .foot :global(.quiet) {
    min-width: auto;
  }
  /* While the footer offers to scroll down, a list or a command doesn't offer it too. */
  :global(.lesson-column:has([data-does='scroll']) [data-more='bottom']) {
    display: none;
  }
  :global(.tabbed) .foot {
    padding-block: var(--s1);
  }
</style>
