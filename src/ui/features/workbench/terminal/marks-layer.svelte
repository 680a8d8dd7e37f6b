<!--
  Draws a lesson's marks (numbered highlights) over a terminal, with a bar that points to those out of view. It shares a CSS grid with the
  terminal's screen.
-->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { terminalTexts } from '#texts/en/terminal.ts';
  import MarkNumber from '../../../components/mark-number.svelte';
  import { getViews } from '../../../state/context.ts';
  import { badgeText, markedText } from '../../../state/terminals/terminal-mark.ts';
  import type { MarksInView } from './screen-marks.ts';
  import type { ShellSession } from './terminal-session.svelte.ts';

  const ARROWS = { up: '↑', down: '↓', left: '←', right: '→' } as const;

  const { session }: { session: ShellSession } = $props();
  const { terminals, layout } = getViews();
  const texts = $derived(terminalTexts().marks);
  let view = $state.raw<MarksInView>();
  /** Whether the pointers to off-screen marks get a bar. A short terminal has no row to spare, so they float in a corner instead. */
  const hasBar = $derived(layout.large === 'terminal' && !layout.isCompact && !layout.isShort);
  const pointers = $derived(view?.marks.filter(({ direction }) => direction) ?? []);
  const rows = $derived([...new Set(view?.highlights.map(({ row }) => row))]);

  /** Moves the focus to the button's parent, because the button is about to disappear. */
  function keepFocus({ currentTarget }: { currentTarget: HTMLElement }): void {
    currentTarget.parentElement?.focus({ preventScroll: true });
  }

  $effect(() => {
    void [texts, terminals.isScreenReaderMode];
    session.showMarks(terminals.marks, (drawn) => (view = drawn));
  });
  onDestroy(() => session.showMarks([]));
</script>

<div
  class={['bar flex-row small-text', { floating: !hasBar, ruled: hasBar && (pointers.length > 0 || view?.earlier) }]}
  role="group"
  aria-label={texts.title}
  tabindex="-1"
>
  {#each pointers as { mark, direction } (mark.number)}
    <button
      type="button"
      class="flex-row"
      data-mark-pointer={mark.number}
      onclick={(event) => {
        keepFocus(event);
        mark.select();
      }}
    >
      <MarkNumber>{mark.number}</MarkNumber><span aria-hidden="true">{ARROWS[direction!]}</span>
      <span class={hasBar ? 'label' : 'visually-hidden'}>
        {texts.scroll[direction!](mark.heading ?? `"${markedText(mark.found[0]!)}"`)}
      </span>
    </button>
  {/each}
  {#if hasBar && view?.earlier}
    {const { command, rows: count } = $derived(view.earlier)}
    <button
      type="button"
      class="flex-row earlier"
      onclick={(event) => {
        keepFocus(event);
        session.marks?.revealStart(command);
      }}
    >
      <span aria-hidden="true">↑</span><span class="label">{texts.earlier(count)} <code>{command.line}</code></span>
    </button>
  {/if}
  {#each view?.marks ?? [] as { mark } (mark.number)}<p class="visually-hidden">{mark.description}</p>{/each}
</div>
{#if view}
  <div class="layer" aria-hidden="true" style:--column="{view.cellPx.width}px" style:--row="{view.cellPx.height}px">
    {#each rows as row (row)}
      {const badge = $derived(badgeText(view.highlights.filter((each) => each.row === row && each.isFirstRow)))}
      <div class="tint" style:--y={row}></div>
      {#if badge}<div class="badge" style:--y={row} data-mark-badge><MarkNumber>{badge}</MarkNumber></div>{/if}
    {/each}
    <div class="columns">
      {#each view.highlights as { row, start, end, number, text }, index (index)}
        <div
          class="words"
          style:--y={row}
          style:--x={start - view.firstColumn}
          style:--length={end - start}
          data-mark={number}
          data-mark-words={text}
        ></div>
      {/each}
    </div>
  </div>
{/if}

<style>
  .bar {
    grid-area: 1 / 1;
    gap: var(--s3h);
    height: 30px;
    margin-bottom: var(--s1);
    padding: 0 var(--s3h) var(--s1) var(--s1);
    outline: none;
  }
  .ruled {
    box-shadow: 0 1px var(--term-accent-soft);
  }
  button {
    gap: var(--s1h);
    min-width: 40px;
    min-height: 24px;
    outline-color: var(--term-accent);
  }
  .label {
    max-width: 52ch;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  code {
    font: 1em var(--mono);
  }
  .earlier {
    flex: 1;
    justify-content: end;
  }
  .floating {
    grid-area: 2 / 1;
    z-index: 1;
    justify-self: end;
    gap: 0;
    height: 24px;
    margin: -6px var(--s3h) 0 0;
    padding: 0;
    background: var(--term);
  }
  .floating button {
    gap: var(--s0h);
    padding-inline: var(--s1);
  }
  .layer {
    grid-area: 2 / 1;
    position: relative;
    zoom: calc(1 / var(--zoom));
    overflow: clip;
    pointer-events: none;
    forced-color-adjust: none;
  }
  .columns {
    position: absolute;
    inset: 0 0 0 var(--gutter);
    overflow: clip;
  }
  .tint,
  .badge,
  .words {
    position: absolute;
    top: calc(var(--y) * var(--row));
    height: var(--row);
  }
  /* The `lighten` blend mode tints the dark background without changing the text. */
  .tint {
    inset-inline: calc(var(--gutter) / 2) 14px;
    background: var(--mark-row);
    mix-blend-mode: lighten;
  }
  .words {
    left: calc(var(--x) * var(--column));
    width: calc(var(--length) * var(--column));
    border-radius: 3px;
    background: var(--mark-words);
    box-shadow: inset 0 -2px var(--mark);
    mix-blend-mode: lighten;
  }
  .badge {
    --mark-size: calc(var(--row) - 1px);
    display: flex;
    justify-content: center;
    min-width: var(--gutter);
  }
</style>
