<!-- The map's links, labeled with their faults. Clicking a link opens its details. -->
<script lang="ts">
  import { workstationName } from '#spec';
  import { etcdLeader, isUp, linkBetween } from '#diagnoses';
  import Icon from '../../../components/icon.svelte';
  import { linkFaultLabel } from '../../../model/fault-groups.ts';
  import { steady } from '../../../state/updates/steady.ts';
  import type { Arrangement } from './arrangement.svelte.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { getDrawing } from './drawing.ts';
  import type { MapLayout } from './layout.ts';
  import LinkLines from './link-lines.svelte';
  import { linkPaths, type LinkPath } from './link-paths.ts';
  import type { Point } from './link-shapes.ts';
  import MessageMarks from './message-marks.svelte';
  import { pathSentence } from './path-sentence.ts';
  import { textWidth } from './text-width.ts';

  const { boxes, arrangement, layout }: { boxes: Boxes; arrangement: Arrangement; layout: MapLayout } = $props();
  /** A label's width without its text. */
  const LABEL_PX = 22;
  const drawing = getDrawing();
  const { live, spotlight } = drawing;
  const { rows, path, parts } = $derived(arrangement);
  const names = $derived.by(steady(() => Object.fromEntries(rows.map(({ role, machines }) => [role, machines.map(({ name }) => name)]))));
  const named = (role: string): string[] => names[role] ?? [];
  const upNames = $derived.by(steady(() => arrangement.machines.filter(isUp).map(({ name }) => name)));
  /** It's a worker node's agents that connect to the API server, so the link is drawn with them. */
  const hasAgents = $derived(
    rows.some(({ role, machines }) => role === 'worker' && machines.some((each) => parts.componentsOn(each).length > 0)),
  );
  const leader = $derived(etcdLeader(arrangement.machines)?.machine);
  const paths = $derived(
    linkPaths({
      boxes: boxes.boxes,
      path,
      workstation: workstationName(drawing.cluster.spec),
      leader,
      balancers: named('load-balancer'),
      controlPlanes: named('control-plane'),
      etcdHosts: named('etcd'),
      workers: hasAgents ? named('worker') : [],
      bandPx: layout.sizes.band,
      isUp: (name) => upNames.includes(name),
      faultOf,
    }),
  );
  /** A partition shows in its machines' headers and in etcd's band, so its other links get no label. */
  const isPartitioned = ({ a, b, kind, isCut, roomPx }: LinkPath): boolean =>
    isCut && (kind === 'request' || roomPx === 0) && arrangement.groupOf(a).length + arrangement.groupOf(b).length > 0;
  const labeledFaults = $derived(paths.filter((link) => link.fault !== '' && !isPartitioned(link)));
  /** The places where the learner's path ends too early. */
  const deadEnds = $derived(paths.filter(({ use, isFailing, fault }) => use !== 'plain' && isFailing && fault === ''));
  /** The busy links, which are labeled with their message rate if Raft's details are shown. Labels at the same position show the combined rate. */
  const rates = $derived(live && spotlight.shows('terms') ? live.messages.dense : {});
  const busy = $derived(paths.filter(({ key, fault, roomPx = Infinity }) => key in rates && fault === '' && roomPx >= 2 * LABEL_PX));
  const rateAt = ({ x, y }: Point): number => busy.reduce((sum, { key, at }) => sum + (at.x === x && at.y === y ? rates[key]! : 0), 0);

  function faultOf(a: string, b: string): { readonly label: string; readonly isCut: boolean } | undefined {
    const fault = linkBetween(drawing.cluster.faults, a, b);
    return fault && { label: linkFaultLabel(fault), isCut: fault.down === true };
  }
</script>

<p class="visually-hidden" aria-live={path.kind === 'lab' ? 'off' : 'polite'} data-path>{pathSentence(path)}</p>
<LinkLines {paths} />
<div class="map-layer labels" aria-hidden="true">
  {#each busy as { key, at } (key)}<span class="rate" style:left="{at.x}px" style:top="{at.y}px">{rateAt(at)}/s</span>{/each}
  {#each deadEnds as { key, at } (key)}<span class="dead-end" style:left="{at.x}px" style:top="{at.y}px"><Icon name="X" /></span>{/each}
  {#each labeledFaults as { key, fault, isCut, at, roomPx = Infinity } (key)}
    <span style:left="{at.x}px" style:top="{at.y}px" data-link-label={key}>
      <Icon name={isCut ? 'X' : 'TriangleAlert'} />{textWidth(fault, 12, 600) + LABEL_PX <= roomPx ? fault : ''}
    </span>
  {/each}
</div>
<!-- A step that has chosen its parts shows messages only if it's about Raft. -->
{#if live && (!parts.isFew || spotlight.shows('terms'))}<MessageMarks {paths} />{/if}

<style>
  .labels {
    z-index: 2;
  }
  span {
    --icon: 10px;
    position: absolute;
    display: flex;
    align-items: center;
    gap: 2px;
    height: 16px;
    padding-inline: 2px;
    border: 1px solid;
    border-radius: 8px;
    background: var(--panel);
    color: var(--warn);
    font-weight: 600;
    line-height: 14px;
    white-space: nowrap;
    translate: -50% -50%;
  }
  .dead-end {
    color: var(--bad);
  }
  .rate {
    color: var(--accent);
  }
</style>
