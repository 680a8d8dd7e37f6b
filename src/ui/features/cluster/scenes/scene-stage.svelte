<!-- The current scene, below its headline and the switcher. With `isSmall`, it's only the drawing, for the phone's lesson column. -->
<script lang="ts">
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { mapTexts } from '../../../i18n/en/map.ts';
  import Map from '../map/map.svelte';
  import type { Scene } from '../../../state/router/route.ts';
  import { LAZY_SCENES } from './lazy-scenes.ts';
  import { mustHideFault } from '../../../state/neutral.ts';

  const { isSmall = false }: { isSmall?: boolean } = $props();
  const { lab, router, learning } = getViews();
  const loadReplay = () => import('../replay/replay.svelte');
  const names = [...Object.keys(LAZY_SCENES), 'cluster'] as Scene['show'][];
  const load = $derived(LAZY_SCENES[router.scene.show]);
  const isHidden = $derived(mustHideFault(learning));
</script>

{#if router.replay && !isSmall && !lab.isPast}<Lazy load={loadReplay} />{/if}
<div class="scene-stage" class:small={isSmall}>
  {#if !isSmall && !isHidden}
    <div class="switcher" role="group" aria-label={mapTexts().scenes.label}>
      {#each names as show (show)}
        <button type="button" aria-pressed={router.scene.show === show} onclick={() => router.showScene({ ...router.scene, show })}
          >{mapTexts().scenes[show]}</button
        >
      {/each}
    </div>
  {/if}
  {#if isHidden}<p class="soft">{mapTexts().hidden}</p>{:else if load}<Lazy {load} props={{ isSmall }} />{:else}<ErrorBoundary
      ><Map {isSmall} /></ErrorBoundary
    >{/if}
</div>

<style>
  .scene-stage {
    flex: 1;
    min-width: 0;
    min-height: 0;
    display: grid;
    grid-template: 'headline switcher' auto 'scene scene' minmax(0, 1fr) / minmax(0, 1fr) auto;
    background: var(--bg);
  }
  .scene-stage > :global(:is(section, p)) {
    grid-area: scene;
  }
  p {
    margin: auto;
  }
  .small {
    border-radius: var(--radius-small);
  }
  .switcher {
    grid-area: switcher;
    align-self: start;
    display: flex;
    margin: 6px 12px 0 0;
    border-radius: var(--radius-small);
    box-shadow: 0 0 0 1px var(--line);
    background: var(--sunk);
  }
  button {
    height: 26px;
    padding: 0 9px;
    border: 1px solid transparent;
    border-radius: inherit;
    background: none;
    color: var(--ink-soft);
  }
  [aria-pressed='true'] {
    border-color: var(--line-control);
    background: var(--panel);
    color: var(--ink);
    font-weight: 600;
  }
  @container page (max-width: 599.98px) {
    .switcher {
      margin-right: 6px;
      font-size: var(--text-small);
    }
    button {
      padding: 0 5px;
    }
  }
</style>
