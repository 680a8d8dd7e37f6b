<!-- The boxes and arrows of a state machine. Screen readers get the same content from the list of all states instead. -->
<script lang="ts">
  import type { Lifecycle } from '#lab';
  import { chartTexts } from '#texts/en/state-chart.ts';
  import Arrows from './arrows.svelte';
  import { hasCountdown, isWithin, type StateGraph } from './graph.ts';
  import { arrowsAt, layOut } from './layout.ts';
  import { parentLabel, stateText } from './texts.ts';

  const CELL_HEIGHT_PX = 7;
  const THREE_COLUMNS_PX = 420;
  const WIDTH_MAX_PX = 560;
  const TROUBLE = /back-off|failed|down|stuck|frozen|corrupt|no-space|lost/;

  const { graph, lifecycle, widthPx }: { graph: StateGraph; lifecycle: Lifecycle; widthPx: number } = $props();
  const texts = $derived(chartTexts());
  const columns = $derived(widthPx >= THREE_COLUMNS_PX ? 3 : 2);
  const layout = $derived(layOut(graph, columns));
  // Derive each value separately, so that a poll that changes none of them doesn't route the arrows again.
  const current = $derived(lifecycle.state);
  const previous = $derived(lifecycle.transitions.at(-1)?.from);
  const hasDelay = $derived(hasCountdown(graph, lifecycle));
  const arrows = $derived(arrowsAt(layout, current, previous, hasDelay));
  const cell = $derived({ x: Math.min(widthPx, WIDTH_MAX_PX) / layout.width, y: CELL_HEIGHT_PX });
</script>

<div class="diagram" aria-hidden="true" style:height="{layout.height * cell.y}px">
  {#each [...graph.parents, ...graph.states] as name (name)}
    {const { x, y, width, height } = $derived(layout.boxes.get(name)!)}
    {const isParent = $derived(graph.parents.includes(name))}
    <div
      class={[isParent ? 'parent' : 'box', { current: isWithin(current, name), trouble: TROUBLE.test(name) }]}
      data-state={name}
      style:left="{x * cell.x}px"
      style:top="{y * cell.y}px"
      style:width="{width * cell.x}px"
      style:height="{height * cell.y}px"
    >
      {#if isParent}
        <b style:width="{layout.titles.get(name)!.width * cell.x}px">{parentLabel(name)}{layout.marked.has(name) ? '*' : ''}</b>
      {:else}
        {const [label, caption] = $derived(stateText(lifecycle.kind, name))}
        <b>{name === current ? '● ' : ''}{label}{layout.marked.has(name) ? '*' : ''}</b>
        <span>{caption}</span>
      {/if}
    </div>
  {/each}
  <Arrows {arrows} {cell} />
</div>
<p class="flex-wrap fine-print" aria-hidden="true">
  <span>● {texts.legend.current}</span>
  {#if previous}<span><i class="last"></i> {texts.legend.last}</span>{/if}
  <span><i class="possible"></i> {texts.legend.possible}</span>
  {#if hasDelay}<span><i></i> {texts.legend.next}</span>{/if}
  {#if layout.marked.size > 0}<span>* {texts.legend.marked}</span>{/if}
</p>

<style>
  .diagram {
    position: relative;
  }
  .box,
  .parent {
    position: absolute;
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
    font-size: var(--text-small);
    line-height: 16px;
  }
  .box {
    display: flex;
    flex-direction: column;
    justify-content: center;
    background: var(--sunk);
    text-align: center;
  }
  .box > *,
  .parent b {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  b {
    font-weight: 600;
  }
  .box span {
    color: var(--ink-soft);
  }
  .parent b {
    padding: var(--s1) 0 0 var(--s1h);
    color: var(--ink-soft);
  }
  .parent.current {
    border-color: var(--line-control);
  }
  .box.current {
    border: 2px solid;
    background: var(--accent-soft);
    color: var(--accent);
  }
  .box.current.trouble {
    background: var(--warn-soft);
    color: var(--warn);
  }
  .box.current span {
    color: inherit;
  }
  p {
    gap: 0 var(--s3);
    margin: 0 var(--s2) var(--s2h);
  }
  i {
    display: inline-block;
    width: 16px;
    border-top: 2px dashed var(--accent);
    vertical-align: middle;
  }
  i.possible {
    border-top: 1.5px solid var(--accent);
  }
  i.last {
    border-top: 3px solid var(--ink);
  }
</style>
