<!-- One command with its Run button, and below it either its output or the reason why it waits. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Command } from '#lessons';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import CommandOutput from './command-output.svelte';
  import CommandWait from './command-wait.svelte';
  import { getLesson } from './lesson-view.svelte.ts';
  import PlaceholderFields from './placeholder-fields.svelte';
  import { focusNext } from './step-focus.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { breakCommand, columnsIn } from './fit-text.ts';

  /** Until then a second click doesn't stop the command, because it's probably half of a double click. */
  const STOPPABLE_AFTER_MS = 800;

  /** A command with a long word or many lines needs the whole width, so its button goes below it. */
  const NEEDS_WIDTH = /\S{36}|\s'[^']{34}|\s"[^"]{34}|\n.*\n/;

  const { block, at }: { block: Command; at: number } = $props();
  const view = getLesson();
  const id = $props.id();
  const texts = $derived(learnTexts().command);
  const text = $derived(view.fill(block, view.text(block.text, at)).trimEnd());
  const key = $derived(view.mayRun ? view.commands.find((each) => each.block === block)?.key : undefined);
  const run = $derived(view.runs.runOf(key));
  const isBusy = $derived(key !== undefined && view.runs.isBusy(key));
  const obstacle = $derived(key === undefined ? undefined : view.runs.obstacleOf(key));
  const hasFailed = $derived(!!run?.exitCode && !block.output?.fails && !block.output?.runsUntilStopped);
  const isNext = $derived(key !== undefined && view.tasksLeft[0] === key);
  let button = $state<HTMLElement>();
  let fields = $state<{ reportValidity(): boolean }>();
  let widthPx = $state(0);
  let clickedMs = -Infinity;
  let wasBusy = false;

  function onclick({ timeStamp }: Event): void {
    if (key === undefined || (!isBusy && fields?.reportValidity() === false)) return;
    if (!isBusy) void view.run(key);
    else if (timeStamp - clickedMs > STOPPABLE_AFTER_MS) view.runs.stop(key);
    clickedMs = isBusy ? clickedMs : timeStamp;
  }

  $effect(() => {
    if (wasBusy && !isBusy && run && !hasFailed && document.activeElement === button) void tick().then(() => focusNext(button));
    wasBusy = isBusy;
  });
  $effect(() => {
    if (run?.isFullScreen && document.activeElement === button) view.showTerminal();
  });
</script>

<div class="command" data-command={key} data-state={obstacle ? 'waiting' : isBusy ? 'running' : run ? 'done' : 'idle'}>
  <div class="line flex-row" class:wide={NEEDS_WIDTH.test(text)}>
    <code class="breakable" {id} bind:clientWidth={widthPx}
      >{#each breakCommand(text, columnsIn(widthPx)) as part, index (index)}<span class:whole={part.endsWith(' ')}>{part}</span
        >{/each}</code
    >
    {#if key !== undefined}
      <Button
        variant={isNext && view.mayLead && (!isBusy || (view.isPassed && !obstacle && block.output?.runsUntilStopped)) && 'primary'}
        data-does="run"
        data-next={isNext ? '' : undefined}
        aria-describedby={id}
        bind:element={button}
        {onclick}
        ><Icon name={obstacle ? 'X' : isBusy ? 'Square' : run ? 'RotateCw' : 'Play'} />
        {obstacle ? texts.cancel : isBusy ? texts.stop : texts.run}</Button
      >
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
    <CommandOutput {view} {block} {run} {hasFailed} />
  {/if}
</div>

<style>
  .command {
    margin: var(--s2h) 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    overflow: clip;
  }
  .line {
    gap: var(--s2);
    min-height: 36px;
    padding: var(--s1) var(--s1) var(--s1) var(--s2h);
    background: var(--sunk);
  }
  .wide {
    flex-flow: column;
    align-items: stretch;
  }
  .wide :global(button) {
    align-self: end;
  }
  code {
    flex: 1;
    min-width: 0;
    font: var(--text-small) / 18px var(--mono);
    white-space: pre-wrap;
  }
  /* The backslash is only drawn, so a copy has the command as the author wrote it. */
  span + span::before {
    content: '\\\a';
  }
  .whole + span::before {
    content: '\\\a' '  ';
  }
  .line > :global(button) {
    min-width: 64px;
    padding-inline: var(--s2);
    font-size: var(--text-compact);
  }
  .line > :global(button:not(.primary)) {
    background: var(--panel);
  }
</style>
