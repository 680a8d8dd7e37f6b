<!-- The actions offered after a failover: power on the lost members, restore cut links, or replay the election. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { storyTexts } from '#texts/en/story.ts';
  import { getViews } from '../../../state/context.ts';
  import { awaitsPrediction } from '../../../state/neutral.ts';
  import { runRepair } from '../../../state/lab/run-repair.ts';
  import type { FailoverStory } from '../../../model/failover-story.ts';
  import Button from '../../../components/button.svelte';

  const { story, withoutPower }: { story: FailoverStory; withoutPower: readonly MachineInfo[] } = $props();
  const { lab, router, learning } = getViews();
  const isCut = $derived(story.loss === 'links' && lab.faults.some(({ kind }) => kind === 'link'));
  let isBusy = $state(false);

  async function act(what: string, action: () => Promise<void> | undefined): Promise<void> {
    isBusy = true;
    await runRepair(lab, what, action);
    isBusy = false;
  }
</script>

<div class="remedies flex-wrap">
  {#each withoutPower as { name } (name)}
    <Button variant="primary" disabled={isBusy} onclick={() => act(storyTexts().switchOn(name), () => lab.lab?.machines.powerOn(name))}>
      {storyTexts().switchOn(name)}
    </Button>
  {/each}
  {#if isCut}
    <Button variant="primary" disabled={isBusy} onclick={() => act(storyTexts().heal, () => lab.lab?.network.heal())}>
      {storyTexts().heal}
    </Button>
  {/if}
  {#if story.phase === 'led' && !router.replay && router.reaches('map') && !awaitsPrediction(learning)}
    <Button onclick={() => router.openReplay({ of: 'election-steps' })}>{storyTexts().replay}</Button>
  {/if}
</div>

<style>
  div {
    gap: var(--s1h);
  }
</style>
