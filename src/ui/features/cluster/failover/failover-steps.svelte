<!-- Lists the steps of a failover, each with the lab time since the leader was lost. -->
<script lang="ts">
  import { storyTexts } from '#texts/en/story.ts';
  import { stepText, type FailoverStory } from '../../../model/failover-story.ts';

  const { story }: { story: FailoverStory } = $props();
</script>

<div role="log" aria-label={storyTexts().steps} aria-live="polite">
  <ol class="plain-list compact-text">
    {#each story.steps as step (step.key)}
      <li class={['breakable', { now: step === story.steps.at(-1) }]}>
        <span class="fine-print">{storyTexts().seconds(step.afterMs)}</span>
        {stepText(step)}
      </li>
    {/each}
  </ol>
</div>

<style>
  ol {
    padding-block: var(--s1);
  }
  li {
    padding-left: 52px;
    color: var(--ink-soft);
  }
  span {
    float: left;
    margin-left: -52px;
    width: 46px;
    text-align: right;
    font-variant-numeric: tabular-nums;
  }
  .now {
    color: var(--ink);
  }
</style>
