<!-- The tile of a control plane component or of a single node agent. A scheduler or controller manager says whether it's active. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { mapTexts } from '#texts/en/map.ts';
  import { stateTexts } from '#texts/en/states.ts';
  import { componentLabel, shortName } from '#diagnoses';
  import { electionLease } from '../../../model/leases.ts';
  import { isSame } from '../../../state/router/route.ts';
  import { componentDisplay, hidesRole, isOff } from './component-display.ts';
  import { getDrawing } from './drawing.ts';
  import { LOOPS } from './drawn-parts.ts';
  import Tile from './tile.svelte';

  const { machine, name, widthPx, heightPx }: { machine: MachineInfo; name: string; widthPx: number; heightPx: number } = $props();
  const drawing = getDrawing();
  const { component: shown, style, acts, isDisplaced, kind } = $derived(componentDisplay(machine, name));
  const isAlone = $derived(acts && !isDisplaced && hidesRole(drawing, name));
  const label = $derived(isAlone ? style.label : componentLabel(shown));
  /** A tile doesn't say that it's running, or that it's off along with its machine. */
  const isPlain = $derived(isOff(machine) || (style.tone === 'serving' && label === style.label));
  const stateMark = $derived(isPlain ? '' : style.mark);
  const selection = $derived({ kind: 'component', machine: machine.name, component: name } as const);
  // Show the Lease even after its holder has died, because the standbys are waiting for it to expire.
  const hasTimer = $derived(
    shown.leader !== undefined && (drawing.spotlight.shows('leases') || isSame(drawing.live?.router.selection, selection)),
  );
  const election = $derived(hasTimer ? electionLease(drawing.cluster.leases.items, name, drawing.cluster.nowMs) : undefined);
  const timer = $derived(election?.machine === machine.name ? `${Math.ceil(election.leftMs / 1_000)} s` : undefined);
  const states = $derived.by(() => {
    const own = isPlain ? [] : [label];
    return timer ? [[...own, timer].join(' · '), timer] : own;
  });
  const texts = $derived(mapTexts().parts);
  const longNames = $derived<Partial<Record<string, string>>>({
    'kube-controller-manager': texts.controllerManager,
    'cloud-controller-manager': texts.cloudController,
  });
</script>

<Tile
  class={['component', acts && 'acts', isDisplaced && 'displaced']}
  item={{ machine: machine.name, component: name }}
  {selection}
  {kind}
  tone={style.tone}
  names={[longNames[name] ?? shortName(name), shortName(name)]}
  {states}
  spoken={timer ? `${label} · ${timer}` : label}
  mark={acts && !isAlone ? 'Crown' : stateMark}
  usual={LOOPS.includes(name) ? [stateTexts().active, stateTexts().standby] : undefined}
  isQuiet={shown.leader === false}
  title={timer && texts.lease}
  {widthPx}
  {heightPx}
/>
