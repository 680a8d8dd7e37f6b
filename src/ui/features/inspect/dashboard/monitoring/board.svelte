<!-- Charts, alerts, a custom query and logs for one time range. While visible, it polls Prometheus once per scrape interval. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { monitoringTexts } from '#texts/en/monitoring.ts';
  import { reasonOf } from '#texts/reason-of.ts';
  import { getViews } from '../../../../state/context.ts';
  import { factLabel } from '../../../../model/happenings.ts';
  import { clockText } from '../../../../model/lab-clock.ts';
  import NeedsAddon from '../addons/needs-addon.svelte';
  import { getDashboard } from '../context.ts';
  import StoredLines from '../logs/stored-lines.svelte';
  import ChartRow from './chart-row.svelte';
  import ChartTable from './chart-table.svelte';
  import { SCRAPE_MS, seriesName } from './curves.ts';
  import Findings from './findings.svelte';
  import { Monitor } from './monitor.svelte.ts';
  import QueryField from './query-field.svelte';

  /** Logs are shown for this long before and after the selected time. */
  const AROUND_MS = 30_000;
  /** The start of the logs' time range is rounded down to a multiple of this, because each change restarts the search. */
  const LOGS_MOVE_MS = 300_000;
  const { minutes }: { minutes: number } = $props();
  const { lab, router } = getViews();
  const monitor = new Monitor(getDashboard().api.fetch);
  const texts = $derived(monitoringTexts());
  const { reading, failure, chosenMs } = $derived(monitor);
  const own = $derived(router.dashboard.name);
  const result = $derived(reading?.results.get(own));
  /** The board's width. It's zero while the terminal covers the board on a narrow page. */
  let widthPx = $state(0);
  let draft = $state.raw<{ query: string }>();
  const scrape = $derived(Math.floor(lab.nowMs / SCRAPE_MS));
  const isSeen = $derived(lab.nowMs > 0 && widthPx > 0 && lab.pace.isInView && !document.hidden);
  const marks = $derived(
    lab.recording.marks
      .filter(({ fact, wallMs }) => (fact.lane === 'fault' || fact.lane === 'election') && wallMs >= (reading?.clock.fromMs ?? 0))
      .map(({ fact, wallMs }) => ({ wallMs, label: factLabel(fact), isFault: fact.lane === 'fault' && !fact.isOver })),
  );

  $effect(() => {
    const selection = [minutes, own] as const;
    if (isSeen && scrape > 0) untrack(() => void monitor.refresh(lab.nowMs, ...selection));
  });
  $effect(() => () => monitor.stop());
</script>

<div bind:clientWidth={widthPx}>
  <p role="status" class={{ failure }}>
    {#if failure}
      {texts.unanswered(failure.error === undefined ? texts.silent : reasonOf(failure.error))}
      {#if reading}{texts.kept(clockText(reading.clock.toMs))}{/if}
    {:else if lab.clock.status.rate === 0}{texts.paused}{:else if !reading}{texts.asking}{/if}
  </p>
  {#if reading}
    {const { clock } = $derived(reading)}
    {const fromMs = $derived(chosenMs === undefined ? clock.fromMs - (clock.fromMs % LOGS_MOVE_MS) : chosenMs - AROUND_MS)}
    {const toMs = $derived(chosenMs === undefined ? undefined : chosenMs + AROUND_MS)}
    <div class="beside">
      <ChartTable {monitor} {reading} {marks} onEdit={(query) => (draft = { query })} />
      <Findings {monitor} {reading} {marks} />
    </div>
    <QueryField {draft} />
    {#if result}
      {const cells = $derived(result.curves.map(({ labels, values }) => ({ name: seriesName(labels), values })))}
      <ChartRow title={texts.result} {monitor} {clock} {marks} {result} {cells} />
    {/if}
    <header class="flex-wrap">
      <h3>{toMs === undefined ? texts.logsSince(clockText(fromMs)) : texts.logs(clockText(fromMs), clockText(toMs))}</h3>
      <p class="soft">{texts.choose}</p>
    </header>
    <NeedsAddon name="logging"><StoredLines {fromMs} {toMs} /></NeedsAddon>
  {/if}
</div>

<style>
  .failure {
    margin-bottom: var(--s2);
    padding: var(--s2) var(--s3);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }
  .beside {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3) var(--s5);
  }
  header {
    gap: 0 var(--s3);
    margin: var(--s3) 0 var(--s2);
  }
  @container monitoring (min-width: 960px) {
    .beside {
      grid-template-columns: minmax(0, 1fr) 21%;
    }
  }
</style>
