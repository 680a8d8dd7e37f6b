<!-- A lane's component, its machine, and its role at the current step. -->
<script lang="ts">
  import { replayTexts } from '#texts/en/replay.ts';
  import { kindOfLane } from './lane-kinds.ts';
  import { placesOf, type Lane, type Recording } from './recording.ts';
  import Icon from '../../../components/icon.svelte';
  import KindIcon from '../../../components/kind-icon.svelte';
  import { lookOf } from '../../../components/component-kinds.ts';

  /** From this width on, the role fits beside the name, and every machine's name fits below it. */
  const WIDE_PX = 150;
  const MACHINE_PX = 100;
  /** From this width on, the icon fits beside the longest name. */
  const ICON_PX = 120;

  const { recording, lane, index, width }: { recording: Recording; lane: Lane; index: number; width: number } = $props();
  const laneState = $derived(recording.steps[index]!.states?.[lane.id]);
  /** The machine to show for this lane. A request can reach several API servers, so it's the one that was involved most recently. */
  const machine = $derived.by(() => {
    const byStep = recording.steps.map((step) => placesOf(step).flatMap((place) => (place.lane === lane.id ? [place.machine] : [])));
    const isUsed = (machines: string[]): boolean => machines.length > 0;
    const machines = [...new Set(byStep.slice(0, index + 1).findLast(isUsed) ?? byStep.find(isUsed))];
    return machines.length > 1 ? replayTexts().player.machines(machines.length) : machines[0];
  });
  const kind = $derived(kindOfLane(lane.name));
  const mark = $derived(laneState?.tone === 'leader' ? 'Crown' : laneState?.tone === 'down' ? 'X' : '');
</script>

<div class="lane" style:width="{width}px">
  <p
    class={[
      laneState?.tone,
      {
        hatched: laneState?.tone === 'down',
        stacked: width < WIDE_PX,
        'icon-above': width < ICON_PX && !laneState,
        narrow: width < MACHINE_PX,
      },
    ]}
    style:--hue={kind && lookOf(kind).hue}
    title={machine}
  >
    <b>
      {#if kind}<KindIcon {kind} isQuiet={laneState?.tone === 'down'} />{/if}
      {lane.name}
      {#if laneState}<span class="role"><Icon name={mark} /> {laneState.label}</span>{/if}
    </b>
    {#if laneState || width >= MACHINE_PX}<span class="soft">{machine}</span>{/if}
  </p>
</div>

<style>
  .lane {
    flex: none;
    display: flex;
    justify-content: center;
  }
  p {
    --kind-icon: 15px;
    flex: 0 1 160px;
    min-width: 0;
    display: grid;
    align-content: center;
    min-height: 42px;
    margin-inline: 1px;
    padding: 3px 0;
    border: 1px solid var(--hue, var(--line));
    border-radius: var(--radius-small);
    background-color: var(--panel);
    font-size: var(--text-small);
    line-height: 1.3;
    text-align: center;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  .narrow b {
    font-weight: 400;
  }
  .icon-above :global(.kind-icon) {
    display: block;
    margin-inline: auto;
  }
  .stacked .role {
    display: block;
  }
  .leader {
    background-color: color-mix(in srgb, var(--hue) 12%, var(--panel));
  }
  .down {
    border: 1px dashed var(--line-control);
  }
</style>
