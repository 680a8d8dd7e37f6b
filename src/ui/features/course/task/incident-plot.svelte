<!-- An incident over time: its latency, when each check held or failed, and the learner's changes, with the account's numbers on top. -->
<script lang="ts">
  import type { Account, LoadPoint } from '#lessons';
  import { practiceTexts } from '#texts/en/practice.ts';
  import Marked from '../../../components/marked.svelte';
  import { clockText } from '../../../model/lab-clock.ts';
  import { timeText } from '../../cluster/scenes/load/number-texts.ts';
  import { plotPaths } from '../../cluster/scenes/load/plot-series.ts';
  import { latencyCurve, spread, timeAxis } from './incident-plot.ts';
  import MilestoneNumber from './milestone-number.svelte';

  const { account, load }: { account: Account; load: readonly LoadPoint[] } = $props();
  const texts = $derived(practiceTexts().timeline.plot);
  const axis = $derived(timeAxis(account, load));
  const curve = $derived(latencyCurve(load, axis));
  const marks = $derived(
    account.milestones
      .flatMap(({ kind, wallMs }, at) => (wallMs === undefined ? [] : { kind, number: at + 1, x: axis.at(wallMs) }))
      .sort((a, b) => a.x - b.x),
  );
  const labels = $derived(spread(marks.map(({ x }) => x)));
  const changes = $derived(account.changesMs.filter((ms) => ms <= axis.untilMs));

  const periodsOf = (failures: Account['bands'][number]['failures']): string =>
    failures.map(({ fromMs, untilMs }) => texts.period(clockText(fromMs), clockText(untilMs))).join(', ');
</script>

{#snippet rules()}
  {#each marks as { kind, x } (kind)}<line class="rule" x1={x} x2={x} y1="0" y2="100" />{/each}
{/snippet}

<figure aria-label={texts.label} data-incident-plot>
  <div class="numbers" aria-hidden="true">
    {#each marks as { kind, number }, at (kind)}<span style:left="{labels[at]}%"><MilestoneNumber {kind} {number} /></span>{/each}
    <svg viewBox="0 0 100 100" preserveAspectRatio="none">
      {#each marks as { kind, x }, at (kind)}<path class="rule" d="M{labels[at]} 0L{x} 70V100" />{/each}
    </svg>
  </div>
  {#if curve}
    {const paths = $derived(plotPaths(curve.series, curve.peakMs * 1.05))}
    <svg class="curve" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" data-curve={curve.of}>
      <path class="area" d={paths.area} /><path class="stroke" d={paths.line} />{@render rules()}
    </svg>
    <p>{texts[curve.of](timeText(curve.peakMs))}</p>
  {/if}
  {#each account.bands as { says, failures }, at (at)}
    <svg
      viewBox="0 0 100 100"
      preserveAspectRatio="none"
      role="img"
      aria-label={failures[0] ? texts.failedIn(periodsOf(failures)) : texts.held}
    >
      <line class="held" x1="0" x2="100" y1="50" y2="50" />
      {#each failures as { fromMs, untilMs }, period (period)}
        <rect x={axis.at(fromMs)} width={axis.at(untilMs) - axis.at(fromMs)} y="20" height="60" />
      {/each}
      {@render rules()}
    </svg>
    <p class="breakable"><Marked text={says} /></p>
  {/each}
  {#if changes.length > 0}
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <line class="base" x1="0" x2="100" y1="50" y2="50" />{@render rules()}
      {#each changes as ms, at (at)}<path class="change" d="M{axis.at(ms)} 50h0" />{/each}
    </svg>
    <p>{texts.changes}</p>
  {/if}
  <p class="axis soft">
    <time>{clockText(axis.fromMs)}</time>
    <span aria-hidden="true"><i class="key"></i> {texts.held} <i class="key failed"></i> {texts.failed}</span>
    <time>{clockText(axis.untilMs)}</time>
  </p>
  {#if axis.hasGap}<p class="soft">{texts.gap}</p>{/if}
</figure>

<style>
  figure {
    margin: var(--s3) 0;
    padding: var(--s2h) var(--s3) 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    font-size: var(--text-small);
  }
  figure p {
    margin: -2px 0 var(--s2h);
    line-height: 1.3;
  }
  svg {
    display: block;
    width: 100%;
    height: 20px;
    overflow: visible;
    forced-color-adjust: none;
  }
  :is(path, line) {
    fill: none;
    vector-effect: non-scaling-stroke;
  }
  .numbers {
    position: relative;
    padding-top: 20px;
  }
  .numbers > span {
    position: absolute;
    top: 0;
    display: flex;
    translate: -50%;
  }
  .numbers > svg {
    height: 10px;
  }
  .curve {
    height: 64px;
    margin-bottom: var(--s1h);
    border-bottom: 1px solid var(--line);
  }
  .area {
    fill: var(--warn-soft);
  }
  .stroke {
    stroke: var(--warn);
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .rule {
    stroke: var(--ink-soft);
  }
  .base {
    stroke: var(--line);
  }
  .held {
    stroke: var(--ok);
    stroke-width: 3;
  }
  rect {
    fill: var(--bad);
  }
  .change {
    stroke: var(--accent);
    stroke-width: 9;
    stroke-linecap: round;
  }
  .axis {
    display: flex;
    justify-content: space-between;
    gap: var(--s1);
    padding-top: var(--s1h);
    border-top: 1px solid var(--line-soft);
    font-variant-numeric: tabular-nums;
    text-align: center;
  }
  .key {
    display: inline-block;
    width: 10px;
    height: 3px;
    background: var(--ok);
    vertical-align: middle;
  }
  .failed {
    height: 10px;
    margin-left: var(--s1);
    background: var(--bad);
  }
</style>
