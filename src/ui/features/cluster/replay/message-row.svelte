<!-- One message of the sequence diagram. Messages that are still to come are dashed, and a lost one ends in a cross. -->
<script lang="ts">
  import './message-row.css';
  import { replayTexts } from '#texts/en/replay.ts';
  import { layOutRow, type Diagram } from './diagram-layout.ts';
  import type { Playback } from './playback.svelte.ts';
  import type { Step } from './recording.ts';

  interface Props {
    steps: readonly Step[];
    index: number;
    diagram: Diagram;
    playback: Playback;
    measure: (text: string) => number;
  }
  const { steps, index, diagram, playback, measure }: Props = $props();
  const texts = $derived(replayTexts().player);
  const step = $derived(steps[index]!);
  const timeOf = (at: number): string => (steps[at] ? texts.time(steps[at].atMs) : '');
  const row = $derived(layOutRow(step, diagram, texts.notDelivered, measure));
  const isCurrent = $derived(index === playback.index);
  const routes = $derived(
    step.arrows.map(({ from, to, isLost }) =>
      texts.route(`${from.part} ${from.machine}`.trim(), `${to.part} ${to.machine}`.trim(), isLost),
    ),
  );
</script>

<div class={['message-row', { future: index > playback.index, current: isCurrent }]}>
  <svg width={diagram.width} height={row.height} aria-hidden="true">
    {#each diagram.lanes as { id, x } (id)}
      <path class={['lifeline', { down: step.states?.[id]?.tone === 'down' }]} d="M{x} 0V{row.height}" />
    {/each}
    <text class="number" x="20" y="23">{index + 1}</text>
    {#if diagram.hasTimes && timeOf(index) !== timeOf(index - 1)}<text class="time" x="29" y="23">{timeOf(index)}</text>{/if}
    {#each row.arrows as { from, to, y, isLost } (y)}
      {const back = $derived(Math.sign(from - to) * 8)}
      {#if isLost}
        <path class="lost" d="M{from} {y}H{to + back}" />
        <path class="cross" d="M{to - 4} {y - 4}l8 8m0 -8l-8 8" />
      {:else}
        <path class="arrow" d="M{from} {y}H{to + back}" pathLength={isCurrent ? 1 : undefined} />
        <path class="tip" d="M{to} {y}l{back} -4v8z" />
      {/if}
    {/each}
    {#if row.label}<text class="label" x={row.label.x} y="16">{row.label.text}</text>{/if}
    {#each row.asides as { text, x } (x)}<text class="aside" {x} y="16">{text}</text>{/each}
    {#each row.marks as { text, x, y, width, isFault }, at (at)}
      <g class={['mark', { fault: isFault }]} transform="translate(0 {y})">
        <rect x={x - width / 2} y="6" {width} height="24" rx="12" />
        <text {x} y="22">{text}</text>
      </g>
    {/each}
  </svg>
  <button
    type="button"
    aria-current={isCurrent ? 'step' : undefined}
    aria-label={[`${index + 1}. ${step.label}`, ...routes].join('; ')}
    tabindex={isCurrent ? 0 : -1}
    onclick={() => playback.go(index)}
  ></button>
</div>
