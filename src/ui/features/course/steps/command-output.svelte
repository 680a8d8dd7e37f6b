<!-- Shows a command's output as it arrives. Messages wrap and tables scroll. The lines that prove the point are marked, and never cut off. -->
<script lang="ts">
  import { findMark, marksOf, type Command } from '#lessons';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import type { ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
  import { columnsIn, foldLines, isTable, tighten } from './fit-text.ts';
  import type { LessonView } from './lesson-view.svelte.ts';
  import Button from '../../../components/button.svelte';

  const LINES_MAX = 1_000;
  const PADDING_PX = 20;
  const LARGE_SCALE = 14 / 12;
  const INTERRUPTED = 130;

  interface Props {
    view: LessonView;
    block: Command;
    run: ShellCommand | undefined;
    hasFailed?: boolean;
    /** The Output scene shows every line, and leaves the announcement to the lesson's column. */
    isLarge?: boolean;
  }

  const { view, block, run, hasFailed = false, isLarge = false }: Props = $props();
  const texts = $derived(learnTexts().command);
  let box = $state<HTMLElement>();
  let widthPx = $state(0);
  let unfoldedRun = $state.raw<ShellCommand>();
  const output = $derived(run?.output ?? '');
  const lines = $derived(output === '' ? [] : output.split('\n').slice(-LINES_MAX));
  const marked = $derived(
    new Set(
      marksOf(block.output).flatMap((mark) =>
        findMark(mark, lines, (template) => view.wholeText(template, view.at)).map(({ line }) => line),
      ),
    ),
  );
  const proof = $derived(lines.find((_, at) => marked.has(at)));
  const label = $derived(block.output?.mark?.says ?? '');
  const hasColumns = $derived(isTable(lines));
  const columns = $derived(columnsIn((widthPx - PADDING_PX) / (isLarge ? LARGE_SCALE : 1)));
  const shown = $derived(hasColumns ? tighten(lines, columns) : lines);
  const note = $derived.by(() => {
    if (!run) return '';
    if (run.isRunning)
      return run.hasLoggedIn ? texts.loggedIn : run.isFullScreen ? texts.inTerminal : lines.length > 0 ? '' : texts.running;
    if (hasFailed) return run.exitCode === INTERRUPTED ? texts.stopped : texts.failed(run.exitCode ?? 0);
    return lines.length > 0 ? '' : texts.noOutput;
  });
  const announced = $derived(proof === undefined ? (run && !run.isRunning ? note || texts.finished : '') : `${label}: ${proof}`);

  function unfold(): void {
    unfoldedRun = run;
    box?.focus({ preventScroll: true });
  }
</script>

{#if lines.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
  <div
    class="output"
    class:large={isLarge}
    role="group"
    aria-label={texts.output}
    tabindex="0"
    data-output
    bind:this={box}
    bind:clientWidth={widthPx}
  >
    <div class:table={hasColumns && [...marked].every((at) => shown[at]!.length <= columns)}>
      {#each foldLines(lines.length, marked, block.output?.runsUntilStopped === true) as part (part.lines[0])}
        {#if part.isFolded && !isLarge && unfoldedRun !== run}
          <Button variant="link" data-does="unfold" onclick={unfold}>{texts.folded(part.lines.length)}</Button>
        {:else}
          {#each part.lines as at (at)}
            {#if marked.has(at)}<mark><samp>{shown[at]}</samp></mark>{:else}<samp>{shown[at]}</samp>{/if}
          {/each}
        {/if}
      {/each}
    </div>
  </div>
{/if}
{#if proof !== undefined}<p class="fine-print label" data-marked>{label}</p>{/if}
{#if note}<p class="fine-print" class:failed={hasFailed && run?.exitCode !== INTERRUPTED}>{note}</p>{/if}
{#if !isLarge}<div class="visually-hidden" role="status">{announced}</div>{/if}

<style>
  .output {
    container-type: inline-size;
    padding: 5px 0;
    border-top: 1px solid var(--line);
    overflow-x: auto;
    outline-offset: -2px;
    font: var(--text-small) / 20px var(--mono);
  }
  .large {
    font-size: var(--text);
  }
  .table {
    width: max-content;
  }
  samp {
    display: block;
    min-height: 20px;
    padding: 0 var(--s2h);
    font: inherit;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  mark {
    display: block;
    width: 100cqw;
  }
  .label::before {
    content: '';
    display: inline-block;
    width: 18px;
    height: 10px;
    margin-right: var(--s1h);
  }
  mark,
  .label::before {
    background: color-mix(in srgb, var(--accent) 17%, var(--panel));
    box-shadow: inset 3px 0 var(--accent);
    color: inherit;
    font-weight: 700;
  }
  .output :global(button) {
    min-height: 24px;
    margin-left: var(--s2h);
    font-family: var(--sans);
  }
  p {
    padding: 5px var(--s2h);
    border-top: 1px solid var(--line-soft);
  }
  .label {
    padding-top: 0;
    border: 0;
    font-weight: 600;
  }
  .failed {
    color: var(--bad);
  }
</style>
