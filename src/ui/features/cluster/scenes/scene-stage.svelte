<!--
  Shows the current scene, a live diagram of one aspect of the cluster, with its headline or a replay's sentence above it.
  lazy-scenes.ts lists each scene's main file. The Cluster scene is ../map/map.svelte.
-->
<script lang="ts">
  import { mapTexts } from '#texts/en/map.ts';
  import { missingPart } from '#diagnoses';
  import ErrorBoundary from '../../../components/error-boundary.svelte';
  import { getViews } from '../../../state/context.ts';
  import Lazy from '../../../components/lazy.svelte';
  import Map from '../map/map.svelte';
  import { LAZY_SCENES } from './lazy-scenes.ts';
  import { mustHideFault } from '../../../state/neutral.ts';
  import { playsOnMap } from '../../../state/router/route.ts';
  import ViewSwitch from './view-switch.svelte';

  const { lab, router, learning, parameters } = getViews();
  const loadReplay = () => import('../replay/replay.svelte');
  const loadBeats = () => import('../replay/beats/beat-player.svelte');
  const loadElection = () => import('../replay/election-player.svelte');
  const loadNoCluster = () => import('./no-cluster-scene.svelte');
  const election = $derived(router.replay?.of === 'election-steps' ? router.replay : undefined);
  const shown = $derived(router.scene.show);
  const load = $derived(LAZY_SCENES[router.scene.show]);
</script>

{#if router.replay && !playsOnMap(router.replay) && !lab.isPast}<Lazy load={loadReplay} />{/if}
<div class="scene-stage fill">
  {#if router.replay?.of === 'beats' && !lab.isPast}<Lazy load={loadBeats} />{/if}
  {#if election && !lab.isPast}{#key election}<Lazy load={loadElection} props={{ choice: election }} />{/key}{/if}
  <!-- The full page has the switch above all of the lab's views. -->
  {#if parameters.embed}<ViewSwitch />{/if}
  {#if mustHideFault(learning)}<p class="soft">{mapTexts().hidden}</p>
  {:else if load && shown !== 'node' && shown !== 'load' && lab.phase === 'ready' && missingPart(lab.machines.values())}<Lazy
      load={loadNoCluster}
    />
  {:else if load}<Lazy {load} />{:else}<ErrorBoundary><Map /></ErrorBoundary>{/if}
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
</style>
