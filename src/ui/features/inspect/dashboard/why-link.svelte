<!--
  A link to the scene that shows a diagnosis, or else to its object in the dashboard. It's hidden if that scene or object is already on
  screen.
-->
<script lang="ts">
  import { failureTexts } from '#texts/en/failures.ts';
  import { mapTexts } from '#texts/en/map.ts';
  import { knownKind, pluralOf, type Diagnosis } from '#diagnoses';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';
  import { getViews } from '../../../state/context.ts';

  const { diagnosis }: { diagnosis: Diagnosis } = $props();
  const { router } = getViews();
  const { scene, subject } = $derived(diagnosis);
  const kind = $derived(knownKind(subject.kind));
  let element = $state<HTMLElement>();
  const isInScene = $derived(scene?.show === router.scene.show && element?.closest('.scene-stage'));
  const isOnPage = $derived(
    kind && router.stage === 'dashboard' && router.dashboard.plural === pluralOf(kind) && router.dashboard.name === subject.name,
  );

  /** The Node scene also shows what is wrong inside a pod. "Open Node" would then suggest that the node is at fault. */
  function sceneLabel(show: NonNullable<Diagnosis['scene']>['show']): string {
    const isInsidePod = show === 'node' && subject.kind === 'Pod';
    return isInsidePod ? failureTexts().showContainers : failureTexts().open(mapTexts().scenes[show]);
  }
</script>

{#snippet link(label: string, onclick: () => void)}
  <Button data-does="open-why" {onclick}>{label} <Icon name="ChevronRight" /></Button>
{/snippet}

<span class="why-link" bind:this={element}>
  {#if scene && router.reaches('map')}
    {#if !isInScene}{@render link(sceneLabel(scene.show), () => router.showScene(scene))}{/if}
  {:else if kind && !isOnPage && router.reaches('dashboard')}
    {@render link(failureTexts().open(kind), () => router.showObject(pluralOf(kind), subject.namespace ?? '', subject.name))}
  {/if}
</span>

<style>
  .why-link {
    flex: none;
    font-size: var(--text-compact);
    font-weight: 400;
  }
</style>
