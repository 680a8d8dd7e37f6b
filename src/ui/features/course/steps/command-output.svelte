<!-- A command's output with its highlights, for an embed that has no terminal. Tables scroll sideways, and other lines wrap. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { learnTexts } from '#texts/en/learn.ts';
  import MarkNumber from '../../../components/mark-number.svelte';
  import { getViews } from '../../../state/context.ts';
  import { badgeText } from '../../../state/terminals/terminal-mark.ts';
  import { TableWidth } from '../../workbench/terminal/table-width.ts';
  import { getLesson } from './lesson-view.svelte.ts';
  import { reveal } from './step-focus.ts';
  import type { StepMark } from './step-marks.svelte.ts';

  /** The most output lines to keep, which matches the terminal's scrollback. */
  const LINES_MAX = 5_000;
  const MARGIN_PX = 36;

  interface Stretch {
    readonly number: number;
    readonly start: number;
    readonly end: number;
  }

  const { output, marks }: { output: string; marks: readonly StepMark[] } = $props();
  const { layout } = getViews();
  const view = getLesson();
  const lines = $derived(output.split('\n').slice(-LINES_MAX));
  const columns = $derived.by(() => {
    const tables = new TableWidth();
    tables.read(`${output}\n`);
    return tables.columns;
  });
  const byLine = $derived.by(() => {
    const all: Record<number, Stretch[]> = {};
    const lastWith = new Map(lines.map((text, at) => [text.trimEnd(), at]));
    for (const { number, found } of marks)
      for (const { line, text, start, end } of found)
        (all[lines[line] === text ? line : (lastWith.get(text.trimEnd()) ?? -1)] ??= []).push({ number, start, end });
    return all;
  });

  /** Cuts a line wherever a mark starts or ends, because marks may overlap. */
  function piecesOf(text: string, stretches: readonly Stretch[]): { text: string; numbers: string }[] {
    const cuts = [...new Set([0, ...stretches.flatMap(({ start, end }) => [start, end])])].sort((a, b) => a - b);
    return cuts.map((cut, at) => ({
      text: text.slice(cut, cuts[at + 1]),
      numbers: stretches.flatMap(({ number, start, end }) => (start <= cut && cut < end ? number : [])).join(' '),
    }));
  }

  function followSelection(box: HTMLElement): void {
    const { mark, isChosen } = view.marks.selection ?? {};
    void tick().then(() => {
      const words = box.querySelector<HTMLElement>(`[data-mark~="${mark?.number}"]`);
      if (!words) return;
      const { offsetLeft, offsetTop, offsetWidth } = words;
      box.scrollTo(
        Math.min(offsetLeft - MARGIN_PX, offsetLeft + offsetWidth + MARGIN_PX - box.clientWidth),
        offsetTop - box.clientHeight / 2,
      );
      if (isChosen) reveal(words);
    });
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
<div
  class={['output', { 'below-picture': layout.hasPictureInStep }]}
  role="group"
  aria-label={learnTexts().command.output}
  tabindex="0"
  data-output
  {@attach followSelection}
>
  <div class="lines" style:--columns={columns}>
    {#each lines as line, at (at)}
      {const stretches = $derived(byLine[at])}
      {#if stretches}
        <div class="marked">
          <span class="gutter"><MarkNumber>{badgeText(stretches)}</MarkNumber></span>
          <samp>
            {#each piecesOf(line, stretches) as { text, numbers }, index (index)}{#if numbers}<mark
                  data-mark={numbers}
                  data-mark-words={text}
                >
                  {text}
                </mark>{:else}{text}{/if}{/each}
          </samp>
        </div>
      {:else}<div><span class="gutter"></span><samp>{line}</samp></div>{/if}
    {/each}
  </div>
</div>

<style>
  .output {
    position: relative;
    max-height: min(320px, 40vh);
    padding: 5px 0;
    overflow: auto;
    outline-offset: -2px;
    background: var(--term);
    color: var(--term-ink);
    color-scheme: dark;
    font: var(--text-small) / 20px var(--mono);
  }
  /* The text has only a third of the screen there. In a taller box, a highlight could stay out of view. */
  .below-picture {
    max-height: 28vh;
  }
  .lines {
    min-width: calc((var(--columns) + 1) * 1ch + 30px);
  }
  .lines > div {
    display: flex;
    background: var(--term);
  }
  samp {
    min-height: 20px;
    font: inherit;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .lines > .marked {
    background: var(--mark-row);
  }
  .gutter {
    --mark-size: 19px;
    position: sticky;
    left: 0;
    display: flex;
    flex: none;
    justify-content: center;
    width: 30px;
    background: inherit;
    user-select: none;
  }
  mark {
    padding-block: 2px;
    border-radius: 3px;
    background: var(--mark-words);
    box-shadow: inset 0 -2px var(--mark);
    color: inherit;
  }
</style>
