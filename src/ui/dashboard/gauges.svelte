<!-- How many nodes and pods are ready, and how much of the nodes the pods' containers have requested. -->
<script lang="ts">
  import { milliValue } from '#apimachinery';
  import { objectWords } from '../language/en/dashboard-objects.ts';
  import { podTone, type NodeObject, type PodObject } from '../state/objects.ts';
  import { readyNodes } from '../words/cluster-summary.ts';
  import type { Container } from './container-facts.ts';

  const { nodes, pods }: { nodes: readonly NodeObject[]; pods: readonly PodObject[] } = $props();
  const living = $derived(pods.filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed'));
  const containers = $derived<Container[]>(living.flatMap(({ spec }) => (spec.nodeName ? spec.containers : [])));

  function requested(name: 'cpu' | 'memory', unit: string) {
    const sum = (amounts: readonly (string | undefined)[]): number =>
      Math.round(amounts.reduce((all, each) => all + milliValue(each ?? 0), 0) / milliValue(`1${unit}`));
    const offered = nodes.map(({ status }) => (status as { allocatable?: Record<string, string> } | undefined)?.allocatable?.[name]);
    return { name, unit, part: sum(containers.map(({ resources }) => resources?.requests?.[name])), all: sum(offered) };
  }
  const gauges = $derived([
    { name: 'nodesReady', unit: '', part: readyNodes(nodes).ready, all: nodes.length },
    { name: 'podsReady', unit: '', part: living.filter((pod) => podTone(pod) === 'ready').length, all: living.length },
    requested('cpu', 'm'),
    requested('memory', 'Mi'),
  ] as const);
</script>

<div>
  {#each gauges.filter(({ all }) => all > 0) as { name, unit, part, all } (name)}
    <p>
      <span class="soft">{objectWords().overview[name]}</span>
      <b>{objectWords().overview.share(part + unit, all + unit)}</b>
      <i style:--share="{(100 * part) / all}%"></i>
    </p>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
    gap: var(--s4);
    margin-top: var(--s3);
  }
  p {
    display: grid;
    gap: 2px;
  }
  i {
    height: 6px;
    border-radius: 3px;
    background: linear-gradient(to right, var(--accent) var(--share), var(--line) 0);
  }
</style>
