<!-- Draws a machine's pods grouped by owner, as named chips, squares or a count. -->
<script lang="ts">
  import { isPodReady } from '#rules';
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { keyOf, type PodObject } from '#diagnoses';
  import { visitorTexts } from '#texts/en/visitors.ts';
  import { getDrawing } from './drawing.ts';
  import { isLit, podItem } from '../../../model/spots.ts';
  import KindIcon from '../../../components/kind-icon.svelte';
  import SpotNote from './spot-note.svelte';
  import PodChip from './pod-chip.svelte';
  import { chipText, fitPods, isNamed, joinLines, type PodGroup } from './pod-fit.ts';
  import { versionText } from './pod-groups.ts';
  import Icon from '../../../components/icon.svelte';
  import { servingOf } from '../../../model/visitors/on-map.ts';

  interface Props {
    groups: readonly PodGroup[];
    /** It's empty for the pods that have no node. */
    machine: string;
    lines: number;
    linePx: number;
    /** Whether the machine isn't running. Its pods are then only what the API still lists there. */
    isStale: boolean;
  }
  const { groups, machine, lines, linePx, isStale }: Props = $props();
  const drawing = getDrawing();
  const { spotlight, live } = drawing;
  const texts = $derived(mapTexts().pods);
  /** With more pods than this in the cluster, only the cards in or near the viewport draw their pods. */
  const MANY_PODS = 300;
  let isNearView = $state(false);
  const isDrawn = $derived(isNearView || drawing.cluster.pods.items.size <= MANY_PODS);
  const visits = $derived(live?.lab.visitors.record?.visits);
  const fitted = $derived(fitPods(isDrawn ? groups : [], linePx, Math.max(1, lines)));

  /** Generous widths: an icon with the gaps around its group, a chip without its text, one of its letters, and the word for visits. */
  const ROOM_PX = { icon: 34, chip: 32, letter: 7.3, serving: 70 };
  type Runs = ReturnType<typeof joinLines>[number]['runs'];
  const spotsOf = (pods: readonly PodObject[]) => pods.map((pod) => spotlight.at(podItem(pod)));

  function hasRoomForIcons(runs: Runs, besidePx = 0): boolean {
    const labelsPx = runs.reduce((sum, { group, hasLabel }) => sum + ROOM_PX.icon + (hasLabel ? group.longLabelPx : 0), 0);
    const chips = runs.flatMap(({ group, pods }) => pods.map((pod) => chipText(group, pod)));
    return chips.reduce((sum, text) => sum + ROOM_PX.chip + text.length * ROOM_PX.letter, labelsPx) + besidePx <= linePx;
  }

  function watchView(element: HTMLElement): () => void {
    const options = { root: element.closest('.frame'), rootMargin: '200px' };
    const observer = new IntersectionObserver((entries) => (isNearView = entries.at(-1)!.isIntersecting), options);
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

{#snippet count(pods: readonly PodObject[])}
  {const ready = $derived(pods.filter(isPodReady).length)}
  {const label = $derived(machine ? texts.counted(ready, pods.length, machine) : clusterSceneTexts().headline.unscheduled(pods.length))}
  <button
    type="button"
    tabindex="-1"
    class="count fine-print"
    data-spot={spotsOf(pods).find(isLit)?.look}
    title={label}
    aria-label={label}
    onclick={() => live?.router.showKind('pods', '')}
  >
    {ready}/{pods.length}
  </button>
{/snippet}

<div class={['pods', { heard: drawing.cluster.pods.state === 'broken' }]} style:--lines={lines} {@attach watchView}>
  {#each joinLines(fitted.lines) as { runs, breaks }, at (at)}
    {const hasIcons = $derived(breaks.size === 0 && hasRoomForIcons(runs))}
    {const lastSpot = $derived(breaks.size === 0 ? spotsOf(runs.at(-1)?.pods ?? []).at(-1) : undefined)}
    {const serving = $derived(
      visits &&
        hasIcons &&
        hasRoomForIcons(runs, ROOM_PX.serving) &&
        servingOf(
          visits,
          runs.flatMap((run) => run.pods),
          !isStale,
        ),
    )}
    <div class={['line', { joined: breaks.size > 0 }]} style:grid-row="span {breaks.size + 1}">
      {#each runs as run (run.group.key)}
        {const { group, form } = $derived(run)}
        <div class="owner">
          {#if hasIcons}<KindIcon kind="pod" isQuiet={!spotsOf(run.pods).some(isLit)} />{/if}
          {#if run.hasLabel}
            <span class="name" title={group.name + versionText(group, true)}>
              <span class="truncated">{group.name}</span><i>{versionText(group, form === 'images')}</i>
            </span>
          {/if}
          {#each run.pods as pod (keyOf(pod))}{#if breaks.has(pod)}<br />{/if}<PodChip
              {pod}
              text={chipText(group, pod)}
              isSquare={!isNamed(run)}
              {isStale}
            />{/each}
          {#if form === 'count'}{@render count(group.pods)}{/if}
        </div>
      {/each}
      <SpotNote spot={lastSpot} />
      {#if serving}<span class={serving} aria-hidden="true">
          <Icon name={serving === 'serving' ? 'Check' : 'X'} />
          {visitorTexts().map[serving]}
        </span>{/if}
    </div>
  {/each}
  {#if fitted.omitted.length > 0}
    <div class="line"><i>{fitted.lines.length > 0 ? texts.others : texts.all}</i>{@render count(fitted.omitted)}</div>
  {/if}
</div>

<style>
  .pods {
    display: grid;
    grid-template: repeat(var(--lines), var(--pod-line)) / minmax(0, 1fr);
    gap: var(--pod-gap);
  }
  .line,
  .owner {
    display: flex;
    align-items: center;
    gap: 4px;
    min-width: 0;
    white-space: nowrap;
  }
  .line {
    --kind-icon: 16px;
    gap: 10px;
    /* The clipped area is a little larger than the line, to leave room for a spot's ring. */
    margin: -3px;
    padding: 3px;
    overflow: hidden;
  }
  /* Give each wrapped line the height of a grid row plus its gap, so that it lines up with the other lines. */
  .joined .owner {
    display: block;
    font-size: 0;
    line-height: calc(var(--pod-line) + var(--pod-gap));
  }
  .joined :global(.pod) {
    max-width: 100%;
    margin-right: 4px;
    vertical-align: middle;
  }
  .name {
    display: flex;
    min-width: 0;
  }
  i {
    color: var(--ink-soft);
    font-style: normal;
    white-space: pre;
  }
  .serving,
  .failing {
    margin-left: auto;
    color: var(--ok);
  }
  .failing {
    color: var(--bad);
  }
  .heard {
    opacity: 0.7;
  }
  .count {
    outline-offset: -2px;
    text-decoration-line: underline;
    text-decoration-style: dotted;
  }
</style>
