<!-- The full page's Map view. A new user sees a welcome in place of the headline. Once it's dismissed, only its Start button remains. -->
<script lang="ts">
  import { frameTexts } from '#texts/en/frame.ts';
  import PowerOffLeader from '../../features/cluster/failover/power-off-leader.svelte';
  import { tellsFailover } from '../../features/cluster/failover/show-failover.ts';
  import NotLoaded from '../../features/cluster/map/not-loaded.svelte';
  import Lazy from '../../components/lazy.svelte';
  import SceneStage from '../../features/cluster/scenes/scene-stage.svelte';
  import { FIRST_LESSON } from '../../model/lessons-about.ts';
  import { getViews } from '../../state/context.ts';
  import { openLesson } from '../../state/course/open-lesson.ts';
  import { isWelcoming, offersFirstLesson } from '../../state/welcome.ts';
  import Button from '../../components/button.svelte';

  /** How long a failover is offered after it has ended, in lab time. */
  const ENDING_SHOWN_MS = 20_000;
  const loadFailover = () => import('../../features/cluster/failover/failover-buttons.svelte');
  const views = getViews();
  const { lab } = views;
  const texts = $derived(frameTexts().lessons);
  const story = $derived(tellsFailover(views) ? lab.failover.story : undefined);
  const hasFailover = $derived(
    story !== undefined && (story.phase !== 'over' || lab.nowMs < story.lostAtMs + story.steps.at(-1)!.afterMs + ENDING_SHOWN_MS),
  );
  const hasWelcome = $derived(isWelcoming(views) && !hasFailover);
</script>

{#snippet start()}
  <!-- A screen has one primary button. Start isn't primary while Resume is shown, or after a failover. -->
  {const isNext = $derived(lab.clock.status.rate > 0 && !lab.failover.story)}
  <Button variant={isNext && 'primary'} disabled={!lab.lab} data-next onclick={() => openLesson(views, FIRST_LESSON)}>{texts.start}</Button>
{/snippet}

{#if hasWelcome}
  <div class="welcome wrapping-row" data-pane>
    <div class="text">
      <h2>{texts.invitation}</h2>
      <a class="link small-text" href="#learn/basics">{texts.basics}</a>
    </div>
    {@render start()}
    <PowerOffLeader />
  </div>
{:else if story && hasFailover}
  <div class="action flex-row"><Lazy load={loadFailover} props={{ story }} Failure={NotLoaded} /></div>
{:else if offersFirstLesson(views) && !views.router.guide && lab.spec?.controlPlanes !== 0}
  <div class="action">{@render start()}</div>
{/if}
<SceneStage />

<style>
  .welcome {
    gap: var(--s1) var(--s2);
    padding: var(--s0h) var(--s4) var(--s0h) 18px;
  }
  .action {
    gap: var(--s2);
  }
  .text {
    flex: 1 1 300px;
  }
  h2 {
    font-size: var(--text-read);
    line-height: 1.27;
  }
  a {
    color: var(--ink-soft);
    line-height: 24px;
  }
  .welcome > :global(.control) {
    min-height: 34px;
  }
  /* If the page is too short, the welcome scrolls with the scene. */
  :global(.tabbed .stage:has(> .welcome)) {
    --scene-min: 230px;
    overflow: hidden auto;
  }
  @container page (max-width: 599.98px) {
    .welcome {
      padding: var(--s0h) 0 var(--s0h) var(--s2);
    }
    .welcome > :global(.control) {
      flex: 1 1 120px;
      white-space: normal;
      padding-inline: var(--s1);
      line-height: 1.2;
    }
    .action > :global(.control) {
      max-width: 76px;
      padding-inline: var(--s1);
      font-size: var(--text-small);
      line-height: 1.2;
      white-space: normal;
    }
  }
</style>
