<!-- The offline copy's progress in the header. After a failure, it's a button that retries. Help has the details. -->
<script lang="ts">
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import { componentTexts } from '../../i18n/en/components.ts';
  import { offlineTexts } from '../../i18n/en/offline.ts';
  import { getViews } from '../../state/context.ts';

  const ICONS = { saving: 'CloudDownload', saved: 'CloudCheck', failed: 'CloudAlert', denied: 'CloudOff' } as const;

  const { storage } = getViews();
  const copy = $derived(storage.offlineCopy);
</script>

{#if copy?.phase === 'failed'}
  {@const label = `${offlineTexts().labels.failed} · ${componentTexts().retry}`}
  <Button variant="quiet" data-offline="failed" aria-label={label} title={offlineTexts().failed} onclick={() => copy.retry()}>
    <span class="offline failed"><Icon name={ICONS.failed} /><span class="label">{label}</span></span>
  </Button>
{:else if copy}
  {@const detail = copy.phase === 'saving' ? offlineTexts().percent(copy.percent) : ''}
  {@const label = offlineTexts().labels[copy.phase]}
  <span class="offline" role="img" data-offline={copy.phase} aria-label="{label} {detail}" title={offlineTexts()[copy.phase]}>
    <Icon name={ICONS[copy.phase]} />
    {#if copy.phase !== 'denied'}<span class="label">{label}</span>{/if}
    {detail}
  </span>
{/if}

<style>
  .offline {
    display: flex;
    align-items: center;
    gap: var(--s1);
    padding-inline: var(--s1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }
  .offline :global(svg) {
    font-size: var(--text-field);
  }
  .failed {
    color: var(--bad);
  }
  @container page (max-width: 1399.98px) {
    .label {
      display: none;
    }
  }
</style>
