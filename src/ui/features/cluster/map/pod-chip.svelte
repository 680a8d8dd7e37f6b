<!-- Draws a pod as a chip with a part of its name, or as a square. The border and the tooltip show its status. -->
<script lang="ts">
  import { mapTexts } from '#texts/en/map.ts';
  import { componentOf, keyOf, podSimulation, podStatusLabel, podTone, stateStyle, workloadNameOf, type PodObject } from '#diagnoses';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { getDrawing } from './drawing.ts';
  import { isSame } from '../../../state/router/route.ts';
  import { podItem } from '../../../model/spots.ts';
  import { servingOf } from '../../../model/visitors/on-map.ts';
  import { spokenSpot } from './component-display.ts';
  import { podNameSuffix } from './pod-owners.ts';

  const { pod, isSquare, isStale, text }: { pod: PodObject; isSquare: boolean; isStale: boolean; text?: string } = $props();
  const drawing = getDrawing();
  const { spotlight, live } = drawing;
  const status = $derived(podStatusLabel(pod));
  const simulation = $derived(podSimulation(pod));
  const texts = $derived(mapTexts().pods);
  const component = $derived(pod.metadata.namespace === 'kube-system' ? workloadNameOf(pod) : undefined);
  const isFrozen = $derived(
    component !== undefined && componentOf(drawing.cluster.machines.get(pod.spec.nodeName ?? ''), component)?.state === 'frozen',
  );
  const serving = $derived(servingOf(live?.lab.visitors.record?.visits ?? [], [pod], !isStale));
  const summary = $derived(
    [
      status,
      serving && visitorTexts().map[serving],
      isFrozen && stateStyle('frozen').label,
      isStale && texts.stale,
      simulation && texts.simulated[simulation],
    ]
      .filter(Boolean)
      .join(', '),
  );
  const spot = $derived(spotlight.at({ ...podItem(pod), component }));
  const number = $derived(isSquare ? undefined : spot?.numbers[0]);
  const selection = $derived({ kind: 'pod', key: keyOf(pod) } as const);
</script>

<button
  type="button"
  tabindex="-1"
  class={[
    'pod',
    podTone(pod),
    {
      ends: status === 'Terminating',
      serving: serving === 'serving',
      failing: serving === 'failing',
      stale: isStale,
      frozen: isFrozen,
      hatched: isFrozen,
      square: isSquare,
    },
  ]}
  data-spot={spot?.look}
  data-thing="pod"
  data-machine={pod.spec.nodeName}
  data-component={component}
  data-pod={keyOf(pod)}
  aria-pressed={isSame(live?.router.selection, selection)}
  aria-label={texts.label(pod.metadata.name, pod.metadata.namespace ?? '', summary) + spokenSpot(spot)}
  title={`${pod.metadata.name}: ${summary}${live?.parameters.readonly ? '' : `\n${texts.menuHint}`}`}
  onclick={() => live?.router.select(selection)}
>
  {isFrozen ? '‖' : simulation ? '≈' : ''}{isSquare ? '' : (text ?? podNameSuffix(pod))}{#if number}<b>{number}</b>{/if}
</button>

<style>
  .pod {
    min-width: 14px;
    padding: 0 5px;
    border: 1.5px solid var(--line);
    border-radius: var(--radius-cell);
    background-color: var(--fill, var(--panel));
    font: var(--text-small) / 19px var(--mono);
    letter-spacing: -0.03em;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  :global(.dense) .pod:not(.square) {
    line-height: 17px;
  }
  :global(.few) .pod:not(.square) {
    font-family: var(--sans);
    font-size: var(--text-compact);
    font-weight: 600;
  }
  .square {
    flex: none;
    width: 14px;
    height: 14px;
    padding: 0;
    border-radius: 3px;
    line-height: 10px;
    /* Don't clip, because clipping hundreds of pods would be slow to paint. */
    overflow: visible;
  }
  b {
    margin-left: 4px;
    padding: 0 4px;
    border-radius: 8px;
    background: var(--accent);
    color: var(--on-accent);
  }
  .ready {
    --hue: var(--ok);
    border-color: var(--ok);
  }
  .ready:not(.stale, .failing, .ends, .frozen) {
    background-color: var(--fill, color-mix(in srgb, var(--ok) 10%, var(--panel)));
  }
  /* An empty square would look like a checkbox. */
  .square.ready:not(.stale, .failing, .ends, .frozen) {
    background-color: color-mix(in srgb, var(--ok) 45%, var(--panel));
  }
  .frozen {
    border-color: var(--warn);
    background-color: var(--warn-soft);
  }
  .stale,
  .waiting {
    border-style: dashed;
    border-color: var(--line-control);
    --hue: var(--line-control);
    color: var(--ink-soft);
  }
  .serving {
    box-shadow: inset 0 -2px var(--ok);
  }
  .bad,
  .failing {
    --hue: var(--bad);
    border-color: var(--bad);
  }
  :is(.bad, .failing)::before {
    content: '✕ ';
  }
  .square:is(.bad, .failing)::before {
    content: '';
  }
  .square:is(.bad, .failing) {
    background: linear-gradient(45deg, transparent 42%, var(--bad) 42% 58%, transparent 58%);
  }
  .done {
    color: var(--ink-soft);
  }
  .ends {
    border-style: dashed;
    border-color: var(--line-control);
    color: var(--ink-soft);
    text-decoration: line-through;
  }
  .square.ends {
    background: none;
  }
  .pod[aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .pod:focus-visible {
    outline-offset: -2px;
  }
</style>
