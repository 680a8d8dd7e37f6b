<!-- A lane's component, its machine, and its role at the current step. -->
<script lang="ts">
  import { replayTexts } from '../../../i18n/en/replay.ts';
  import { placesOf, type Lane, type Recording } from './recording.ts';
  import Icon from '../../../components/icon.svelte';

  /** From this width on, the role fits beside the name, and every machine's name fits below it. */
  const WIDE_PX = 150;
  const MACHINE_PX = 100;

  const { recording, lane, index, width }: { recording: Recording; lane: Lane; index: number; width: number } = $props();
  const laneState = $derived(recording.steps[index]!.states?.[lane.id]);
  /** The machine to show for this lane. A request can reach several API servers, so it's the one that was involved most recently. */
  const machine = $derived.by(() => {
    const byStep = recording.steps.map((step) => placesOf(step).flatMap((place) => (place.lane === lane.id ? [place.machine] : [])));
    const isUsed = (machines: string[]): boolean => machines.length > 0;
    const machines = [...new Set(byStep.slice(0, index + 1).findLast(isUsed) ?? byStep.find(isUsed))];
    return machines.length > 1 ? replayTexts().player.machines(machines.length) : machines[0];
  });
  const mark = $derived(laneState?.tone === 'leader' ? 'Crown' : laneState?.tone === 'down' ? 'X' : '');
</script>

<div class="lane" style:width="{width}px">
  <p
    class={laneState?.tone}
    class:hatched={laneState?.tone === 'down'}
    class:stacked={width < WIDE_PX}
    class:narrow={width < MACHINE_PX}
    title={machine}
  >
    <b
      >{lane.name}
      {#if laneState}<span class="role"><Icon name={mark} /> {laneState.label}</span>{/if}</b
    >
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
    flex: 0 1 160px;
    min-width: 0;
    display: grid;
    align-content: center;
    min-height: 42px;
    margin-inline: 1px;
    padding: 3px 0;
    border: 1px solid var(--line);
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
  .stacked .role {
    display: block;
  }
  .leader {
    border-color: var(--accent);
    background-color: var(--accent-soft);
  }
  .down {
    border: 1px dashed var(--line-control);
  }
</style>
