<!-- What to do after a failover: power on the lost members, restore cut links, or replay the election. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { getViews } from '../../../state/context.ts';
  import { storyTexts } from '../../../i18n/en/story.ts';
  import type { FailoverStory } from '../../../model/failover-story.ts';
  import Button from '../../../components/button.svelte';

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

<div>
  {#each withoutPower as { name } (name)}
    <Button variant="primary" disabled={isBusy} onclick={() => act(storyTexts().switchOn(name), () => lab.lab?.machines.powerOn(name))}
      >{storyTexts().switchOn(name)}</Button
    >
  {/each}
  {#if isCut}
    <Button variant="primary" disabled={isBusy} onclick={() => act(storyTexts().heal, () => lab.lab?.network.heal())}
      >{storyTexts().heal}</Button
    >
  {/if}
  {#if story.phase === 'led' && !router.replay && router.reaches('map')}
    <Button onclick={() => router.openReplay({ of: 'election' })}>{storyTexts().replay}</Button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1h);
  }
</style>
