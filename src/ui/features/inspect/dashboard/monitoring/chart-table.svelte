<!-- A grid with a row per metric and a chart per machine, above the time slider and the selected row's query. -->
<script lang="ts">
  import { monitoringTexts } from '#texts/en/monitoring.ts';
  import { clockText } from '../../../../model/lab-clock.ts';
  import CopyField from '../../../../components/copy-field.svelte';
  import ChartRow from './chart-row.svelte';
  import { CHARTS, type Chart } from './charts.ts';
  import type { Mark, Monitor } from './monitor.svelte.ts';
  import type { Reading } from './prometheus.ts';
  import Button from '../../../../components/button.svelte';

  interface Props {
    monitor: Monitor;
    reading: Reading;
    marks: readonly Mark[];
    onEdit: (query: string) => void;
  }
  const PHASES = ['Running', 'Pending', 'Failed'];
  const { monitor, reading, marks, onEdit }: Props = $props();
  const texts = $derived(monitoringTexts());
  const { clock } = $derived(reading);
  let chosen = $state.raw(CHARTS[1]!);

  function rowOf(chart: Chart) {
    const result = reading.results.get(chart.query)!;
    const by = chart.job ? 'instance' : 'phase';
    const all = [...result.curves, ...reading.targets.filter(({ labels }) => labels.job === chart.job)];
    const names = chart.job ? [...new Set(all.map(({ labels }) => labels[by] ?? ''))].sort() : PHASES;
    const cells = names.map((name) => {
      // Merge a machine's series, because an exporter that restarts with different labels starts a new one.
      const parts = result.curves.filter(({ labels }) => labels[by] === name).map(({ values }) => values);
      return { name, values: parts[0]?.map((_, step) => parts.find((part) => part[step] !== undefined)?.[step]) ?? [] };
    });
    return { chart, result, cells };
  }
  const rows = $derived(CHARTS.map(rowOf));
  const atMs = $derived(monitor.cursorMs ?? clock.toMs);

  function move(toMs: number): void {
    monitor.pointedMs = undefined;
    monitor.chosenMs = toMs;
  }
</script>

<div>
  {#each rows as { chart, result, cells } (chart.name)}
    {const { title, note } = $derived(texts.charts[chart.name])}
    <ChartRow
      {title}
      {note}
      {chart}
      {monitor}
      {clock}
      {marks}
      {result}
      {cells}
      isChosen={chart === chosen}
      onChoose={() => (chosen = chart)}
    />
  {/each}
  <div class="clock wrapping-row small-text">
    <b>{texts.cursor} {clockText(atMs)}</b>
    <span class="soft">{clockText(clock.fromMs)}</span>
    <input
      type="range"
      aria-label={texts.cursor}
      aria-valuetext={clockText(atMs)}
      min="0"
      max={clock.toMs - clock.fromMs}
      step={clock.stepMs}
      value={atMs - clock.fromMs}
      oninput={(event) => move(clock.fromMs + event.currentTarget.valueAsNumber)}
    />
    <span class="soft">{clockText(clock.toMs)}</span>
    <Button disabled={monitor.chosenMs === undefined} onclick={() => (monitor.chosenMs = undefined)}>{texts.now}</Button>
  </div>
  <div class="query wrapping-row compact-text well" aria-live="polite">
    <p><b>{texts.charts[chosen.name].title}:</b> {texts.charts[chosen.name].reading}</p>
    <span class="soft">{texts.same}</span>
    <code class="breakable">{chosen.query}</code>
    <CopyField text={chosen.query} />
    <Button variant="link" onclick={() => onEdit(chosen.query)}>{texts.change}</Button>
  </div>
</div>

<style>
  .clock,
  .query {
    gap: var(--s1) var(--s2);
    padding: var(--s1h) var(--s2);
  }
  .clock {
    font-variant-numeric: tabular-nums;
  }
  input {
    flex: 1;
    width: 40px;
    height: 24px;
    accent-color: var(--accent);
  }
  p {
    flex-basis: 100%;
  }
  code {
    margin-right: auto;
    font: var(--text-small) var(--mono);
  }
</style>
