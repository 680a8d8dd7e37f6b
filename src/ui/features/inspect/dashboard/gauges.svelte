<!-- Gauges for ready nodes and pods, and for requested and used CPU and memory. -->
<script lang="ts">
  import { isPodTerminal, resourceAmount } from '#rules';
  import { addonTexts } from '#texts/en/addons.ts';
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { podTone, readyNodes, requestedBy, type NodeObject, type PodObject } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { NodeUsage } from './addons/node-usage.svelte.ts';
  import Linked from './linked.svelte';
  import { ADDONS_PAGE } from './resources.ts';
  import Button from '../../../components/button.svelte';

  const { nodes, pods }: { nodes: readonly NodeObject[]; pods: readonly PodObject[] } = $props();
  const { router } = getViews();
  const usage = new NodeUsage();
  const living = $derived(pods.filter((pod) => !isPodTerminal(pod)));

  function shares(name: 'cpu' | 'memory', unit: string) {
    const inUnits = (amount: number): number => Math.round(amount / resourceAmount(name, `1${unit}`));
    const sum = (quantities: readonly (string | number | undefined)[]): number =>
      inUnits(quantities.reduce<number>((all, each) => all + resourceAmount(name, each), 0));
    const all = sum(nodes.map(({ status }) => status?.allocatable?.[name]));
    const requested = { name: objectTexts().overview[name], unit, part: inUnits(requestedBy(pods, name)), all };
    const used = { name: addonTexts().usage[name], unit, part: sum(usage.items.map((node) => node.usage[name])), all };
    return usage.addon.phase === 'ready' && usage.items.length > 0 ? [requested, used] : [requested];
  }
  const gauges = $derived([
    { name: objectTexts().overview.nodesReady, unit: '', part: readyNodes(nodes).ready, all: nodes.length },
    { name: objectTexts().overview.podsReady, unit: '', part: living.filter((pod) => podTone(pod) === 'ready').length, all: living.length },
    ...shares('cpu', 'm'),
    ...shares('memory', 'Mi'),
  ]);
</script>

<div>
  {#each gauges.filter(({ all }) => all > 0) as { name, unit, part, all } (name)}
    <p>
      <span class="soft">{name}</span>
      <b>{objectTexts().overview.share(part + unit, all + unit)}</b>
      <i style:--share="{(100 * part) / all}%"></i>
    </p>
  {/each}
</div>
{#if usage.addon.phase === 'absent' || usage.addon.phase === 'unready'}
  <small class="fine-print">
    <Linked sentence={addonTexts().usage.missing}>
      <Button variant="link" onclick={() => router.showKind(ADDONS_PAGE)}>{usage.addon.name}</Button>
    </Linked>
  </small>
{:else if usage.problem}<small class="fine-print">{usage.addon.name}: {usage.problem}</small>{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
    gap: var(--s4);
    margin-top: var(--s3);
  }
  p {
    display: grid;
    gap: var(--s0h);
  }
  small {
    display: block;
    margin-top: var(--s2);
  }
  i {
    height: 6px;
    border-radius: 3px;
    background: linear-gradient(to right, var(--accent) var(--share), var(--line) 0);
  }
</style>
