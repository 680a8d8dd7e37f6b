<!-- The same with kubectl: to copy, or to be typed into the terminal; and the request that was made. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { dashboardTexts } from '../../../i18n/en/dashboard.ts';
  import { getDashboard } from './context.ts';
  import CopyField from '../../../components/copy-field.svelte';

  const REQUESTS_SHOWN = 4;

  const { line, requests = [] }: { line: string; requests?: readonly string[] } = $props();
  const { parameters } = getViews();
  const { api, type } = getDashboard();
  const whole = $derived(api.asUser(line));
</script>

<p class="same" role="status">
  <span class="soft">{dashboardTexts().same.label}</span>
  <code>{whole}</code>
  <CopyField text={whole} />
  {#if parameters.panels.includes('terminal')}
    <button type="button" class="link" onclick={() => type(line)}>{dashboardTexts().same.type}</button>
  {/if}
  {#each requests.slice(0, REQUESTS_SHOWN) as request, at (at)}<code class="soft request">{request}</code>{/each}
  {#if requests.length > REQUESTS_SHOWN}<span class="soft">{dashboardTexts().same.more(requests.length - REQUESTS_SHOWN)}</span>{/if}
</p>

<style>
  .same {
    flex: 1 1 100%;
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px 12px;
    padding: 8px 12px;
    border-radius: var(--radius-small);
    background: var(--sunk);
    font-size: 13px;
  }
  code {
    margin-right: auto;
    font: 12.5px var(--mono);
    overflow-wrap: anywhere;
  }
  .request {
    flex-basis: 100%;
  }
  .same :global(.link:not(:hover)) {
    color: var(--ink-soft);
    text-decoration: none;
  }
</style>
