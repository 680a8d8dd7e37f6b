<!-- Beside the map's headline during a failover: the ways to its election and to its story. It also speaks the story's latest step. -->
<script lang="ts">
  import { storyTexts } from '#texts/en/story.ts';
  import { announceChanges } from '../../../components/announce.ts';
  import Button from '../../../components/button.svelte';
  import { stepText, type FailoverStory } from '../../../model/failover-story.ts';
  import { getViews } from '../../../state/context.ts';
  import { showFailover } from './show-failover.ts';

  const { story }: { story: FailoverStory } = $props();
  const views = getViews();
  const { router, layout } = views;
  const isInPanel = $derived(router.panel === 'selected' && !router.selection);
  const hasElection = $derived(story.steps.some(({ messages }) => messages.some(([key]) => key === 'elected')));
</script>

{#if !isInPanel}
  {#if hasElection && !layout.isCompact}
    <Button data-does="replay-election" onclick={() => router.openReplay({ of: 'election-steps' })}>{storyTexts().replay}</Button>
  {/if}
  <Button data-does="failover" onclick={() => showFailover(views)}>{storyTexts().steps}</Button>
  {#if !router.replay}<p class="visually-hidden" {@attach announceChanges}>{stepText(story.steps.at(-1)!)}</p>{/if}
{/if}
