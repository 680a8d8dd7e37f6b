<!-- What followed from a loss of the leader, sentence by sentence, each with its lab seconds since. -->
<script lang="ts">
  import { storyTexts } from '../../../i18n/en/story.ts';
  import type { FailoverStory } from '../../../model/failover-story.ts';
  import { stepText } from './step-text.ts';

  const { story }: { story: FailoverStory } = $props();
</script>

<div role="log" aria-label={storyTexts().steps} aria-live="polite">
  <ol>
    {#each story.steps as step (step.key)}
      <li class:now={step === story.steps.at(-1)}><span>{storyTexts().seconds(step.afterMs)}</span> {stepText(step)}</li>
    {/each}
  </ol>
</div>

<style>
  ol {
    list-style: none;
    margin: 0 0 var(--s2h);
    padding: 0;
    font-size: var(--text-compact);
  }
  li {
    padding: var(--s1) 0 var(--s1) 52px;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
  span {
    float: left;
    margin-left: -52px;
    width: 46px;
    text-align: right;
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
    font-size: var(--text-small);
  }
  .now {
    color: var(--ink);
  }
</style>
