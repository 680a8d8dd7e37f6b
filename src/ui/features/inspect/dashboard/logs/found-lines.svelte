<!-- Lists stored log lines, newest last. Each line's pod is linked, or marked as deleted. -->
<script lang="ts">
  import { logTexts } from '#texts/en/logs.ts';
  import { getViews } from '../../../../state/context.ts';
  import { followEnd } from '../../../../components/follow-end.svelte.ts';
  import { getDashboard } from '../context.ts';
  import ObjectLink from '../object-link.svelte';
  import { messageOf, piecesOf } from './line-text.ts';
  import type { LogSearchResult, Source } from './stored-search.svelte.ts';

  const { lines, query }: { lines: LogSearchResult['lines']; query: string } = $props();
  const { router } = getViews();
  const { api, pods } = getDashboard();

  function isDeleted({ namespace, pod, uid }: Source): boolean {
    const isVisible = api.user === '' || ['', namespace].includes(router.dashboard.namespace);
    if (!isVisible || pods().state === 'waiting') return false;
    const metadata = pods().items.get(`${namespace}/${pod}`)?.metadata;
    // For a static pod, compare the UID in the mirror annotation, because the log has the UID from the node and not the mirror pod's.
    return (metadata?.annotations?.['kubernetes.io/config.mirror'] ?? metadata?.uid) !== uid;
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls is reached by keyboard) -->
<div class="found" role="log" aria-label={logTexts().stored} aria-live="off" tabindex="0" {@attach followEnd(() => lines)}>
  {#each lines as { id, timeMs, level, text, source }, at (id)}
    {const message = $derived(messageOf(text, query))}
    <div class="entry breakable">
      <span class="soft">{new Date(timeMs).toISOString().slice(11, 23)}</span>
      <span title="{source.namespace}/{source.pod} · {source.container} · {source.node}">
        {#if isDeleted(source)}{source.pod} <span class="gone">{logTexts().deleted}</span>
        {:else if lines[at - 1]?.source.uid === source.uid}<span class="soft">{source.pod}</span>
        {:else}<ObjectLink plural="pods" namespace={source.namespace} name={source.pod} />{/if}
      </span>
      <span class="message" data-level={level}>
        {#if level !== 'info' && !message.toLowerCase().startsWith(level.slice(0, 4))}<b>
            {level}
          </b>{/if}{#each piecesOf(message, query) as piece, nth (nth)}{#if nth % 2}<mark>{piece}</mark>{:else}{piece}{/if}{/each}
      </span>
    </div>
  {:else}<p class="soft">{logTexts().none}</p>{/each}
</div>

<style>
  .found {
    max-height: var(--log-height, 260px);
    overflow: auto;
    border-block: 1px solid var(--line-soft);
  }
  p {
    padding: var(--s3) 0;
  }
  .entry {
    display: grid;
    grid-template-columns: 12ch min(40ch, 30%) minmax(0, 1fr);
    align-items: start;
    gap: 0 var(--s3h);
    padding: 3px 0;
    font: var(--text-small) / 1.5 var(--mono);
  }
  .entry + .entry {
    border-top: 1px solid var(--line-soft);
  }
  .entry > .soft {
    white-space: nowrap;
  }
  .message {
    white-space: pre-wrap;
  }
  [data-level='warning'] {
    color: var(--warn);
  }
  [data-level='error'] {
    color: var(--bad);
  }
  b {
    margin-right: 1ch;
  }
  mark {
    background: var(--warn-soft);
    color: var(--ink);
    font-weight: 600;
  }
  .gone {
    padding: 0 var(--s1h);
    border: 1px dashed var(--line-control);
    border-radius: var(--radius-small);
    font-family: var(--sans);
    white-space: nowrap;
  }
  @container page (max-width: 639.98px) {
    .entry {
      grid-template-columns: 12ch minmax(0, 1fr);
    }
    .message {
      grid-column: 1 / -1;
    }
  }
</style>
