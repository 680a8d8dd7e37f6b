<!-- The step's scene inside the lesson's column, when there's no room beside it. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { learnTexts } from '../../../i18n/en/learn.ts';
  import SceneStage from '../../cluster/scenes/scene-stage.svelte';
  import ThenOrNow from '../../cluster/time/then-or-now.svelte';
  import { reveal } from '../steps/step-focus.ts';
  import Button from '../../../components/button.svelte';
  import { getLesson } from '../steps/lesson-view.svelte.ts';

  const { router, layout, parameters } = getViews();
  const texts = $derived(learnTexts().lesson);
  const { mayRun } = getLesson();
  const isDrawn = $derived(router.stage === 'map' && parameters.panels.includes('map') && layout.isLessonShown);
  const view = $derived(router.stage === 'dashboard' || router.stage === 'etcd' ? router.stage : isDrawn ? 'map' : undefined);
  let scene = $state<HTMLElement>();

  function open(stage: NonNullable<typeof view>): void {
    if (router.scene.show === 'output') router.adjust({ scene: { show: 'cluster' } });
    router.go(stage);
  }

  // The panel takes room from the column, and what it explains should stay in view.
  $effect(() => {
    if (router.selection && router.panel) reveal(scene);
  });
</script>

<!-- The output is in the column already. -->
{#if isDrawn && !(mayRun && router.scene.show === 'output')}<div class="scene" bind:this={scene}>
    <ThenOrNow><SceneStage isSmall /></ThenOrNow>
  </div>{/if}
{#if view}<p class="action small-text">
    <Button variant="link" data-does="view" onclick={() => open(view)}>{texts.open[view]}</Button>
  </p>{/if}

<style>
  .scene {
    display: flex;
    min-height: 120px;
    margin-top: var(--s2h);
  }
  .action {
    margin-bottom: -6px;
    line-height: 28px;
    text-align: right;
  }
</style>
