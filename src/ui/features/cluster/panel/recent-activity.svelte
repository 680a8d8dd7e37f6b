<!-- A component's recent activity, newest first. For etcd, it lists the writes from all API servers. -->
<script lang="ts">
  import { workTexts } from '#texts/en/work.ts';
  import { getViews } from '../../../state/context.ts';
  import { WRITES } from '../../../state/lab/latest-work.svelte.ts';
  import { clockText } from '../../../model/lab-clock.ts';
  import { describeSpan, writtenText } from '../../../model/activity.ts';
  import RuledList from './ruled-list.svelte';

  const SHOWN = 3;

  const { machine, name }: { machine: string; name: string } = $props();
  const { lab } = getViews();
  const spans = $derived((lab.work.spans.get(name === 'etcd' ? WRITES : `${machine}/${name}`) ?? []).slice(0, SHOWN));
  const title = $derived(workTexts().titles[name === 'etcd' ? 'writes' : name === 'kube-apiserver' ? 'requests' : 'rest']);
</script>

{#if spans.length > 0}
  <RuledList {title} isOrdered>
    {#each spans as span (`${span.machine}/${span.spanId}`)}
      {const news = $derived(name === 'etcd' ? { text: writtenText(span), who: '' } : describeSpan(span))}
      <li class="small-text">
        <time>{clockText(span.wallMs)}</time> <span class="what truncated" title={news.text}>{news.text}</span>
        {#if news.who}<span class="who truncated">{workTexts().asked(news.who)}</span>{/if}
      </li>
    {/each}
  </RuledList>
{/if}

<style>
  /* Keep each entry on one line, so that the buttons below don't move whenever an entry arrives. */
  li {
    align-items: baseline;
    gap: var(--s1h);
    white-space: nowrap;
  }
  time,
  .who {
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }
  .what {
    font-family: var(--mono);
  }
</style>
