<!-- Lists alerts, unreachable targets and the events that are marked in the charts. -->
<script lang="ts">
  import { monitoringTexts } from '#texts/en/monitoring.ts';
  import { clockText } from '../../../../model/lab-clock.ts';
  import type { Mark, Monitor } from './monitor.svelte.ts';
  import type { Reading } from './prometheus.ts';

  const { monitor, reading, marks }: { monitor: Monitor; reading: Reading; marks: readonly Mark[] } = $props();
  const texts = $derived(monitoringTexts());
  /** Groups items by key, because one dead machine takes down many targets and fires many alerts. */
  function grouped<T>(items: readonly T[], keyOf: (item: T) => string): (readonly [string, T[]])[] {
    return [...new Set(items.map(keyOf))].sort().map((key) => [key, items.filter((item) => keyOf(item) === key)]);
  }
  const alerts = $derived(grouped(reading.alerts, (alert) => `${alert.state} ${alert.labels.alertname}`));
  const targets = (wanted: string) => reading.targets.filter(({ health }) => health === wanted);
</script>

<div class="small-text breakable">
  <section aria-label={texts.alerts}>
    <h3>{texts.alerts}</h3>
    {#each alerts as [key, group] (key)}
      {const first = $derived(group[0]!)}
      <details>
        <summary><b class={first.state}>{first.state}</b> {first.labels.alertname} <span class="soft">({group.length})</span></summary>
        {#each group as { labels, annotations, activeAt }, at (at)}
          <p>
            {labels.pod ?? labels.node ?? labels.instance}
            {texts.since(clockText(Date.parse(activeAt)))} <span class="soft">{annotations?.description ?? annotations?.summary}</span>
          </p>
        {/each}
      </details>
    {/each}
    <p class="soft">{alerts.length === 0 ? texts.noAlerts : texts.alertStates}</p>
  </section>
  <section aria-label={texts.targets}>
    <h3>{texts.targets}</h3>
    <p class="soft">{texts.targetsUp(targets('up').length, reading.targets.length)}</p>
    {#each grouped(targets('down'), ({ labels }) => labels.instance ?? '') as [instance, group] (instance)}
      <details>
        <summary><b>{group[0]!.health}</b> {instance} <span class="soft">({group.length})</span></summary>
        {#each group as { labels, lastError }, at (at)}<p>{labels.job}: <span class="soft">{lastError}</span></p>{/each}
      </details>
    {/each}
  </section>
  <section aria-label={texts.marks}>
    <h3>{texts.marks}</h3>
    {#each marks.toReversed() as { wallMs, label, isFault }, at (at)}
      <button
        type="button"
        class={{ fault: isFault }}
        aria-pressed={monitor.chosenMs === wallMs}
        onclick={() => (monitor.chosenMs = wallMs)}
      >
        <span class="soft">{clockText(wallMs)}</span>
        {label}
      </button>
    {:else}<p class="soft">{texts.noMarks}</p>{/each}
  </section>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(190px, 1fr));
    align-content: start;
    gap: var(--s3);
  }
  section {
    max-height: 180px;
    overflow: auto;
  }
  summary,
  button {
    min-height: 24px;
    padding: 3px 0;
    outline-offset: -2px;
    cursor: pointer;
  }
  b {
    color: var(--bad);
  }
  .pending {
    color: var(--warn);
  }
  button {
    display: block;
    width: 100%;
    margin-top: var(--s0h);
    padding-left: var(--s2);
    border-left: 2px solid var(--accent);
    text-align: left;
  }
  .fault {
    border-left: 2px dashed var(--warn);
  }
  button:hover,
  [aria-pressed='true'] {
    background: var(--accent-soft);
  }
</style>
