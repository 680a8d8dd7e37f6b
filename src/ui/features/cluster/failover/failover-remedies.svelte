<!-- What to do after a failover: power on the lost members, restore cut links, or replay the election. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { getViews } from '../../../state/context.ts';
  import { storyTexts } from '../../../i18n/en/story.ts';
  import type { FailoverStory } from '../../../model/failover-story.ts';

  interface Props {
    story: FailoverStory;
    withoutPower: readonly MachineInfo[];
    act: (what: string, action: () => Promise<void> | undefined) => Promise<void>;
    isBusy: boolean;
  }
  const { story, withoutPower, act, isBusy }: Props = $props();
  const { lab, router } = getViews();
  const isCut = $derived(story.loss === 'links' && lab.faults.some(({ kind }) => kind === 'link'));
</script>

{#each withoutPower as { name } (name)}
  <button
    type="button"
    class="verb main"
    disabled={isBusy}
    onclick={() => act(storyTexts().switchOn(name), () => lab.lab?.machines.powerOn(name))}>{storyTexts().switchOn(name)}</button
  >
{/each}
{#if isCut}
  <button type="button" class="verb main" disabled={isBusy} onclick={() => act(storyTexts().heal, () => lab.lab?.network.heal())}
    >{storyTexts().heal}</button
  >
{/if}
{#if story.phase === 'led' && !router.replay && router.reaches('map')}
  <button type="button" class="verb" onclick={() => router.openReplay({ of: 'election' })}>{storyTexts().replay}</button>
{/if}

<style>
  button {
    margin: 0 6px 6px 0;
  }
</style>
