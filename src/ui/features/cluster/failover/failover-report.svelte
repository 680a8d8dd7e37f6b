<!-- Reports the events since etcd lost its leader, and offers what to do next. -->
<script lang="ts">
  import { storyTexts } from '#texts/en/story.ts';
  import { memberMachines } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import FailoverRemedies from './failover-remedies.svelte';
  import FailoverSteps from './failover-steps.svelte';
  import type { FailoverStory } from '../../../model/failover-story.ts';
  import Icon from '../../../components/icon.svelte';

  const { story }: { story: FailoverStory } = $props();
  const { lab } = getViews();
  const texts = $derived(storyTexts());
  const isOver = $derived(story.phase === 'over');
  const withoutPower = $derived(memberMachines(lab.machines).filter(({ state: lifecycle }) => lifecycle === 'off' || lifecycle === 'down'));
</script>

<div class="top wrapping-row">
  <p class="head flex-wrap" aria-hidden="true">
    {#if isOver}<b><Icon name="Check" /> {texts.heads.over}</b>{:else}
      <b>{texts.heads[story.hasQuorum ? story.phase : 'noQuorum']}</b>
      <span class="clock fine-print">{texts.sinceLoss(lab.nowMs - story.lostAtMs)}</span>
    {/if}
  </p>
  {#if !isOver}<FailoverRemedies {story} {withoutPower} />{/if}
</div>
<FailoverSteps {story} />

<style>
  .top {
    justify-content: space-between;
    gap: var(--s1) var(--s4);
  }
  .head {
    align-items: baseline;
    gap: 0 var(--s2h);
  }
  .clock {
    font-variant-numeric: tabular-nums;
  }
</style>
