<!-- One lane: its name, its periods and its verdict. They're three cells of the parent's grid. -->
<script lang="ts">
  import type { AvailabilityPeriod } from '#lab';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import Icon from '../../components/icon.svelte';
  import { segmentsOf, verdictOf, verdictText, type LaneKind, type TimeWindow } from '../../model/visitors/lanes.ts';
  import type { NamedMark } from '../../model/visitors/marks.ts';

  interface Props {
    kind: LaneKind;
    title: string;
    detail: string;
    /** It's undefined while nothing is measured. */
    periods: readonly AvailabilityPeriod[] | undefined;
    shown: TimeWindow;
    marks: readonly NamedMark[];
    widthPx: number;
    hidesCause: boolean;
    /** Whether every attempt is bound to fail now. */
    mustFail?: boolean;
  }
  const { kind, title, detail, periods, shown, marks, widthPx, hidesCause, mustFail = false }: Props = $props();
  const LOOKS = {
    waiting: { icon: 'CircleDashed', color: 'ink-soft' },
    unmeasured: { icon: 'CircleDashed', color: 'ink-soft' },
    ok: { icon: 'Check', color: 'ok' },
    okSinceGap: { icon: 'Check', color: 'ink' },
    back: { icon: 'Check', color: 'ink' },
    wasPartial: { icon: 'Check', color: 'ink' },
    partial: { icon: 'TriangleAlert', color: 'warn' },
    down: { icon: 'X', color: 'bad' },
  } as const;
  /** Screen readers get only the latest periods. */
  const SPOKEN_MAX = 8;
  const segments = $derived(periods ? segmentsOf(periods, shown, { kind, widthPx, hidesCause }) : []);
  const verdict = $derived(verdictOf(periods ?? [], shown, mustFail));
  const hint = $derived(verdict.isAtLeast || verdict.kind === 'okSinceGap' ? visitorTexts().strip.onlyMeasured : undefined);
  const spoken = $derived(segments.slice(-SPOKEN_MAX).map(({ description }) => description));
</script>

<p class={['name truncated', { soft: !periods }]} title={detail}>
  <Icon name={kind === 'visits' ? 'Users' : 'Pencil'} /> <b class={{ idle: !periods }}>{title}</b> <span class="soft">{detail}</span>
</p>
<div class="track" role="img" aria-label={spoken.join(' ') || verdictText(verdict)}>
  {#each segments as { state: health, start, length, label, description }, at (at)}
    <span class="period {health}" style:right="{(1 - start - length) * 100}%" style:width="{length * 100}%" title={description}>
      {#if label}<span>{label}</span>{/if}
    </span>
  {/each}
  {#each marks as { wallMs }, at (at)}<i style:left="{((wallMs - shown.fromMs) / (shown.toMs - shown.fromMs)) * 100}%"></i>{/each}
</div>
<b class="verdict" data-lane={kind} title={hint} style:color="var(--{LOOKS[verdict.kind].color})">
  {#if periods}<Icon name={LOOKS[verdict.kind].icon} /> {verdictText(verdict)}{/if}
</b>

<style>
  .idle {
    font-weight: inherit;
  }
  .track {
    position: relative;
    height: 20px;
    border-radius: 4px;
    background: var(--sunk);
  }
  .period {
    position: absolute;
    inset-block: 0;
    min-width: 3px;
    overflow: hidden;
    border-bottom: 2px solid var(--hue);
    border-radius: 3px;
    background-color: color-mix(in srgb, var(--hue) 14%, var(--panel));
    white-space: nowrap;
    print-color-adjust: exact;
  }
  .period > span {
    margin-left: var(--s1);
    padding-inline: 3px;
    background-color: inherit;
  }
  /* An empty, dotted outline, so that it differs from every result without color. */
  .unmeasured {
    background-color: var(--sunk);
    color: var(--ink-soft);
  }
  .ok {
    --hue: var(--ok);
  }
  .partial {
    --hue: var(--warn);
    z-index: 1;
    border-bottom-style: dotted;
    background-image: radial-gradient(var(--hue) 1px, transparent 1.3px);
    background-size: 6px 6px;
  }
  .failing {
    --hue: var(--bad);
    z-index: 1;
    border-bottom-style: dashed;
    background-image: repeating-linear-gradient(-45deg, color-mix(in srgb, var(--hue) 55%, transparent) 0 1.5px, transparent 1.5px 6px);
  }
  i {
    position: absolute;
    inset-block: -3px 0;
    border-left: 1px solid var(--ink-soft);
  }
  /* A fault's line passes behind the text. */
  :is(.ok, .unmeasured) > span {
    position: relative;
    z-index: 1;
  }
  .verdict {
    white-space: nowrap;
  }
  @container availability (max-width: 699.98px) {
    .track {
      grid-column: 1 / -1;
    }
    /* The timeline has room only for thin tracks. */
    :global(.timeline) .track {
      height: 10px;
    }
    :global(.timeline) .period > span {
      display: none;
    }
    i {
      top: 0;
    }
    .verdict {
      text-align: right;
    }
  }
</style>
