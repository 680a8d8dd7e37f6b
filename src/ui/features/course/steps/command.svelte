<!-- One command with its Run button. Below it are the explanations of its marked output, or the reason why it's waiting. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { hasFailed, INTERRUPTED, type Command } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';
  import CommandOutput from './command-output.svelte';
  import CommandWait from './command-wait.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import PlaceholderFields from './placeholder-fields.svelte';
  import { focusNext } from './step-focus.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import CommandText from './command-text.svelte';
  import MarkNotes from './mark-notes.svelte';
  import MarkSentences from './mark-sentences.svelte';

  /** For this long after Run, a second click doesn't stop the command, because it's probably half of a double click. */
  const STOPPABLE_AFTER_MS = 800;

  const { block, at }: { block: Command; at: number } = $props();
  const view = getLesson();
  const id = $props.id();
  const texts = $derived(learnTexts().command);
  const text = $derived(view.fill(block, view.text(block.text, at)).trimEnd());
  const key = $derived(view.mayRun ? view.commands.find((each) => each.block === block)?.key : undefined);
  const run = $derived(view.runs.runOf(key));
  const isBusy = $derived(key !== undefined && view.runs.isBusy(key));
  const obstacle = $derived(key === undefined ? undefined : view.runs.obstacleOf(key));
  const isFailed = $derived(hasFailed(block, run?.exitCode));
  const flaw = $derived(key === undefined ? undefined : view.runs.flawOf(key));
  const needsRepeat = $derived(key !== undefined && view.runs.needsRepeat(key));
  const isNext = $derived(key !== undefined && view.tasksLeft[0] === key);
  const marks = $derived(view.marks.of(key));
  /** A lesson whose commands can't run explains their output in words. */
  const hasNotes = $derived(!view.mayRun && !view.needsGuess);
  const output = $derived(view.isOutputInText ? (run?.output ?? '') : '');
  const note = $derived.by(() => {
    if (!run) return '';
    if (run.isRunning && run.hasLoggedIn) return texts.loggedIn;
    if (run.isFullScreen) return texts.inTerminal;
    if (flaw === 'early' && needsRepeat && !run.isRunning) return texts.tooEarly;
    if (isFailed) return run.exitCode === INTERRUPTED ? texts.stopped : texts.failed(run.exitCode ?? 0);
    if (flaw === 'late' && block.output) return texts.tooLate;
    if (!view.isOutputInText || output !== '') return '';
    return run.isRunning ? texts.running : texts.noOutput;
  });
  const label = $derived.by(() => {
    if (obstacle) return texts.cancel;
    if (isBusy) return texts.stop;
    return needsRepeat || flaw === 'failed' ? texts.runAgain : texts.run;
  });
  let button = $state<HTMLElement>();
  let fields = $state<{ reportValidity(): boolean }>();
  let clickedMs = -Infinity;
  let wasBusy = false;

  function onclick({ timeStamp }: Event): void {
    if (key === undefined || (!isBusy && fields?.reportValidity() === false)) return;
    if (!isBusy) void view.actions.run(key);
    else if (timeStamp - clickedMs > STOPPABLE_AFTER_MS) view.runs.stop(key);
    clickedMs = isBusy ? clickedMs : timeStamp;
  }

  $effect(() => {
    if (wasBusy && !isBusy && run && !isFailed && document.activeElement === button) void tick().then(() => focusNext(button));
    wasBusy = isBusy;
  });
  $effect(() => {
    if (run?.isFullScreen && document.activeElement === button) view.actions.showTerminal();
  });
</script>

<div class="command" data-command={key} data-state={obstacle ? 'waiting' : isBusy ? 'running' : run ? 'done' : 'idle'}>
  <div class="box">
    <div class="line flex-row">
      <CommandText {id} {text} />
      {#if key !== undefined}
        <Button
          variant={isNext && view.mayLead && (!isBusy || (view.isPassed && !obstacle && block.output?.runsUntilStopped)) && 'primary'}
          data-does="run"
          data-next={isNext ? '' : undefined}
          aria-describedby={id}
          bind:element={button}
          {onclick}
        >
          <Icon name={obstacle ? 'X' : isBusy ? 'Square' : run ? 'RotateCw' : 'Play'} />
          {label}
        </Button>
      {/if}
    </div>
    {#if key !== undefined}
      {#if block.placeholders}<PlaceholderFields
          bind:this={fields}
          placeholders={block.placeholders}
          onEnter={(event) => isBusy || onclick(event)}
        />{/if}
      <div role="status">
        {#if obstacle}<CommandWait {key} {block} {obstacle} />{/if}
      </div>
      {#if output !== ''}<CommandOutput {output} {marks} />{/if}
      {#if note}<p class={['fine-print', { failed: isFailed && run?.exitCode !== INTERRUPTED }]} data-flaw={flaw}>{note}</p>{/if}
    {/if}
  </div>
  {#if marks.length > 0}<MarkSentences {marks} />{:else if hasNotes}<MarkNotes {block} {at} />{/if}
</div>

<style>
  .command {
    margin: var(--s2h) 0;
  }
  .box {
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    overflow: clip;
  }
  .line {
    flex-wrap: wrap;
    gap: 0 var(--s2);
    min-height: 36px;
    padding: var(--s1) var(--s1) var(--s1) var(--s2h);
    background: var(--sunk);
  }
  p {
    padding: 5px var(--s2h);
    border-top: 1px solid var(--line-soft);
  }
  .failed {
    color: var(--bad);
  }
  .line > :global(button) {
    margin-left: auto;
    min-width: 64px;
    padding-inline: var(--s2);
    font-size: var(--text-compact);
  }
  .line > :global(button:not(.primary)) {
    background: var(--panel);
  }
</style>
