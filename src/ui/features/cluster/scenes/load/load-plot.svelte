<!-- Plots one metric over the last five minutes, on an axis that starts at zero. -->
<script lang="ts">
  import { loadSceneTexts } from '#texts/en/load-scene.ts';
  import { numberText, timeText } from './number-texts.ts';
  import { axisTop, PLOT_MS, plotPaths, type Marker, type Series } from './plot-series.ts';

  interface Props {
    title: string;
    series: Series;
    /** The axis reaches at least this far, so that a quiet cluster's noise stays small. */
    leastTop: number;
    isHot: boolean;
    marker: Marker | undefined;
  }

  const { title, series, leastTop, isHot, marker }: Props = $props();
  const texts = $derived(loadSceneTexts().plots);
  const values = $derived(series.filter((value) => value !== undefined));
  const top = $derived(axisTop(Math.max(leastTop, ...values)));
  const paths = $derived(plotPaths(series, top));
  const now = $derived(series.at(-1));
  const nowText = $derived(now === undefined ? '–' : numberText(now));
  const summary = $derived(
    values.length > 0 ? texts.summary(nowText, numberText(Math.min(...values)), numberText(Math.max(...values))) : texts.noData,
  );
  const event = $derived(marker ? texts.marker(marker.label, timeText(marker.agoMs)) : '');
</script>

<figure class={['surface', { 'is-hot': isHot }]}>
  <figcaption class="truncated" {title}>{title}</figcaption>
  <div class="plot soft" role="img" aria-label="{summary} {event}" title={marker?.label}>
    <div class="axis"><span>{numberText(top)}</span><span>0</span></div>
    <div class="curve">
      <svg viewBox="0 0 100 100" preserveAspectRatio="none"><path class="area" d={paths.area} /><path class="stroke" d={paths.line} /></svg>
      {#if marker}
        {const share = $derived(marker.agoMs / PLOT_MS)}
        <span class={['marker truncated', { early: share > 0.5 }]} style:width="{100 * Math.max(share, 1 - share)}%">{marker.label}</span>
      {/if}
      <b style:bottom="{(100 * (now ?? 0)) / top}%">{nowText}</b>
    </div>
    <div class="times"><span>{texts.start}</span><span>{texts.now}</span></div>
  </div>
</figure>

<style>
  figure {
    --stroke: var(--accent);
    --area: var(--accent-soft);
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
    gap: var(--s2h);
    margin: 0;
    padding: var(--s1h) var(--inset) var(--s1);
  }
  .is-hot {
    --stroke: var(--warn);
    --area: var(--warn-soft);
  }
  figcaption {
    font-weight: 700;
  }
  .plot {
    display: grid;
    grid-template: minmax(40px, 1fr) auto / auto minmax(0, 1fr) 22px;
    gap: var(--s0h) var(--s1h);
  }
  .axis {
    display: grid;
    align-content: space-between;
    margin-block: -8px;
    text-align: right;
  }
  .curve {
    position: relative;
    border-block: 1px solid var(--line);
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .area {
    fill: var(--area);
  }
  .stroke {
    fill: none;
    stroke: var(--stroke);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  .marker {
    position: absolute;
    inset-block: -3px;
    padding: var(--s1h) var(--s1);
    border: dotted var(--ink-soft);
    border-width: 0 2px 0 0;
    text-align: right;
  }
  .early {
    right: 0;
    border-width: 0 0 0 2px;
    text-align: left;
  }
  b {
    position: absolute;
    left: 100%;
    margin: 0 0 -8px var(--s1);
    color: var(--stroke);
  }
  .times {
    grid-area: 2 / 2;
    display: flex;
    justify-content: space-between;
    white-space: nowrap;
  }
</style>
