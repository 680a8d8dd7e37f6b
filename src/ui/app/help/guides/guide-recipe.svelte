<!-- Says which cluster an example starts from, and offers to create it in place of the current one. -->
<script lang="ts">
  import { completeSpec, pageSpec } from '#spec';
  import { activeLanguage } from '#texts/active-language.svelte.ts';
  import { helpTexts } from '#texts/en/help.ts';
  import { panelTexts } from '#texts/en/panel.ts';
  import Button from '../../../components/button.svelte';
  import Confirm from '../../../components/confirm.svelte';
  import { shapeOf } from '../../../features/cluster/new-cluster/presets.ts';
  import { replaceCluster } from '../../../features/cluster/new-cluster/replace-cluster.ts';
  import type { GuideRecipe } from '../../../model/guides/guide.ts';
  import { getViews } from '../../../state/context.ts';
  import { readParameters } from '../../../state/parameters.ts';
  import { mayChangeCluster } from './guide-runs.svelte.ts';

  const { recipe }: { recipe: GuideRecipe } = $props();
  const views = getViews();
  const { lab, learning } = views;
  const texts = $derived(helpTexts().guides.recipe);
  const parameters = $derived(readParameters(recipe.query));
  const wanted = $derived(completeSpec(pageSpec(parameters)));
  const shape = $derived(shapeOf(wanted));
  let wasCreatedHere = $state(false);
  /** A fault is part of the starting point, so the right machines aren't enough for an example that has one. */
  const isMatching = $derived(
    lab.spec !== undefined &&
      (!recipe.fault || wasCreatedHere) &&
      JSON.stringify({ ...shapeOf(lab.spec), seed: null }) === JSON.stringify({ ...shape, seed: null }) &&
      (parameters.spec.addons ?? []).every((addon) => lab.spec?.addons.includes(addon)),
  );
  const mayCreate = $derived(mayChangeCluster(views) && !learning.session && !views.parameters.embed);
  let isConfirming = $state(false);

  function answer(isConfirmed: boolean): void {
    isConfirming = false;
    if (!isConfirmed) return;
    wasCreatedHere = true;
    const { fault } = recipe;
    const { addons } = parameters.spec;
    void replaceCluster(views, { shape, addons, fault, needsTaintRemoved: parameters.untainted });
  }
</script>

<div class="recipe compact-text" lang={activeLanguage()} data-recipe>
  <p>
    {wanted.controlPlanes === 0 ? texts.hosts(shape.hosts.join(', ')) : texts.cluster(wanted.controlPlanes, wanted.workers)}
    {#if wanted.cloudProvider === 'lab'}{texts.cloud}{/if}
    {#if learning.session}{texts.inLesson}{:else if isMatching}{texts.matches}{:else if recipe.fault}{texts.fault}{/if}
    {#if mayCreate && !isMatching && recipe.query !== '?'}{texts.insteadOfUrl}{/if}
  </p>
  {#if mayCreate}
    <Button variant={!isMatching && !isConfirming && 'primary'} disabled={!lab.lab} onclick={() => (isConfirming = true)}>
      {isMatching ? texts.again : texts.create}
    </Button>
    {#if isConfirming}<Confirm question={texts.deletes} action={panelTexts().newCluster.confirm} onAnswer={answer} />{/if}
  {/if}
</div>

<style>
  .recipe {
    margin: var(--s3) 0;
    padding: var(--s2) var(--s3);
    border-radius: var(--radius-small);
    background: var(--accent-soft);
  }
  .recipe > p {
    margin: 0 0 var(--s1h);
  }
</style>
