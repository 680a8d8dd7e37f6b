<!-- Shows what a check has found, above what it expects. If the two are nearly alike, their difference is marked. -->
<script lang="ts">
  import type { Explanation } from '#lessons';
  import { learnTexts } from '#texts/en/learn.ts';

  const { found, expected, where, isInterim }: Explanation = $props();
  const texts = $derived(learnTexts().step.checks);
  /** The lengths of the common prefix and suffix of the two values. */
  const same = $derived.by(() => {
    const shorter = Math.min(found.length, expected.length);
    let [start, end] = [0, 0];
    while (start < shorter && found[start] === expected[start]) start++;
    while (start + end < shorter && found.at(-1 - end) === expected.at(-1 - end)) end++;
    // Don't split a number: highlight all its digits as different.
    while (start > 0 && /\d/.test(found[start - 1]!)) start--;
    while (end > 0 && /\d/.test(found.at(-end)!)) end--;
    return start + end > Math.max(found.length, expected.length) / 2 ? { start, end } : undefined;
  });
</script>

{#snippet value(text: string)}
  {#if same}{text.slice(0, same.start)}<b>{text.slice(same.start, text.length - same.end)}</b>{text.slice(
      text.length - same.end,
    )}{:else}{text}{/if}
{/snippet}

<div class={['explanation breakable', { interim: isInterim }]} data-explanation>
  <dl>
    <dt class="soft">{isInterim ? texts.soFar : texts.found}</dt>
    <dd data-found>{@render value(found)}</dd>
    <dt class="soft">{texts.expected}</dt>
    <dd data-expected>{@render value(expected)}</dd>
  </dl>
  {#if where}<p class="fine-print">
      {#each where.split(/(?<=[./])/) as part, index (index)}{part}<wbr />{/each}
    </p>{/if}
</div>

<style>
  .explanation {
    margin: var(--s1) 0;
    padding: var(--s1h) var(--s2h);
    border-left: 3px solid var(--warn);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  .interim {
    border-color: var(--line);
    background: none;
  }
  .interim b {
    border-color: var(--ink-soft);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    gap: var(--s0h) var(--s3);
    margin: 0;
    font-size: var(--text-compact);
  }
  dd {
    margin: 0;
    font-family: var(--mono);
  }
  b {
    border-bottom: 2px solid var(--warn);
  }
  p {
    margin: var(--s0h) 0 0;
  }
</style>
