<!-- Shows a query's series side by side on one scale, each with its value at the cursor. -->
<script lang="ts">
  import { monitoringTexts } from '#texts/en/monitoring.ts';
  import type { Chart } from './charts.ts';
  import { formatWithUnit, scaleOf, stepAt, type TimeAxis, type Curve } from './curves.ts';
  import type { Mark, Monitor } from './monitor.svelte.ts';
  import Plot from './plot.svelte';
  import type { Result } from './prometheus.ts';

  interface Props {
    title: string;
    note?: string;
    /** Undefined for the user's own query. */
    chart?: Chart;
    monitor: Monitor;
    clock: TimeAxis;
    marks: readonly Mark[];
    result: Result;
    cells: readonly { name: string; values: Curve['values'] }[];
    isChosen?: boolean;
    onChoose?: () => void;
  }
  /** A caption names a series' peak only if it exceeds both the current value times this factor, and the scale's top divided by it. */
  const PEAK_TIMES = 3;
  const { title, note, chart, monitor, clock, marks, result, cells, isChosen, onChoose }: Props = $props();
  const texts = $derived(monitoringTexts());
  const unit = $derived(chart?.unit ?? 'plain');
  const scale = $derived(scaleOf(result.curves, chart?.topMin ?? 0));
  const figure = (value: number): string => formatWithUnit(value, unit, texts.decimal);

  function formatValue(values: Curve['values']): string {
    const value = values[stepAt(clock, monitor.cursorMs ?? clock.toMs)];
    if (value === undefined) return texts.gap;
    if (unit === 'leads') return value === 1 ? texts.leads : texts.follows;
    const peak = Math.max(...values.map((each) => each ?? 0));
    const hasPeak = monitor.cursorMs === undefined && peak > Math.max(value * PEAK_TIMES, scale.top / PEAK_TIMES);
    return hasPeak ? texts.was(figure(value), figure(peak)) : figure(value);
  }
</script>

{#snippet head()}
  <b>{title}</b>
  <span class="soft">{note}</span>
  {#if unit !== 'leads' && result.curves.length > 0}<span class="soft">
      {texts.scale(scale.bottom === 0 ? '0' : figure(scale.bottom), figure(scale.top))}
    </span>{/if}
{/snippet}

<div class="row small-text" role="group" aria-label={title}>
  {#if onChoose}
    <button type="button" class="head flex-column" aria-pressed={isChosen} onclick={onChoose}>{@render head()}</button>
  {:else}<div class="head flex-column">{@render head()}</div>{/if}
  <div class={['cells breakable', { own: !chart, few: cells.length <= 3 }]}>
    {#each cells as { name, values } (name)}
      <figure>
        <figcaption><b>{name}</b> <span class="soft">{formatValue(values)}</span></figcaption>
        <Plot {monitor} {clock} {marks} {values} {scale} isBar={unit === 'leads'} />
      </figure>
    {/each}
    {#if result.error}<p role="alert">{result.error}</p>{:else if cells.length === 0}<p>{texts.notYet}</p>{/if}
    {#if result.leftOut > 0}<p>{texts.more(result.leftOut)}</p>{/if}
  </div>
</div>

<style>
  .row {
    display: grid;
    grid-template-columns: 116px minmax(0, 1fr);
    gap: 0 var(--s2);
    border-top: 1px solid var(--line-soft);
    line-height: 1.25;
  }
  .head {
    gap: 1px var(--s2);
    padding: var(--s1) 5px;
    border-left: 3px solid transparent;
    text-align: left;
  }
  .head b {
    font-size: var(--text);
  }
  button:hover {
    background: var(--sunk);
  }
  .head[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .cells {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(94px, 1fr));
    gap: var(--s1) var(--s3);
    padding: 3px 0 5px;
  }
  .own {
    grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
  }
  figure {
    display: grid;
    align-content: space-between;
    margin: 0;
  }
  figcaption b {
    display: block;
    font-weight: 400;
  }
  p {
    grid-column: 1 / -1;
  }
  [role='alert'] {
    color: var(--bad);
    font-family: var(--mono);
  }
  @container monitoring (min-width: 960px) {
    .few b {
      display: inline;
      margin-right: var(--s1);
    }
  }
  @container monitoring (max-width: 480px) {
    .row {
      display: block;
    }
    .head {
      flex-flow: row wrap;
      align-items: baseline;
      width: 100%;
    }
  }
</style>
