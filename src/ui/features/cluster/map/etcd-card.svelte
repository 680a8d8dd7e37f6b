<!-- An etcd member's tile, with its Raft role, replication progress and latest log entries. The leader's is filled. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { mapTexts } from '#texts/en/map.ts';
  import { etcdLeader, etcdReach, memberProgress, RAFT_MARKS, roleLabel } from '#diagnoses';
  import type { IconName } from '../../../components/icons.ts';
  import { isSame } from '../../../state/router/route.ts';
  import type { Boxes } from './boxes.svelte.ts';
  import { componentDisplay, hidesRole, isOff } from './component-display.ts';
  import { getDrawing } from './drawing.ts';
  import LogCells from './log-cells.svelte';
  import Tile from './tile.svelte';

  interface Props {
    machine: MachineInfo;
    boxes: Boxes;
    /** Whether etcd no longer counts it as a member. */
    isRemoved: boolean;
    hasLog: boolean;
    widthPx: number;
    heightPx: number;
  }

  const { machine, boxes, isRemoved, hasLog, widthPx, heightPx }: Props = $props();
  /** The tile's borders, and the padding beside its log. */
  const EDGES_PX = 12;
  const drawing = getDrawing();
  const { component: shown, style, acts } = $derived(componentDisplay(machine, 'etcd'));
  const progress = $derived(
    style.tone === 'serving' || style.tone === 'frozen' ? memberProgress(machine.name, drawing.cluster.machines) : undefined,
  );
  const role = $derived(style.tone === 'serving' ? progress?.role : undefined);
  const texts = $derived(mapTexts().parts);
  const selection = $derived({ kind: 'component', machine: machine.name, component: 'etcd' } as const);
  const hasTerms = $derived(drawing.spotlight.shows('terms') || isSame(drawing.live?.router.selection, selection));
  const isAlone = $derived(role === 'leader' && !hasTerms && hidesRole(drawing, 'etcd'));
  const showsRaft = $derived(hasTerms || drawing.spotlight.beat !== undefined);
  /** A leader takes a moment to notice that it has lost its followers, and may report its victory before they report at all. */
  const lacksQuorum = $derived(role === 'leader' && !showsRaft && !etcdReach(drawing.cluster.machines, drawing.cluster.faults).hasQuorum);
  const lacksLeader = $derived(role?.endsWith('candidate') || (role === 'follower' && !etcdLeader(drawing.cluster.machines.values())));
  const leads = $derived(acts && !lacksQuorum);
  const { mark, label } = $derived.by((): { mark: IconName | ''; label: string } => {
    if (isRemoved) return { mark: 'Minus', label: texts.removed };
    if (isAlone) return { mark: '', label: style.label };
    if (!role) return { mark: isOff(machine) ? '' : style.mark, label: style.label };
    // Outside a replay, a member that campaigns or waits in vain is best described by what it lacks.
    if (lacksQuorum) return { mark: 'CircleDashed', label: texts.noQuorum };
    if (lacksLeader && !showsRaft) return { mark: 'CircleDashed', label: texts.noLeader };
    return { mark: role === 'follower' ? '' : (RAFT_MARKS[role] ?? ''), label: roleLabel(role) };
  });
  const isUnsafe = $derived(Boolean(shown.facts?.isFsyncOff));
  const detail = $derived.by(() => {
    if (isUnsafe) return texts.unsafe;
    if (!progress) return undefined;
    if (hasTerms && (progress.role === 'leader' || progress.role.endsWith('candidate'))) return texts.term(progress.term);
    return hasTerms || progress.isBehind ? progress.label : undefined;
  });
  const states = $derived.by(() => {
    if ((isOff(machine) && !isRemoved) || (isAlone && !detail)) return [];
    return detail ? [`${label} · ${detail}`, isUnsafe ? detail : label] : [label];
  });
  const boxName = $derived(`etcd/${machine.name}`);
</script>

{#snippet log()}<LogCells {progress} availablePx={widthPx - EDGES_PX} />{/snippet}

<Tile
  class={['etcd', leads && 'acts', isRemoved && 'removed', isUnsafe && 'unsafe']}
  item={{ machine: machine.name, component: 'etcd' }}
  {selection}
  kind="etcd"
  tone={isRemoved ? 'off' : style.tone}
  names={['etcd']}
  {states}
  spoken={states[0] ?? label}
  {mark}
  usual={[roleLabel('leader'), roleLabel('follower')]}
  isQuiet={!leads}
  title={isUnsafe ? texts.unsafeMeans : undefined}
  {widthPx}
  {heightPx}
  children={hasLog ? log : undefined}
  {@attach boxes.box(boxName)}
/>
