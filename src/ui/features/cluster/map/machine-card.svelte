<!-- A machine with what runs on it: load balancers, the control plane's components, etcd, pods and the node's agents. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { mapTexts } from '#texts/en/map.ts';
  import { AGENTS, drawnComponents, ENDPOINT_COMPONENTS, stateStyle, type MachineRow } from '#diagnoses';
  import { isLit, podItem } from '../../../model/spots.ts';
  import RestartButton from '../faults/restart-button.svelte';
  import type { Arrangement } from './arrangement.svelte.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import ComponentCard from './component-card.svelte';
  import { isOff, isRemovedMember } from './component-display.ts';
  import { getDrawing } from './drawing.ts';
  import { LOOPS } from './drawn-parts.ts';
  import EtcdCard from './etcd-card.svelte';
  import FrontPart from './front-part.svelte';
  import {
    cardInnerPx,
    cardPaddingPx,
    FAULT_TAG_PX,
    foldsAgents,
    tileGroup,
    WIDE_CARD_PX,
    type MapLayout,
    type RowLayout,
  } from './layout.ts';
  import MachineHead from './machine-head.svelte';
  import { balancerTag, etcdHostTag, machineTag } from './machine-tag.ts';
  import NodeAgents from './node-agents.svelte';
  import { linesNeeded } from './pod-fit.ts';
  import PodLines from './pod-lines.svelte';

  interface Props {
    machine: MachineInfo;
    role: MachineRow['role'];
    arrangement: Arrangement;
    boxes: Boxes;
    layout: MapLayout;
    rowLayout: RowLayout;
    /** Whether the row wraps onto several lines. The card then takes only the lines that its own pods need. */
    wraps: boolean;
  }

  const { machine, role, arrangement, boxes, layout, rowLayout, wraps }: Props = $props();
  const drawing = getDrawing();
  const { sizes, isThumbnail } = $derived(layout);
  const width = $derived(rowLayout.widthPx);
  const innerPx = $derived(cardInnerPx(width));
  const style = $derived(stateStyle(machine.state));
  const node = $derived(drawing.cluster.nodes.items.get(machine.name));
  const apart = $derived(arrangement.groupOf(machine.name));
  const tag = $derived.by(() => {
    const { faults } = drawing.cluster;
    if (role === 'load-balancer') return balancerTag(machine, arrangement.path, faults, apart);
    const own = machineTag(machine, node, faults, apart, false);
    if (role === 'etcd') return etcdHostTag(own, drawing.spotlight.shows('addresses'));
    const hasZones = (drawing.cluster.spec?.zones ?? 1) > 1 && !arrangement.parts.isFew;
    return own.tone === 'plain' && hasZones ? { ...own, more: ` · ${machine.zone}` } : own;
  });

  const allNames = $derived(drawnComponents(machine, drawing.cluster.spec?.topology));
  const names = $derived(arrangement.parts.componentsOn(machine));
  const among = (wanted: readonly string[]): string[] => wanted.filter((name) => names.includes(name));
  const fronts = $derived(among(ENDPOINT_COMPONENTS));
  const loops = $derived(among(LOOPS));
  const agents = $derived(among(AGENTS));
  const hasServer = $derived(names.includes('kube-apiserver'));
  const isRemoved = $derived(names.includes('etcd') && isRemovedMember(machine, arrangement.path.members));
  const groups = $derived(arrangement.groups.get(machine.name) ?? []);
  const podLines = $derived(Math.min(rowLayout.podLines, wraps ? Math.max(1, linesNeeded(groups, innerPx, layout)) : Infinity));
  const isFolded = $derived(
    foldsAgents({ role, agents: agents.length, hasVersions: drawing.cluster.versions.labels !== undefined }, width, layout),
  );
  const isReporting = $derived(!isOff(machine) && machine.state !== 'stuck');
  /** Two tiles leave room for the line between them. */
  const betweenPx = $derived(width < WIDE_CARD_PX ? sizes.gap : 10);
  const isEtcdLast = $derived(layout.marginPx === 0 && role !== 'etcd');
  /** The line from the API server to etcd passes between the scheduler and the controller manager. Nothing else may be in its way. */
  const isWiredToEtcd = $derived(
    hasServer &&
      names.includes('etcd') &&
      (loops.length === 0 || (loops.length === 2 && tileGroup(2, width, sizes).columns === 2)) &&
      !(isEtcdLast && agents.length + podLines > 0),
  );

  const undrawn = () => [
    ...allNames.filter((name) => !names.includes(name)).map((component) => ({ machine: machine.name, component })),
    ...groups.flatMap(({ isSystem, pods }) => (isSystem ? pods.map(podItem) : [])),
  ];
  const spot = $derived(drawing.spotlight.at({ machine: machine.name, isMachine: true }, undrawn));
  /** A narrow card keeps room for a tag on the side without links. A wide card has room for it beside its link. */
  const isTagAbove = $derived(width < WIDE_CARD_PX ? role === 'worker' : role !== 'worker');
  const boxName = $derived(machine.name);
</script>

