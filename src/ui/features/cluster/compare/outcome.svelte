<!-- Shows one cluster's availability, whether kubectl works and why, and kubectl's actual output. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { compareTexts } from '#texts/en/compare.ts';
  import type { Side, Verdict } from './side.svelte.ts';
  import AvailabilityStrip from '../../visitors/availability-strip.svelte';
  import Icon from '../../../components/icon.svelte';
  import Notice from '../../../components/notice.svelte';

  const { side, name, line, onverdict }: { side: Side; name: string; line: string; onverdict: (verdict: Verdict) => void } = $props();
  const MARKS = { starts: 'CircleDashed', works: 'Check', noLeader: 'Hand', noQuorum: 'X', noServer: 'X' } as const;
  const texts = $derived(compareTexts());
  const { verdict, reach, answer, view } = $derived(side);

  $effect(() => {
    if (verdict !== 'starts') untrack(() => onverdict(verdict));
  });
</script>

<AvailabilityStrip {view} {name} />
<p class="verdict" role="status">
  <span class={verdict} aria-hidden="true"><Icon name={MARKS[verdict]} /></span>
  <b>{texts.verdicts[verdict]}</b>
  {texts.because[verdict](reach.together, reach.members, side.servers)}
  {#if verdict === 'works' && side.hasUnnoticedFailure}{texts.unnoticed}{/if}
</p>
<div class="asked breakable" role="status">
  <p><span class="prompt">$</span> {line}</p>
  {#if typeof answer === 'string'}
    <p class="none">{answer === 'waits' && view.clock.status.rate === 0 ? texts.answer.paused : texts.answer[answer]}</p>
  {:else}
    <p class={{ refused: answer.exitCode !== 0 }} lang="en">{answer.stdout}{answer.stderr}</p>
    {#if answer.exitCode !== 0 && verdict === 'works'}<p class="none">{texts.answer.again}</p>{/if}
  {/if}
</div>
{#each view.notices.all.filter(({ tone }) => tone === 'bad') as { id, text } (id)}<Notice tone="error">{text}</Notice>{/each}

<style>
  .verdict {
    margin: var(--s0h) 0 5px;
    font-size: var(--text-read);
  }
  .works {
    color: var(--ok);
  }
  .noQuorum,
  .noServer {
    color: var(--bad);
  }
  .asked {
    padding: var(--s1h) var(--s3);
    border-radius: var(--radius-small);
    background: var(--term);
    color: var(--term-ink);
    font: var(--text-small) / 1.45 var(--mono);
  }
  .prompt {
    color: var(--term-user);
  }
  .none {
    color: var(--term-soft);
  }
  .refused {
    color: var(--term-bad);
  }
</style>
