<!-- The current scene, below its headline and the switcher. With `isSmall`, it's only the drawing, for the phone's lesson column. -->
<script lang="ts">
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';
  import { mapTexts } from '../../../i18n/en/map.ts';
  import Map from '../map/map.svelte';
  import { SCENE_NAMES, type Scene } from '../../../state/router/route.ts';
  import { LAZY_SCENES } from './lazy-scenes.ts';
  import { mustHideFault } from '../../../state/neutral.ts';
  import { untrack, type Snippet } from 'svelte';
  import ToggleGroup from '../../../components/toggle-group.svelte';
  import Menu from '../../../components/menu.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  const { isSmall = false, hasHead = !isSmall, action }: { isSmall?: boolean; hasHead?: boolean; action?: Snippet | undefined } = $props();
  const { lab, router, learning } = getViews();
  const loadReplay = () => import('../replay/replay.svelte');
  const exists = (show: Scene['show']): boolean => show !== 'output' || learning.output !== undefined;
  const shown = $derived(exists(router.scene.show) ? router.scene.show : 'cluster');
  $effect(() => {
    if (shown !== router.scene.show) untrack(() => router.adjust({ scene: { show: shown } }));
  });
  /** The last scene stays in the switch, so that one click returns to it from the cluster. */
  let recent = $state.raw<Scene['show'][]>([]);
  $effect.pre(() => {
    if (shown !== 'cluster') recent = [shown];
  });
  const choose = (show: Scene['show']): void => router.showScene({ ...router.scene, show });
  const items = $derived(
    SCENE_NAMES.slice(1)
      .filter(exists)
      .map((show) => ({ title: mapTexts().scenes[show], onChoose: () => choose(show) })),
  );
  const load = $derived(LAZY_SCENES[router.scene.show]);
  const isHidden = $derived(mustHideFault(learning));
</script>

{#if router.replay && !isSmall && !lab.isPast}<Lazy load={loadReplay} />{/if}
<div class="scene-stage fill" class:small={isSmall} class:headless={!hasHead} class:has-action={action}>
  {#if hasHead && !isHidden}
    <div class="switcher flex-row">
      {@render action?.()}
      <div class="flex-row">
        <ToggleGroup
          label={mapTexts().scenes.label}
          items={[...recent.filter(exists), 'cluster' as const]}
          labelOf={(show) => mapTexts().scenes[show]}
          chosen={shown}
          onChoose={choose}
        />
        <Menu label={mapTexts().scenes.label} {items}>
          {#snippet trigger(props)}<Button variant="quiet" data-does="more-scenes" {...props}
              >{mapTexts().scenes.more} <Icon name="ChevronDown" /></Button
            >{/snippet}
        </Menu>
      </div>
    </div>
  {/if}
  {#if shown === 'output'}{@render learning.output?.()}{:else if isHidden}<p class="soft">{mapTexts().hidden}</p>{:else if load}<Lazy
      {load}
      props={{ isSmall }}
    />{:else}<ErrorBoundary><Map {isSmall} /></ErrorBoundary>{/if}
</div>

<style>
  .scene-stage {
    min-width: 0;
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
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--s1) var(--s3);
    margin: var(--s1) var(--s3) 0 0;
    min-height: 28px;
  }
  .switcher > div {
    gap: var(--s0h);
  }
  .switcher > div > :global(.control) {
    min-height: 28px;
    padding: 0 var(--s1);
  }
  @container page (max-width: 599.98px) {
    .has-action {
      grid-template: 'switcher' auto 'headline' auto 'scene' minmax(0, 1fr) / minmax(0, 1fr);
    }
    .switcher {
      --tab-padding: 5px;
      margin-inline: var(--s1h);
      font-size: var(--text-small);
    }
  }
</style>
