<!-- The text equivalent of the arrows: a list of calls with their latest responses. -->
<script lang="ts">
  import { trafficTexts } from '#texts/en/traffic.ts';
  import { keyOf } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import { onePerEdge } from '../../../../state/lab/call-tracker.ts';
  import type { Call } from '../../../../model/traffic/call.ts';
  import { nameOf, type End } from '../../../../model/traffic/directory.ts';
  import PolicyLink from './policy-link.svelte';
  import Button from '../../../../components/button.svelte';
  import Icon from '../../../../components/icon.svelte';

  const SHOWN = 24;
  /** `named` selects which end of a call to show. By default, both are shown. */
  const { title, calls, named }: { title: string; calls: readonly Call[]; named?: 'from' | 'to' } = $props();
  const { lab, router } = getViews();
  const texts = $derived(trafficTexts());
  const rows = $derived(onePerEdge(calls).sort((a, b) => Number(b.isFailed) - Number(a.isFailed)));
</script>

{#snippet end({ part, pod }: End)}
  {const found = $derived(lab.pods.items.get(pod ?? '') ?? lab.traffic?.directory.podsOf(part)[0])}
  {#if found}<Button variant="link" onclick={() => router.select({ kind: 'pod', key: keyOf(found) })}>{nameOf(part)}</Button>
  {:else}{nameOf(part)}{part.includes('/') ? ` (${texts.pods(0, 0)})` : ''}{/if}
{/snippet}

{#if rows.length > 0}
  <h3>{title}</h3>
  <ul class="plain-list compact-text" aria-label={title}>
    {#each rows.slice(0, SHOWN) as call (`${call.from.part} ${call.to.part}`)}
      <li class="breakable">
        {#if named}{@render end(call[named])}{:else}{@render end(call.from)} → {@render end(call.to)}{/if}
        <span class="soft">{call.address}</span>
        <div class={{ soft: !call.isFailed }}>
          {#if call.isFailed}<b><Icon name="X" /> {texts.failed}:</b>{/if}
          {call.answer || texts.noAnswer}
        </div>
        {#if call.policies.length > 0}
          <div>
            <b aria-hidden="true"><Icon name="Ban" /></b>
            {texts.refusedBy}
            {#each call.policies as policy (policy)}<PolicyLink {policy} />{/each}
          </div>
        {/if}
      </li>
    {/each}
    {#if rows.length > SHOWN}<li class="soft breakable">{texts.more(rows.length - SHOWN)}</li>{/if}
  </ul>
{/if}

<style>
  ul {
    margin: 4px 0 14px;
  }
  li {
    padding: 1px 0 4px;
    border-top: 1px solid var(--line-soft);
  }
  b {
    color: var(--bad);
    font-weight: 600;
  }
  li :global(.link) {
    min-height: 24px;
  }
</style>
