<!--
  One lesson step: its text, prediction, commands and button in the file's order, followed by its checks, the coach, and its result or
  hints. A finished step folds away its text and checks, but not its question or the notes on its output.
-->
<script lang="ts">
  import { tick, type Snippet, untrack } from 'svelte';
  import type { Step } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import type { ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
  import { announce, spokenText } from '../../../components/announce.ts';
  import Icon from '../../../components/icon.svelte';
  import ActButton from './act-button.svelte';
  import Blocks from './blocks.svelte';
  import Checks from './checks.svelte';
  import CoachCard from './coach-card.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import Line from './line.svelte';
  import Prediction from './prediction.svelte';
  import { focusNext, reveal } from './step-focus.ts';
  import StepResult from './step-result.svelte';
  import YourTurn from './your-turn.svelte';

  /** Command output that is shown inside the text grows to about this many lines, and then scrolls. */
  const GROWING_LINES = 17;

  /** `scene` is the button that opens the scene's file. It comes before the first command or the step's button. */
  const { step, scene }: { step: Step; scene: Snippet } = $props();
  const { parameters } = getViews();
  const view = getLesson();
  const { at, now } = $derived(view);
  const { text, before } = $derived(step);
  const texts = $derived(learnTexts().step);
  const firstActionAt = $derived(Math.min(before.act, ...text.flatMap(({ kind }, index) => (kind === 'commands' ? index : []))));
  /** Where the instructions begin. A paragraph that ends in a colon belongs to the command that it introduces. */
  const workAt = $derived.by(() => {
    const lead = text[firstActionAt - 1];
    const last = lead?.kind === 'paragraph' ? lead.parts.at(-1) : undefined;
    return last?.kind === 'text' && String(last.text.at(-1)).endsWith(':') ? firstActionAt - 1 : firstActionAt;
  });
  const sceneAt = $derived(firstActionAt > 1 ? workAt : firstActionAt);
  /** Whether to show the checks. They're hidden until the prediction is made, because they could give away its answer. */
  const showsChecks = $derived(
    !view.needsGuess || view.isJudged || parameters.readonly || now.checks.some(({ passed, isSpoiled }) => passed || isSpoiled),
  );
  let root = $state<HTMLElement>();

  const { advice } = $derived(view);
  const explanation = $derived(view.explained?.explanation);
  const warning = $derived(explanation?.isInterim === false ? explanation.expected : undefined);
  const revealsAdvice = $derived(advice?.kind === 'idle' ? advice.followsCommand === true : advice !== undefined);

  /** It stays true, so that the step doesn't unfold when a command runs again. */
  let isFinished = $state(false);
  let isUnfolded = $state(false);
  $effect.pre(() => {
    const mayFold = step.checks.length > 0 && !view.isAtEnd && view.hasTerminal && !(parameters.embed && view.isOutputInText);
    if (isFinished || !mayFold || !view.hasResult) return;
    // A step can pass before its commands have run, and they're still worth running.
    const hasRunAll = view.keysIn(text).every((key) => view.runs.runOf(key) && !view.runs.flawOf(key));
    if (!hasRunAll || view.commands.some(({ key }) => view.runs.isBusy(key))) return;
    isFinished = true;
    if (root?.contains(document.activeElement)) void tick().then(() => focusNext(root));
  });

  // The focus skips the result on its way to Continue, so announce it, unless it was already there when the step came on screen.
  // It waits a tick for the marks, which come first.
  let awaitsResult = false;
  $effect(() => {
    if (awaitsResult && view.hasResult) void tick().then(() => announce(resultText));
    awaitsResult = view.isPrepared && !view.hasResult;
  });

  function resultText(): string {
    const result = root?.querySelector('[data-result]');
    return result ? spokenText(result) : '';
  }

  /** The run that led up to the prediction. It's behind the learner once they've made it. */
  let runBeforeGuess: ShellCommand | undefined;
  $effect(() => {
    if (view.needsGuess) runBeforeGuess = view.runs.runOf(view.runs.latest);
  });

  function keepInView(): void {
    if (!root) return;
    const find = (selector: string): Element | null | undefined => root?.querySelector(selector);
    const isBehind = !view.needsGuess && runBeforeGuess !== undefined && runBeforeGuess === view.runs.runOf(view.runs.latest);
    const latest = isBehind ? undefined : find(`[data-command="${view.runs.latest}"]`);
    const result =
      view.tasksLeft.length === 0 || (step.guess && view.hasResult) ? find(view.isAtEnd ? '[data-your-turn]' : '[data-result]') : undefined;
    if (revealsAdvice) reveal(find('[data-coach]'));
    else if (warning) reveal(find('[data-checks] li:has([data-explanation]:not(.interim))') ?? find('[data-checks]'));
    // On a long page or in a disclosure, stay at the latest command. The next one may be far away, and scrolling to it would hide the
    // output.
    else if (view.lesson.isPage || latest?.closest('[data-disclosure]')) reveal(find('[data-state=waiting]') ?? latest, latest);
    // The explanation matters more than the captions, which the learner has just read.
    else if (result && step.scene?.replay) reveal(find('[data-why]') ?? result);
    else if (result && isFinished && !view.isOutputInText) reveal(result);
    else
      reveal(
        find('[data-state=waiting]') ?? result ?? find('[data-command]:has([data-next]), [data-next]') ?? find('[data-checks]') ?? latest,
        latest,
      );
  }

  const progress = $derived.by(() => {
    const lines = view.isOutputInText && view.runs.runOf(view.runs.latest)?.written.split('\n', GROWING_LINES).length;
    const waiting = view.commands.map(({ key }) => view.runs.obstacleOf(key));
    return [
      view.runs.latest,
      view.runs.runOf(view.runs.latest)?.isRunning,
      lines,
      view.marks.found.length,
      waiting,
      view.tasksLeft[0],
      view.hasResult,
      explanation !== undefined,
      isFinished,
      view.replayAhead === undefined,
      warning,
      revealsAdvice && JSON.stringify(advice),
    ].join();
  });
  let shownProgress: string | undefined;
  $effect(() => {
    if (shownProgress !== undefined && shownProgress !== progress) void tick().then(keepInView);
    shownProgress = view.isPrepared ? progress : undefined;
  });
</script>

{#snippet blocks(from: number, to: number, hasScene: boolean)}
  <Blocks blocks={text.slice(from, hasScene ? sceneAt : to)} {at} passage={text} />
  {#if hasScene}{@render scene()}<Blocks blocks={text.slice(sceneAt, to)} {at} passage={text} />{/if}
{/snippet}

<div bind:this={root} class={{ folded: isFinished && !isUnfolded }}>
  <div class="work">{@render blocks(0, before.guess, sceneAt < before.guess)}</div>
  {#if step.guess}<Prediction guess={step.guess} />{/if}
  {#if isFinished}
    <button
      type="button"
      class="complete flex-row"
      data-does="unfold"
      aria-expanded={isUnfolded}
      onclick={() => (isUnfolded = !isUnfolded)}
    >
      <Icon name="Check" />
      <span>{texts.complete}</span>
      <Icon name="ChevronDown" />
    </button>
  {/if}
  <div class="work">
    {#if !view.hidesRest}
      {@render blocks(before.guess, before.act, sceneAt >= before.guess)}
      {#if step.act && !parameters.readonly}<ActButton says={step.act.says} />{/if}
      <Blocks blocks={text.slice(before.act)} {at} passage={text} />
    {:else if sceneAt >= before.guess}{@render scene()}{/if}
    {#if view.isAtEnd}<YourTurn {step} />{:else if step.checks.length > 0 && showsChecks && !view.hidesRest}<Checks {step} />{/if}
  </div>
  {#if view.isOpen || view.isPassed}<CoachCard />{/if}
  {#if view.hasResult || view.hasSummary}<StepResult {step} saysComplete={!isFinished} />{/if}
  {#each view.hidesRest || (view.isAtEnd && view.isPassed) ? [] : step.hints as hint, index (index)}
    <details
      class="lesson-more"
      {@attach (details) => void untrack(() => (details.open = view.session.hintsOpened.has(`${at}/${index}`)))}
      ontoggle={({ currentTarget }) => {
        if (view.isOpen) view.session.openHint(`${at}/${index}`);
        if (currentTarget.open) reveal(currentTarget);
      }}
    >
      <summary>{texts.hint} <Line parts={hint.title} {at} isPlain /></summary>
      <Blocks blocks={hint.text} {at} />
    </details>
  {/each}
</div>

<style>
  .complete {
    gap: var(--s2);
    width: 100%;
    min-height: 32px;
    margin: var(--s2h) 0;
    padding: 0 var(--s3);
    border-radius: var(--radius-small);
    background: var(--sunk);
    font-weight: 600;
    text-align: left;
  }
  .complete > :global(:first-child) {
    color: var(--ok);
  }
  .complete > span {
    flex: 1;
  }
  .complete[aria-expanded='true'] > :global(:last-child) {
    rotate: 180deg;
  }
  :global(.tabbed) .complete {
    min-height: 44px;
  }
  .folded > .work > :global(:not([data-command])),
  .folded > .work > :global([data-command] > .box:not(:has([data-output]))),
  .folded > details {
    display: none;
  }
</style>
