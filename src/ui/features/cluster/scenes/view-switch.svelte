<!-- Switches among the scenes and, with `hasViews`, among the lab's views. What isn't used often is under More. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { timeTexts } from '#texts/en/time.ts';
  import { getViews } from '../../../state/context.ts';
  import { mustHideFault } from '../../../state/neutral.ts';
  import { offeredViews } from '../../../state/offered-views.ts';
  import { SCENE_NAMES, type Scene } from '../../../state/router/route.ts';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import Menu from '../../../components/menu.svelte';
  import Popover from '../../../components/popover.svelte';
  import Lazy from '../../../components/lazy.svelte';

  const loadLegend = () => import('../map/legend-keys.svelte');

  const { hasViews = false }: { hasViews?: boolean } = $props();
  const views = getViews();
  const { router, layout, learning, spotlight, panels } = views;
  const texts = $derived(mapTexts().scenes);
  const offered = $derived(hasViews ? offeredViews(views) : (['map'] as const));
  const others = $derived(offered.filter((view) => view !== 'map'));
  const hasScenes = $derived(offered.includes('map') && !mustHideFault(learning));
  const scene = $derived(router.stage === 'map' ? router.scene.show : undefined);
  /** A compact page has no room for buttons here. Its views are in its tabs, and its panels under More. */
  const hasButtons = $derived(!hasViews || !layout.isCompact);
  const beside = $derived(others.filter((view) => hasButtons && (view === 'dashboard' || view === router.stage || !learning.lesson)));
  /** The last scene other than Cluster keeps a button, so that one click returns to it. */
  let recent = $state<Scene['show']>();
  let more = $state<HTMLElement>();
  let isLegendOpen = $state(false);
  const choose = (show: Scene['show']): void => router.showScene({ ...router.scene, show });
  const panelItems = $derived(
    panels
      .filter(({ name }) => !hasButtons && name !== 'cluster' && router.reaches(name))
      .map(({ name, title }) => ({ title: title(), onChoose: () => router.open(name) })),
  );
  const viewItems = $derived(
    others
      .filter((view) => !beside.includes(view) && view !== 'dashboard')
      .map((view) => ({ title: frameTexts().views[view], onChoose: () => router.go(view) })),
  );
  const sceneItems = $derived(
    SCENE_NAMES.filter((show) => hasScenes && (show !== 'cluster' || (!hasButtons && scene !== show))).map((show) => ({
      title: texts[show],
      description: hasButtons ? texts.about[show] : '',
      onChoose: () => choose(show),
    })),
  );
  const mapItems = $derived([
    { title: mapTexts().showAll, isChecked: spotlight.isAllShown, onChoose: () => (spotlight.isAllShown = !spotlight.isAllShown) },
    { title: timeTexts().legend, onChoose: () => (isLegendOpen = true) },
  ]);
  const items = $derived(
    [panelItems, viewItems, sceneItems, hasScenes && scene === 'cluster' ? mapItems : []].flatMap((group) =>
      group.map((item, at) => ({ ...item, startsGroup: at === 0 })),
    ),
  );

  $effect.pre(() => {
    if (scene && scene !== 'cluster') recent = scene;
  });
</script>

{#snippet link(name: string, title: string, isCurrent: boolean, onclick: () => void)}
  <Button variant={!isCurrent && 'quiet'} data-value={name} aria-current={isCurrent ? 'page' : undefined} {onclick}>{title}</Button>
{/snippet}

<nav class="switcher flex-row" aria-label={hasViews ? frameTexts().views.ofLab : texts.label}>
  {#if hasButtons && offered.includes('map') && (hasViews || hasScenes)}
    {@render link('cluster', hasViews ? frameTexts().views.map : texts.cluster, scene === 'cluster', () => choose('cluster'))}
    {#if recent && hasScenes}{@render link(recent, texts[recent], scene === recent, () => choose(recent!))}{/if}
  {/if}
  {#each beside as view (view)}{@render link(view, frameTexts().views[view], view === router.stage, () => router.go(view))}{/each}
  {#if items.length > 0}
    <Menu label={texts.more} {items}>
      {#snippet trigger(props)}<Button variant="quiet" data-does="more-scenes" bind:element={more} {...props}>
          {texts.more}
          <Icon name="ChevronDown" />
        </Button>{/snippet}
    </Menu>
  {/if}
  {#if isLegendOpen}
    <Popover label={timeTexts().legend} anchor={more} onClose={() => (isLegendOpen = false)}>
      <Lazy load={loadLegend} props={{ hasLog: true }} />
    </Popover>
  {/if}
</nav>

<style>
  nav {
    grid-area: switcher;
    z-index: 1;
    padding-inline: var(--s1) var(--s2);
  }
  nav > :global(.control) {
    padding: 0 var(--s2);
  }
  nav > :global([aria-current]) {
    background: var(--panel);
  }
  @container page (max-width: 599.98px) {
    nav {
      padding-inline: 0;
      font-size: var(--text-small);
    }
    nav > :global(.control) {
      padding-inline: var(--s1h);
    }
  }
</style>