{#snippet tiles(group: readonly string[], isWired = false)}
  {const { columns, heightPx } = $derived(tileGroup(group.length, width, sizes))}
  {const widthPx = $derived((innerPx - (columns - 1) * betweenPx) / columns)}
  <div class={['tiles', { wired: isWired && columns === 2 }]} style:column-gap="{betweenPx}px">
    {#each group as name (name)}
      {#if ENDPOINT_COMPONENTS.includes(name)}<FrontPart {machine} {name} path={arrangement.path} {widthPx} {heightPx} />
      {:else}<ComponentCard {machine} {name} {widthPx} {heightPx} />{/if}
    {/each}
  </div>
{/snippet}

{#snippet etcd()}
  <div class={['store', { 'in-band': role !== 'etcd' }]}>
    <EtcdCard {machine} {boxes} {isRemoved} hasLog={layout.log} widthPx={innerPx} heightPx={sizes.tile} />
  </div>
{/snippet}

{#snippet pods()}
  {#if podLines > 0}<PodLines {groups} machine={machine.name} lines={podLines} linePx={innerPx} isStale={!isReporting} />{/if}
{/snippet}

<article
  aria-label={machine.name}
  class={[
    'machine',
    style.tone,
    'flex-column',
    {
      narrow: width < WIDE_CARD_PX,
      cordoned: node?.spec?.unschedulable,
      hatched: machine.state === 'stuck' || style.tone === 'frozen',
      'is-off': isOff(machine),
      removed: isRemoved && role === 'etcd',
      apart: apart.length > 0,
      holder: tag.tone === 'holder',
      'on-band': role === 'etcd',
      'etcd-last': isEtcdLast,
    },
  ]}
  data-spot={isLit(spot) ? spot?.look : undefined}
  data-thing="machine"
  data-machine={machine.name}
  style:width="{width}px"
  style:padding-inline="{cardPaddingPx(width)}px"
  style:margin-top={role === 'worker' && width < WIDE_CARD_PX && !isThumbnail ? `${FAULT_TAG_PX}px` : undefined}
  style:margin-bottom={role !== 'worker' && width < WIDE_CARD_PX && !isThumbnail ? `${FAULT_TAG_PX}px` : undefined}
  {@attach boxes.box(boxName)}
>
  {#if !isThumbnail || role === 'host'}<MachineHead {machine} {tag} widthPx={width} {spot} isAbove={isTagAbove} />{/if}
  {#if machine.state === 'stuck' && drawing.live}
    <RestartButton machine={machine.name} tabindex={-1} />
  {:else}
    {#if allNames.length === 0 && !isThumbnail}<p class="blank soft">
        {width < WIDE_CARD_PX ? machine.address : mapTexts().blank.card}
      </p>{/if}
    {#if fronts.length > 0}{@render tiles(fronts)}{/if}
    {#if hasServer || loops.length > 0}
      <div class={['plane flex-column', { 'to-etcd': isWiredToEtcd }]}>
        {#if hasServer}{@render tiles(['kube-apiserver'])}{/if}
        {#if loops.length > 0}{@render tiles(loops, hasServer)}{/if}
      </div>
    {/if}
    {#if names.includes('etcd') && !isEtcdLast}{@render etcd()}{/if}
    {#if role === 'worker'}{@render pods()}{/if}
    {#if agents.length === 1}{@render tiles(agents)}
    {:else if agents.length > 1}<NodeAgents {machine} names={agents} {width} {isFolded} />{/if}
    {#if role !== 'worker'}{@render pods()}{/if}
    {#if names.includes('etcd') && isEtcdLast}{@render etcd()}{/if}
  {/if}
</article>

<style>
  .machine {
    position: relative;
    flex: none;
    gap: var(--gap);
    padding-block: var(--gap) calc(var(--gap) + 1px);
    border: 1px solid var(--edge, var(--line));
    border-radius: var(--radius);
    background-color: var(--panel);
    box-shadow: var(--shadow);
  }
  .narrow,
  :global(.dense) .machine {
    border-radius: 10px;
  }
  .on-band {
    z-index: 1;
  }
  .tiles {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap);
  }
  .plane {
    position: relative;
    gap: var(--gap);
  }
  .store.in-band {
    margin-block: var(--band);
  }
  .etcd-last > .store {
    margin-block: auto 0;
    padding-top: var(--band);
  }
  .blank {
    padding-left: 2px;
    line-height: var(--agent-line);
    white-space: nowrap;
  }
  /* Short lines connect the scheduler and the controller manager to the API server, and the API server to etcd. */
  .wired::before,
  .to-etcd::before {
    content: '';
    position: absolute;
    border-left: 2px solid var(--link);
  }
  .wired::before {
    inset: calc(-1 * var(--gap)) 25% 100%;
    border-right: 2px solid var(--link);
  }
  .to-etcd::before {
    inset: var(--s2) auto calc(-1 * (var(--gap) + var(--band))) calc(50% - 1px);
  }
  .is-off ::before {
    display: none;
  }
  .holder {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
  }
  .apart {
    outline: 1.5px dashed var(--warn);
    outline-offset: 2px;
  }
  .failed {
    border-color: var(--bad);
  }
  .cordoned,
  .frozen {
    border-style: dashed;
    border-color: var(--line-control);
  }
  .is-off {
    background-color: var(--off);
    box-shadow: none;
    color: var(--ink-soft);
  }
  /* A machine whose member was removed isn't part of the cluster, whether it has power or not. */
  .removed {
    border: 1px dotted var(--line-control);
    background-color: var(--bg);
    box-shadow: none;
    color: var(--ink-soft);
  }
</style>
