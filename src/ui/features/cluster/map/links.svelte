<!-- The map's links, labeled with their faults. Clicking a link opens its details. -->
<script lang="ts">
  import { etcdLeader, isUp } from '../../../model/cluster-summary.ts';
  import type { ApiEndpoint } from '../../../model/api-endpoint.ts';
  import { memberMachines } from '../../../model/etcd-reach.ts';
  import { hostOfUrl, kubeconfigServer } from '../../../model/machine-roles.ts';
  import { getViews } from '../../../state/context.ts';
  import { steady } from '../../../state/updates/steady.ts';
  import { linkBetween, linkFaultLabel } from '../../../model/fault-groups.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import EdgeCaption from './edge-caption.svelte';
  import type { MapLayout } from './layout.ts';
  import LinkLines from './link-lines.svelte';
  import { edgeOf, linkPaths } from './link-paths.ts';
  import type { Point } from './link-shapes.ts';
  import MessageMarks from './message-marks.svelte';
  import type { MachineRow } from '../../../model/machine-rows.ts';

  interface Props {
    boxes: Boxes;
    rows: readonly MachineRow[];
    endpoint: ApiEndpoint | undefined;
    station: string;
    layout: MapLayout;
    widthPx: number;
    /** Returns the machines on a machine's side of a network partition. It's empty for the largest side, and without a partition. */
    groupOf: (machine: string) => readonly string[];
    textWidth: (text: string) => number;
  }
  const { boxes, rows, endpoint, station, layout, widthPx, groupOf, textWidth }: Props = $props();
  const { lab, messages } = getViews();
  const marginPx = $derived(widthPx < 600 ? 9 : 16);
  const names = $derived.by(steady(() => Object.fromEntries(rows.map(({ role, machines }) => [role, machines.map(({ name }) => name)]))));
  const named = (role: string): string[] => names[role] ?? [];
  const upNames = $derived.by(steady(() => [...lab.drawn.machines.values()].filter(isUp).map(({ name }) => name)));
  const up = $derived(new Set(upNames));
  const ends = $derived.by(
    steady(() => ({
      loadBalancer: endpoint && (endpoint.holders[0]?.name ?? ''),
      workstation: station,
      leader: etcdLeader(lab.drawn.machines.values())?.machine,
    })),
  );
  const members = $derived.by(steady(() => memberMachines(lab.drawn.machines).map(({ name }) => name)));
  const server = $derived.by(() => {
    const url = kubeconfigServer([...lab.drawn.machines.values()]);
    const isNamed = (name: string): boolean => [name, lab.drawn.machines.get(name)?.address].includes(hostOfUrl(url ?? ''));
    return url && (named('control-plane').find(isNamed) ?? named('control-plane')[0]);
  });
  const paths = $derived(
    linkPaths({
      boxes: boxes.boxes,
      ...ends,
      controlPlanes: named('control-plane'),
      workers: named('worker'),
      members,
      stores: named('etcd').filter((name) => members.includes(name)),
      server,
      marginPx,
      isUp: (name) => up.has(name),
      faultOf,
    }),
  );
  /** The faulty links that get a label. Links cut by a partition get none, because the machine's header already shows the partition. */
  const labeledFaults = $derived(
    paths.filter(({ a, b, fault, isCut }) => fault !== '' && !(isCut && groupOf(a).length + groupOf(b).length > 0)),
  );
  const balancerBox = $derived(boxes.boxes.get('/endpoint'));
  /** The busy links, which are labeled with their message rate. Labels at the same position show the combined rate. */
  const dense = $derived(paths.filter(({ key, fault }) => key in messages.dense && fault === ''));
  const rateAt = ({ x, y }: Point): number =>
    dense.reduce((sum, { key, at }) => sum + (at.x === x && at.y === y ? messages.dense[key]! : 0), 0);

  function faultOf(a: string, b: string): { readonly label: string; readonly isCut: boolean } | undefined {
    const fault = linkBetween(lab.drawn.faults, a, b);
    return fault && { label: linkFaultLabel(fault), isCut: fault.down === true };
  }
</script>

<LinkLines {paths} {up} />
<svg class="map-layer" aria-hidden="true">
  {#if balancerBox && named('worker').length > 0 && !layout.isDense}
    <EdgeCaption box={balancerBox} edgeX={edgeOf({ boxes: boxes.boxes, marginPx })} {textWidth} />
  {/if}
  {#each dense as { key, at } (key)}<text class="rate" x={at.x} y={at.y + 3}>{rateAt(at)}/s</text>{/each}
  {#each labeledFaults as { key, fault, isCut, at } (key)}
    <text x={at.x} y={at.y + 4}>{isCut ? '✕ ' : ''}{fault}</text>
  {/each}
</svg>
<MessageMarks {paths} />

<style>
  svg {
    z-index: 2;
  }
  text {
    font-size: var(--text-small);
    font-weight: 600;
    text-anchor: middle;
    fill: var(--warn);
    stroke: var(--bg);
    stroke-width: 5px;
    stroke-linejoin: round;
    paint-order: stroke;
  }
  .rate {
    fill: var(--accent);
  }
</style>
