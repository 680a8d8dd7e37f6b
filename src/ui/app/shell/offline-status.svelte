<!-- The offline copy's progress in the header. After a failure, the button retries. Otherwise it opens Help, which has the details. -->
<script lang="ts">
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import { componentTexts } from '../../i18n/en/components.ts';
  import { offlineTexts } from '../../i18n/en/offline.ts';
  import { getViews } from '../../state/context.ts';

  const ICONS = { saving: 'CloudDownload', saved: 'CloudCheck', failed: 'CloudAlert', denied: 'CloudOff' } as const;

  const { router, storage } = getViews();
  const copy = $derived(storage.offlineCopy);
</script>

{#if copy}
  {@const detail = copy.phase === 'saving' ? offlineTexts().percent(copy.percent) : ''}
  {@const label = offlineTexts().labels[copy.phase] + (copy.phase === 'failed' ? ` · ${componentTexts().retry}` : '')}
  <Button
    variant="quiet"
    data-offline={copy.phase}
    aria-label="{label} {detail}"
    title={offlineTexts()[copy.phase]}
    onclick={() => (copy.phase === 'failed' ? copy.retry() : router.go('help'))}
  >
    <span class="status" class:failed={copy.phase === 'failed'}>
      <Icon name={ICONS[copy.phase]} />
      {#if copy.phase !== 'denied'}<span class="label">{label}</span>{/if}
      {detail}
    </span>
  </Button>
{/if}

<style>
  .status {
    display: flex;
    align-items: center;
    gap: var(--s1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }
  .status :global(svg) {
    font-size: var(--text-field);
  }
  .failed {
    color: var(--bad);
  }
  @container page (max-width: 1199.98px) {
    .label {
      display: none;
    }
  }
</style>
