<!-- Messages on their way along the hairlines: a dot for a message, a ring for its reply, larger for more frames. Their way is a list of transforms, which the browser plays without the page. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { getViews } from '../../../state/context.ts';
  import { SLOW_STOPS, TRAVEL_MS, type Mark } from '../../../state/lab/messages.svelte.ts';
  import type { LinkPath } from './link-paths.ts';
  import { pointsAlong } from './path-points.ts';

  const { paths }: { paths: readonly LinkPath[] } = $props();
  const { lab, messages } = getViews();
  const linkOf = $derived(new Map(paths.map((link) => [link.key, link])));
  /** Enough that a bend looks like one. */
  const STEPS = 14;
  /** Of a mark on its way. For each the browser composes the whole map anew. */
  const PICTURES = 8;
  const isPaused = $derived(lab.clock.status.rate === 0);
  /** So that one frame is a dot and a hundred are a larger one, and a thousand no ball. */
  const size = (frames: number): number => Math.round(6 + Math.min(8, Math.log2(frames + 1)));
  /** For who wants no motion a message stands here, short of the middle, and its reply across from it. */
  const STILL_STEP = 5;
  const stillness = new MediaQuery('(prefers-reduced-motion: reduce)');

  /** What is sent over a cut link leaves, and does not arrive. */
  function isLost({ a, b }: LinkPath, isBack: boolean): boolean {
    const [from, to] = isBack ? [b, a] : [a, b];
    return lab.faults.some((each) => each.kind === 'link' && each.from === from && each.to === to && each.fault.down);
  }

  function placesOf(path: string, { link: key, isBack }: Mark): { transform: string }[] {
    const link = linkOf.get(key);
    const along = pointsAlong(path, STEPS).map(({ x, y }) => ({ transform: `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)` }));
    const places = isBack ? along.toReversed() : along;
    if (stillness.current) return [places[STILL_STEP]!, places[STILL_STEP]!];
    if (!link || !isLost(link, isBack)) return places;
    return places.slice(0, STEPS / 2).map((place, at, { length }) => (at === length - 1 ? { ...place, opacity: 0 } : place));
  }

  /** The middle of the current part of the way, so that a message and its reply never stop at the same place. */
  const stopIn = ({ length }: readonly unknown[]): number => Math.round(((messages.stop + 0.5) / SLOW_STOPS) * (length - 1));

  function travel(path: string, mark: Mark) {
    return (element: HTMLElement) => {
      const easing = `steps(${PICTURES})`;
      const places = untrack(() => placesOf(path, mark));
      const motion = element.animate(places, { duration: TRAVEL_MS, easing, fill: 'both' });
      $effect(() => {
        if (isPaused) motion.pause();
        else motion.play();
      });
      return () => motion.cancel();
    };
  }

  /** Not in another view, behind the terminal, scrolled out of a course page or in a hidden tab. */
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
    {@const link = linkOf.get(mark.link)}
    {@const path = link?.path}
    {#if path}<i class:reply={mark.isBack === (link?.sender === link?.a)} style:--size="{size(mark.frames)}px" {@attach travel(path, mark)}
      ></i>{/if}
  {/each}
  {#each messages.slowMarks as mark, place (place)}
    {@const link = linkOf.get(mark.link)}
    {#if link?.path}
      {@const places = placesOf(link.path, mark)}
      <i
        class="slow"
        class:reply={mark.isBack === (link.sender === link.a)}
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
  /* A phone's map has no room for them. */
  @container page (max-width: 599.98px) {
    .marks {
      display: none;
    }
  }
</style>
