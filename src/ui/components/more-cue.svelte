<!--
  Shows a label at the edge where scrolling cuts off its parent, so that a list or a command doesn't look complete. A click scrolls to the
  rest. The parent needs `position: relative`, and a scrolling ancestor with padding sets `--scroller-padding`.
-->
<script lang="ts">
  import { componentTexts } from '#texts/en/components.ts';
  import Icon from './icon.svelte';
  import { zoomOf } from './styles/zoom-of.ts';

  const EDGES = ['top', 'bottom'] as const;
  type Edge = (typeof EDGES)[number];
  const MARGIN_PX = 12;

  const { of }: { of: 'choices' | 'lines' } = $props();
  const isCut = $state({ top: false, bottom: false });

  function observe(end: Element, edge: Edge): () => void {
    const observer = new IntersectionObserver((entries) => (isCut[edge] = !entries.at(-1)!.isIntersecting), { root: document });
    observer.observe(end);
    return () => observer.disconnect();
  }

  /** It avoids scrollIntoView, which would also scroll a page that embeds the lab. */
  function showRest(cue: Element, edge: Edge): void {
    const hiddenPx = Math.abs(cue.parentElement!.getBoundingClientRect()[edge] - cue.getBoundingClientRect()[edge]) / zoomOf(cue);
    for (let scroller = cue.parentElement; scroller; scroller = scroller.parentElement) {
      if (getComputedStyle(scroller).overflowY !== 'auto' || scroller.scrollHeight <= scroller.clientHeight) continue;
      const px = Math.min(hiddenPx + MARGIN_PX, scroller.clientHeight * 0.75);
      return scroller.scrollBy({ top: edge === 'top' ? -px : px });
    }
  }
</script>

<!-- Screen readers get the whole text anyway, and the keyboard's focus scrolls by itself. -->
<span class="cues" aria-hidden="true">
  {#each EDGES as edge (edge)}
    <span class="end {edge}" {@attach (end) => observe(end, edge)}></span>{#if isCut[edge]}<span
        class="cue {edge}"
        role="presentation"
        data-more={edge}
        data-label={componentTexts().more[of]}
        onclick={({ currentTarget }) => showRest(currentTarget, edge)}
      >
        <Icon name={edge === 'top' ? 'ChevronUp' : 'ChevronDown'} />
      </span>{/if}
  {/each}
</span>

<style>
  .cues {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    pointer-events: none;
    user-select: none;
  }
  .end {
    position: absolute;
    width: 100%;
  }
  .end.top {
    top: 3px;
  }
  .end.bottom {
    bottom: 3px;
  }
  .cue {
    position: sticky;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s1);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    color: var(--accent);
    font: 600 var(--text-small) / 22px var(--sans);
    cursor: pointer;
    pointer-events: auto;
  }
  /* As generated content, the label is never copied with a command. */
  .cue::after {
    content: attr(data-label);
  }
  .cue.top {
    top: calc(-1 * var(--scroller-padding, 0px));
  }
  .cue.bottom {
    bottom: calc(-1 * var(--scroller-padding, 0px));
    margin-top: auto;
  }
  @media print {
    .cues {
      display: none;
    }
  }
</style>
