<!-- The Practice view's card for "Find the fault", a lesson with a different fault in each attempt. -->
<script lang="ts">
  import { FIND_THE_FAULT, latestOf } from '#lessons';
  import { getViews } from '../../../state/context.ts';
  import { homeTexts } from '../../../i18n/en/home.ts';
  import { openLesson } from '../../../state/course/open-lesson.ts';
  import type { PathView } from '../../../state/course/path-view.svelte.ts';
  import { solvedFaultsText } from '../../../state/course/solved-faults.ts';
  import Button from '../../../components/button.svelte';
  import { mayReplace } from '../../../state/course/leave-task.ts';

  /** The ID of the check in the lesson's last step that shows that the fault was repaired. */
  const REPAIRED = 'serves';

  const { path }: { path: PathView } = $props();
  const views = getViews();
  const { learning } = views;
  const texts = $derived(homeTexts().extras.fault);
  const progress = $derived(path.progressOf(FIND_THE_FAULT));
  const isUnderWay = $derived(progress !== undefined && !latestOf(progress).passed.some(({ checks }) => checks.includes(REPAIRED)));

  /** Starts a new attempt with another fault, by opening the lesson at step 1. */
  async function drawFault(): Promise<void> {
    if (!isUnderWay || (await mayReplace(views, 'lesson', FIND_THE_FAULT))) await openLesson(views, FIND_THE_FAULT, 1);
  }
</script>

<div class="home-card" data-card="fault">
  <h3>{texts.title}</h3>
  <p class="soft lead">{texts.lead}</p>
  <p><b>{solvedFaultsText(learning)}</b></p>
  <div>
    {#if isUnderWay}<Button onclick={() => openLesson(views, FIND_THE_FAULT)}>{texts.resume}</Button>{/if}
    <Button onclick={drawFault}>{progress ? texts.again : texts.start}</Button>
  </div>
</div>

<style>
  div > :global(button) {
    min-height: 36px;
    margin: var(--s1) var(--s1) 0 0;
    padding: 0 var(--s3);
  }
</style>
