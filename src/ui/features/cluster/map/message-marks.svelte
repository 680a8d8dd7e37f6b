<!--
  Animates traffic along the links: a dot for a message and a ring for a reply, sized by the number of network frames. The keyframes are
  transforms, which the browser can play off the main thread.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { getViews } from '../../../state/context.ts';
  import { SLOW_STOPS, TRAVEL_MS, type Mark } from '../../../state/lab/messages.svelte.ts';
  import type { LinkPath } from './link-paths.ts';
  import { pointsAlong } from './path-points.ts';

  const { paths }: { paths: readonly LinkPath[] } = $props();
  const { lab, messages } = getViews();
  /** A mark that is under way disappears when a failover takes its link out of use. */
  const isInUse = ({ use, isDead }: LinkPath): boolean => use === 'plain' || (use === 'active' && !isDead);
  const linkOf = $derived(new Map(paths.filter(isInUse).map((link) => [link.key, link])));
  /** The number of keyframes per animation, which is enough to follow a path's bends. */
  const STEPS = 14;
  /** The number of frames in a mark's animation. It's low because the browser composites the whole map for each frame. */
  const ANIMATION_FRAMES = 8;
  const isPaused = $derived(lab.clock.status.rate === 0);
  /** Returns a mark's size in pixels. It grows logarithmically with the number of network frames, up to a limit. */
  const size = (frames: number): number => Math.round(6 + Math.min(8, Math.log2(frames + 1)));
  /** With reduced motion, a mark stays at this keyframe. It's off center, so that a message and its reply don't overlap. */
  const STILL_STEP = 5;
  const reducedMotion = new MediaQuery('(prefers-reduced-motion: reduce)');

  /** Whether the link is cut in the message's direction, so that the message never arrives. */
  function isLost({ a, b }: LinkPath, isBack: boolean): boolean {
    const [from, to] = isBack ? [b, a] : [a, b];
    return lab.faults.some((each) => each.kind === 'link' && each.from === from && each.to === to && each.fault.down);
  }

  function placesOf(path: string, { link: key, isBack }: Mark): { transform: string }[] {
    const link = linkOf.get(key);
    const along = pointsAlong(path, STEPS).map(({ x, y }) => ({ transform: `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)` }));
    const places = isBack ? along.toReversed() : along;
    if (reducedMotion.current) return [places[STILL_STEP]!, places[STILL_STEP]!];
    if (!link || !isLost(link, isBack)) return places;
    return places.slice(0, STEPS / 2).map((place, at, { length }) => (at === length - 1 ? { ...place, opacity: 0 } : place));
  }

  /**
   * Returns the keyframe index for a mark in `slowMarks`, which jumps between a few positions instead of being animated. The positions are
   * shifted by half a step, so that a message and its reply never overlap.
   */
  const stopIn = ({ length }: readonly unknown[]): number => Math.round(((messages.stop + 0.5) / SLOW_STOPS) * (length - 1));

  function travel(path: string, mark: Mark) {
    return (element: HTMLElement) => {
      const easing = `steps(${ANIMATION_FRAMES})`;
      const places = untrack(() => placesOf(path, mark));
      const motion = element.animate(places, { duration: TRAVEL_MS, easing, fill: 'both' });
      $effect(() => {
        if (isPaused) motion.pause();
        else motion.play();
      });
      return () => motion.cancel();
    };
  }

  /** Reports whether the map is visible. It may be behind another view or the terminal, scrolled out of view, or in a hidden tab. */
  function whileSeen(element: HTMLElement): () => void {
    let isInView = false;
    const reportVisibility = (): void => messages.setSeen(isInView && !document.hidden);
    const observer = new IntersectionObserver((entries) => {
      isInView = entries.at(-1)!.isIntersecting;
      reportVisibility();
    });
    observer.observe(element);
    document.addEventListener('visibilitychange', reportVisibility);
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', reportVisibility);
      untrack(() => messages.setSeen(false));
    };
  }
</script>

<div class="marks map-layer" aria-hidden="true" {@attach whileSeen}>
  {#each messages.marks as mark (mark.id)}
    {const link = $derived(linkOf.get(mark.link))}
    {const path = $derived(link?.path)}
    {#if path}<i
        class={{ reply: mark.isBack === (link?.sender === link?.a) }}
        style:--size="{size(mark.frames)}px"
        {@attach travel(path, mark)}
      ></i>{/if}
  {/each}
  {#each messages.slowMarks as mark, place (place)}
    {const link = $derived(linkOf.get(mark.link))}
    {#if link?.path}
      {const places = $derived(placesOf(link.path, mark))}
      <i
        class={['slow', { reply: mark.isBack === (link.sender === link.a) }]}
        style:--size="{size(mark.frames)}px"
        style:transform={places[stopIn(places)]!.transform}
      ></i>
    {/if}
  {/each}
</div>

<style>
  .marks {
    z-index: 1;
    contain: strict;
  }
  i {
    position: absolute;
    left: calc(var(--size) / -2);
    top: calc(var(--size) / -2);
    width: var(--size);
    height: var(--size);
    border: 1.5px solid var(--accent);
    border-radius: 50%;
    background: var(--accent);
    will-change: transform;
  }
  .slow {
    will-change: auto;
  }
  .reply {
    background: var(--bg);
  }
  /* A phone's map has no room for message marks. */
  @container page (max-width: 599.98px) {
    .marks {
      display: none;
    }
  }
</style>
