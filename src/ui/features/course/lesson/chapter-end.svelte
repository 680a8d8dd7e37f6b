<!-- What the last lesson of the first chapter offers besides the next track: the Lab, and its test. -->
<script lang="ts">
  import { learnTexts } from '#texts/en/learn.ts';
  import Button from '../../../components/button.svelte';
  import { getViews } from '../../../state/context.ts';
  import { leaveLesson } from '../../../state/course/leave-task.ts';
  import { offersDrill } from '../../../state/places.ts';

  const views = getViews();
  const texts = $derived(learnTexts().end.chapter);

  async function openTest(): Promise<void> {
    if (await leaveLesson(views)) views.router.go('drill');
  }
</script>

<div class="wrapping-row">
  {#if offersDrill(views)}<Button data-does="own-test" onclick={openTest}>{texts.test}</Button>{/if}
  <Button data-does="open-lab" onclick={() => leaveLesson(views)}>{texts.lab}</Button>
</div>

<style>
  div {
    gap: var(--s2);
  }
</style>
