<!-- One of the handbook's diagrams, with its caption. -->
<script lang="ts">
  import { FIGURES } from './figures.ts';
  import type { FigureId } from '../../../i18n/handbook-pages.ts';
  import { handbookTexts } from './pages.ts';

  const LINE_PX = 15;

  const { id, caption }: { id: FigureId; caption: string } = $props();
  const uid = $props.id();
  const tip = `url(#${uid})`;
  const figure = $derived(FIGURES[id](handbookTexts().labels));
  const names = $derived(figure.boxes.map(([, label]) => label.replace(/-\n/g, '-').replace(/\n/g, ' ')));
</script>

<figure data-figure={id}>
  <svg
    class="compact-text"
    height={figure.height}
    role="img"
    aria-label={names.filter((name, at) => names.indexOf(name) === at).join('; ')}
  >
    <marker
      id={uid}
      viewBox="0 0 8 8"
      refX="7.5"
      refY="4"
      markerWidth="8"
      markerHeight="8"
      markerUnits="userSpaceOnUse"
      orient="auto-start-reverse"
    >
      <path d="M0 0L8 4L0 8z" />
    </marker>
    {#each figure.boxes as [kind, label, left, right, top, height], at (at)}
      {@const lines = label.split('\n')}
      {@const middle = top + (height - (lines.length - 1) * LINE_PX) / 2 + 4}
      {@const firstLine = kind === 'machine' ? top + 19 : kind === 'host' ? top + height - 9 : middle}
      <g class={kind}>
        <rect x="{left}%" y={top} width="{right - left}%" {height} rx="8" />
        {#each lines as line, row (row)}
          <text x="{kind === 'machine' ? left + 2 : (left + right) / 2}%" y={firstLine + row * LINE_PX}>{line}</text>
        {/each}
      </g>
    {/each}
    {#each figure.arrows as [x1, y1, x2, y2, kind], at (at)}
      <line
        class={kind}
        x1="{x1}%"
        {y1}
        x2="{x2}%"
        {y2}
        marker-start={kind === 'both' ? tip : undefined}
        marker-end={kind === 'line' ? undefined : tip}
      />
    {/each}
    {#each figure.labels as [text, x, y, anchor], at (at)}<text x="{x}%" {y} text-anchor={anchor}>{text}</text>{/each}
  </svg>
  <figcaption class="soft">{caption}</figcaption>
</figure>

<style>
  figure {
    max-width: 560px;
    margin: var(--s4) auto;
    padding: 1px;
    break-inside: avoid;
  }
  svg {
    display: block;
    width: 100%;
    overflow: visible;
    fill: var(--ink);
  }
  g {
    text-anchor: middle;
  }
  rect {
    fill: var(--panel);
    stroke: var(--line-control);
  }
  .machine {
    text-anchor: start;
  }
  :is(.machine, .host) rect {
    fill: var(--sunk);
  }
  :is(.machine, .host) text {
    fill: var(--ink-soft);
  }
  :is(.focus, .leader) rect {
    fill: var(--accent-soft);
    stroke: var(--accent);
  }
  :is(.focus, .leader) text {
    font-weight: 600;
  }
  .leader rect {
    stroke-width: 3;
  }
  .pod rect {
    stroke: var(--ok);
    stroke-width: 1.5;
  }
  .outside rect,
  .reply {
    stroke-dasharray: 4 3;
  }
  line {
    stroke: var(--ink-soft);
    stroke-width: 1.3;
  }
  marker {
    fill: var(--ink-soft);
  }
  figcaption {
    margin-top: var(--s2);
    font-size: var(--text);
  }
  @container handbook (max-width: 479.98px) {
    svg {
      font-size: var(--text-small);
      letter-spacing: -0.01em;
    }
  }
  @media (forced-colors: active) {
    svg,
    g text {
      fill: CanvasText !important;
    }
    rect {
      fill: Canvas !important;
    }
  }
</style>
