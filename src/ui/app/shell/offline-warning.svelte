<!-- The header's warning that the offline copy is incomplete. A click retries. Settings has the details. -->
<script lang="ts">
  import { componentTexts } from '#texts/en/components.ts';
  import { offlineTexts } from '#texts/en/offline.ts';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import { getViews } from '../../state/context.ts';

  const { storage } = getViews();
  const copy = $derived(storage.offlineCopy);
</script>

{#if copy?.phase === 'failed'}
  {const label = $derived(`${offlineTexts().labels.failed} · ${componentTexts().retry}`)}
  <Button variant="quiet" data-offline="failed" aria-label={label} title={label} onclick={() => copy.retry()}>
    <span><Icon name="CloudAlert" /></span>
  </Button>
{/if}

<style>
  span {
    color: var(--bad);
    font-size: var(--text-field);
  }
</style>
