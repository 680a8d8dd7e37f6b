<!-- The lesson menu, shown below the step: resetting it, starting over, leaving, handing in results, and the teacher's tools. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { FIND_THE_FAULT } from '#lessons';
  import { homeTexts } from '#texts/en/home.ts';
  import { learnTexts } from '#texts/en/learn.ts';
  import { getViews } from '../../../state/context.ts';
  import { mayCutOff } from '../../../state/unfinished/changing-commands.ts';
  import TeachLinks from '../teach/teach-links.svelte';
  import { getLesson } from '../steps/lesson-view.svelte.ts';
  import Button from '../../../components/button.svelte';
  import RecoveredButton from '../../workbench/files/recovered-button.svelte';

  const { close }: { close: () => void } = $props();
  const { router, learning, parameters, recovered, terminals } = getViews();
  const view = getLesson();
  const texts = $derived(learnTexts().lesson);

  function resetStep(): void {
    if (!view.isPrepared) return;
    close();
    void view.resetStep();
  }

  async function leave(): Promise<void> {
    router.go('learn');
    // Let an open Compare view unmount first, so that it restores the speed of the cluster that it paused.
    await tick();
    if (!(await mayCutOff({ terminals }))) return;
    await learning.course?.close();
  }
</script>

<div class="menu" role="group" aria-label={texts.menu} data-menu>
  {#if view.step && !parameters.readonly && !view.hasSummary}
    <Button data-does="reset" aria-disabled={!view.isPrepared} onclick={resetStep}>{learnTexts().foot.reset}</Button>
  {/if}
  {#if !parameters.readonly}<Button onclick={() => view.restart()}>
      {view.lesson.id === FIND_THE_FAULT ? homeTexts().extras.fault.again : texts.reset}
    </Button>{/if}
  {#if (learning.hidesTimeline || view.isTimelineWanted) && !parameters.isConfined}<Button
      data-does="timeline"
      aria-pressed={view.isTimelineWanted}
      onclick={() => (view.isTimelineWanted = !view.isTimelineWanted)}
    >
      {texts.timeBar}
    </Button>{/if}
  {#if !parameters.readonly && recovered.listed.length > 0}<RecoveredButton />{/if}
  {#if !parameters.embed}
    <Button onclick={leave}>{texts.leave}</Button>
    <p class="soft">{texts.own}</p>
  {/if}
  <TeachLinks isInLesson />
</div>

<style>
  .menu {
    margin-top: var(--s4);
    padding: var(--s3) var(--s3) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-small);
  }
  .menu > :global(button) {
    margin: 0 var(--s0h) var(--s1) 0;
  }
</style>
