<!-- A command's output as it arrives. Lines never wrap. The lines that prove the point are marked, kept in view and announced. -->
<script lang="ts">
  import { markedLines, type Command } from '#lessons';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import type { ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
  import { getLesson } from './lesson-view.svelte.ts';

  const LINES_MAX = 1_000;
  /** A generous width for one character of the output or the label. */
  const CHARACTER_PX = 7.3;
  const PADDING_PX = 32;
  const SEARCH_STEP = 4;
  const INTERRUPTED = 130;

  const { block, at, run, hasFailed }: { block: Command; at: number; run: ShellCommand | undefined; hasFailed: boolean } = $props();
  const view = getLesson();
  const texts = $derived(learnTexts().command);
  const output = $derived(run?.output ?? '');
  const lines = $derived(output === '' ? [] : output.split('\n').slice(-LINES_MAX));
  const marksIn = (text: string): number[] => markedLines(block.output, text, (template) => view.wholeText(template, at));
  const marked = $derived(new Set(lines.length > 0 ? marksIn(lines.join('\n')) : []));
  const first = $derived([...marked][0]);
  const proof = $derived(first === undefined ? undefined : lines[first]);
  const label = $derived(block.output?.mark?.says ?? '');
  let box = $state<HTMLElement>();
  let widthPx = $state(0);
  const isLabelBelow = $derived(((proof?.length ?? 0) + label.length) * CHARACTER_PX + PADDING_PX > widthPx);
  const note = $derived.by(() => {
    if (!run) return '';
    if (run.isRunning)
      return run.hasLoggedIn ? texts.loggedIn : run.isFullScreen ? texts.inTerminal : lines.length > 0 ? '' : texts.running;
    if (hasFailed) return run.exitCode === INTERRUPTED ? texts.stopped : texts.failed(run.exitCode ?? 0);
    return lines.length > 0 ? '' : texts.noOutput;
  });
  const announced = $derived(proof === undefined ? (run && !run.isRunning ? note || texts.finished : '') : `${label}: ${proof}`);

  /** Returns how many of the line's characters it takes for the mark to match. */
  function matchEnd(line: string): number {
    let end = SEARCH_STEP;
    while (end < line.length && marksIn(line.slice(0, end)).length === 0) end += SEARCH_STEP;
    return end;
  }
  const proofEndPx = $derived(proof !== undefined && isLabelBelow ? matchEnd(proof.slice(0, 400)) * CHARACTER_PX + PADDING_PX / 2 : 0);

  $effect(() => {
    void first;
    const mark = box?.querySelector<HTMLElement>('mark');
    if (box && mark) box.scrollTo({ top: mark.offsetTop - box.clientHeight / 2, left: proofEndPx - widthPx });
    else if (lines.length > 0 && block.output?.runsUntilStopped) box?.scrollTo({ top: box.scrollHeight });
  });
</script>

{#if lines.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
  <div class="output" role="group" aria-label={texts.output} tabindex="0" data-output bind:this={box} bind:clientWidth={widthPx}>
    <div class="lines">
      {#each lines as line, index (index)}
        {#if marked.has(index)}
          <mark class:below={isLabelBelow}
            ><samp>{line}</samp>{#if index === first}<em>{isLabelBelow ? '↑ ' : ''}{label}</em>{/if}</mark
          >
        {:else}<samp>{line}</samp>{/if}
      {/each}
    </div>
  </div>
{/if}
{#if note}<p class="fine-print" class:failed={hasFailed && run?.exitCode !== INTERRUPTED}>{note}</p>{/if}
<div class="visually-hidden" role="status">{announced}</div>

<style>
  .output {
    position: relative;
    max-height: 272px;
    padding: 5px 0;
    border-top: 1px solid var(--line);
    overflow: auto;
    outline-offset: -2px;
    font: var(--text-small) / 20px var(--mono);
  }
  .lines {
    width: max-content;
    min-width: 100%;
  }
  samp {
    display: block;
    min-height: 20px;
    padding: 0 var(--s2h);
    font: inherit;
    white-space: pre;
  }
  mark {
    display: flex;
    background: color-mix(in srgb, var(--accent) 17%, var(--panel));
    box-shadow: inset 3px 0 var(--accent);
    color: inherit;
    font-weight: 700;
  }
  em {
    position: sticky;
    inset: auto 0;
    margin-left: auto;
    padding: 0 var(--s2h);
    font: 600 var(--text-small) / 20px var(--sans);
  }
  .below {
    flex-direction: column;
  }
  .below em {
    margin: 0 auto 0 0;
  }
  p {
    padding: 5px var(--s2h);
    border-top: 1px solid var(--line-soft);
  }
  .failed {
    color: var(--bad);
  }
</style>
