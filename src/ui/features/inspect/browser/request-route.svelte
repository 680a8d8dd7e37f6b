<!--
  Explains a request's route, with its curl command and a link to its trace. It collects curl's spans even while it shows nothing, because
  a span can arrive before the response.
-->
<script lang="ts">
  import { browserTexts } from '#texts/en/browser.ts';
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { getViews } from '../../../state/context.ts';
  import CopyField from '../../../components/copy-field.svelte';
  import TypeLine from '../../workbench/terminal/type-line.svelte';
  import type { Span } from '../../../model/trace/followed-request.ts';
  import { text } from '../../../model/trace/span-fields.ts';
  import { curlLine, targetOf } from './exchange.ts';
  import type { PageLoad } from './tab.svelte.ts';
  import { urlOf } from '../../../model/browsable-addresses.ts';
  import Button from '../../../components/button.svelte';

  const SPANS_KEPT = 20;
  const { visited }: { visited: PageLoad | undefined } = $props();
  const { lab, router, trace } = getViews();
  let spans = $state.raw<readonly Span[]>([]);
  const target = $derived(visited && urlOf(targetOf(visited.request.url, visited.way))?.href);
  const own = $derived(spans.find((span) => text(span, 'url.full') === target));

  $effect(() =>
    lab.lab?.on('span', (span) => {
      if (span.name === 'curl' && span.machine === 'workstation') spans = [span, ...spans].slice(0, SPANS_KEPT);
    }),
  );

  function showTrace(): void {
    trace.open(own?.traceId);
    router.open('requests');
  }
</script>

{#if visited}
  {const line = $derived(curlLine(visited.request, visited.way))}
  <p class="soft">{browserTexts().ways[visited.way.by](visited.way.at)}</p>
  <code>{line}</code>
  <div class="flex-wrap">
    <CopyField text={line} />
    <TypeLine {line} text={dashboardTexts().same.type} />
    {#if own && router.reaches('requests')}<Button variant="link" onclick={showTrace}>{browserTexts().trace}</Button>{/if}
  </div>
{/if}

<style>
  code {
    font: var(--text-small) var(--mono);
  }
  div {
    gap: var(--s2) var(--s3);
  }
</style>
