<!-- An alternative to the machine view: a graph of the calls between workloads, above a list of failing calls. -->
<script lang="ts">
  import { trafficTexts } from '#texts/en/traffic.ts';
  import { keyOf, podTone } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import SpotBadge from '../spot-badge.svelte';
  import Arrows from './arrows.svelte';
  import CallList from './call-list.svelte';
  import { nameOf, namespaceOf } from '../../../../model/traffic/directory.ts';
  import { edgesToDraw, graphOf, PART_PX } from './graph-layout.ts';
  import type { Traffic } from '../../../../state/lab/traffic.svelte.ts';
  import Icon from '../../../../components/icon.svelte';

  const { traffic, chosen, widthPx, heightPx }: { traffic: Traffic; chosen: string | undefined; widthPx: number; heightPx: number } =
    $props();
  const { lab, router, spotlight } = getViews();
  /** The height reserved for the list of failing calls, so that nothing shifts when a call fails. */
  const LIST_PX = 92;
  const texts = $derived(trafficTexts());
  const graph = $derived(graphOf(edgesToDraw(traffic.edges, chosen), widthPx, heightPx - LIST_PX));
  const hasNamespaces = $derived(new Set(graph.parts.map(({ part }) => namespaceOf(part)).filter(Boolean)).size > 1);

  function open(part: string): void {
    const [pod] = traffic.directory.podsOf(part);
    if (pod) router.select({ kind: 'pod', key: keyOf(pod) });
    else if (lab.machines.has(part)) router.select({ kind: 'machine', machine: part });
    else router.showKind('services', namespaceOf(part));
  }
</script>

<div class="graph" role="group" aria-label={texts.graph} style:width="{graph.width}px" style:height="{graph.height}px">
  <Arrows lines={graph.lines} {chosen} />
  {#each graph.parts as { part, x, y, width }, at (part)}
    {const pods = $derived(traffic.directory.podsOf(part))}
    {const isFailed = $derived(traffic.edges.some((edge) => edge.to === part && edge.isFailed))}
    <button
      type="button"
      tabindex={at === 0 ? 0 : -1}
      class={{ failing: isFailed, deserted: pods.length === 0 }}
      aria-pressed={part === chosen}
      title={part}
      style:left="{x}px"
      style:top="{y}px"
      style:width="{width}px"
      style:height="{PART_PX}px"
      onclick={() => open(part)}
    >
      <b class="truncated">
        {#if isFailed}<i role="img" aria-label={texts.failed}><Icon name="X" /></i>{/if}
        {nameOf(part)}
      </b>
      {#if namespaceOf(part)}
        <small class="truncated soft">
          {texts.pods(pods.filter((pod) => podTone(pod) === 'ready').length, pods.length)}{hasNamespaces && namespaceOf(part) !== 'default'
            ? ` · ${namespaceOf(part)}`
            : ''}
        </small>
      {/if}
      <SpotBadge spot={spotlight.at({ machine: `part:${part}`, isMachine: true })} />
    </button>
  {/each}
</div>
<div class="below">
  {#if graph.lines.length < traffic.edges.length}<p class="soft">{texts.notDrawn(traffic.edges.length - graph.lines.length)}</p>{/if}
  <CallList title={texts.failing} calls={traffic.calls.filter(({ isFailed }) => isFailed)} />
</div>

<style>
  .graph {
    position: relative;
  }
  button {
    position: absolute;
    padding: 0 6px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius-small);
    background: var(--panel);
    text-align: left;
  }
  b,
  small {
    display: block;
    font-size: inherit;
  }
  b {
    font-weight: 600;
  }
  i {
    color: var(--bad);
  }
  button :global(.badge) {
    top: -15px;
  }
  .failing {
    border-color: var(--bad);
  }
  .deserted {
    border-style: dashed;
    background: none;
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .below {
    position: sticky;
    left: 0;
    padding: 0 18px;
  }
</style>
