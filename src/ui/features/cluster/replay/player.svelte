<!-- The player: a sequence diagram, a small map and a caption that all show the same message. The cluster is paused while it's open. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { replayTexts } from '#texts/en/replay.ts';
  import { getViews } from '../../../state/context.ts';
  import { pauseCluster } from './pause.ts';
  import { Playback } from './playback.svelte.ts';
  import PlayerControls from './player-controls.svelte';
  import PlayerHead from './player-head.svelte';
  import type { Recording } from './recording.ts';
  import SequenceDiagram from './sequence-diagram.svelte';
  import SmallMap from './small-map.svelte';
  import StepCaption from './step-caption.svelte';

  const { recording }: { recording: Recording } = $props();
  const views = getViews();
  const { lab, router } = views;
  const playback = new Playback(untrack(() => recording.steps.length));
  untrack(() => playback.go(router.replay?.isUnasked ? (recording.outcome ?? 0) : 0));

  onMount(() => lab.lab && pauseCluster(lab.lab, views));
  $effect(() => playback.schedule());

  function onKey(event: KeyboardEvent): void {
    const target = event.target as Element;
    if (event.ctrlKey || event.altKey || event.metaKey || event.defaultPrevented || target.closest('select')) return;
    if (event.key === 'Escape') return router.closeReplay();
    // Space toggles playback only on the player, its footer or the diagram. Elsewhere it activates the focused control.
    if (event.key === ' ' && !target.closest('footer') && !target.closest('.diagram') && target !== event.currentTarget) return;
    if (playback.press(event.key)) event.preventDefault();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from the controls inside) -->
<section class="replay fill" aria-label={replayTexts().player.label} tabindex="-1" data-pane onkeydown={onKey}>
  <PlayerHead {recording} />
  <div class="body">
    <SequenceDiagram {recording} {playback} />
    <div class="aside">
      <div class="where surface"><SmallMap {recording} index={playback.index} /></div>
      <StepCaption {recording} index={playback.index} />
      <p class="help fine-print">{replayTexts().player.help}</p>
    </div>
  </div>
  <PlayerControls {recording} {playback} />
</section>

<style>
  .replay {
    min-width: 0;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    container: replay / size;
    background: var(--bg);
    outline: none;
  }
  /* The player takes the place of the scene, and of everything that needs a running cluster. */
  .replay ~ :global(.scene-stage),
  :global(#page .page:has(.replay) :is(main > .time, main > .terminal, main > aside, .invitation.brief)),
  :global(#page .embedded:has(.replay) .embedded-work > aside) {
    display: none !important;
  }
  :global(#page .page:has(.replay)) {
    --dock: 0px !important;
    --side: 0px !important;
  }
  /*
   * The lesson stays visible, and so does an embedded lab's timeline, to keep its height. Tone down their primary buttons, so that only the
   * player's stands out.
   */
  :global(#page:has(.replay .control.primary) .lesson-column .control.primary),
  :global(#page .embedded:has(.replay) .time .control.primary) {
    border-color: var(--line-control);
    background: none;
    color: inherit;
  }
  .body {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .aside {
    display: flex;
    flex-direction: row-reverse;
    gap: var(--s3);
    /* A fixed height keeps the diagram still from one caption to the next. */
    height: clamp(120px, 34cqh, 226px);
    padding: var(--s2) var(--s3);
  }
  .where {
    flex: none;
    width: 384px;
    overflow: hidden auto;
    background: var(--bg);
  }
  .help {
    display: none;
  }
  @container replay (min-width: 1080px) {
    .body {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) auto;
    }
    .aside {
      flex-direction: column;
      width: 400px;
      height: auto;
      min-height: 0;
      padding: var(--s3) var(--s4) var(--s2) 0;
    }
    .help {
      display: block;
    }
  }
  @container replay (max-width: 1079.98px) and ((max-width: 699.98px) or (max-height: 599.98px)) {
    .aside {
      max-height: 190px;
    }
    .where {
      display: none;
    }
  }
  @container page (max-width: 1099.98px) {
    .where {
      display: none;
    }
  }
</style>
