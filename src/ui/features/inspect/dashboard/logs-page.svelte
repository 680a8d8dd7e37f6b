<!-- The merged pod logs for one or all namespaces. They come from the logging add-on's store, or else from the nodes. -->
<script lang="ts">
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { logTexts } from '#texts/en/logs.ts';
  import { getViews } from '../../../state/context.ts';
  import { Addon } from './addons/addon.svelte.ts';
  import NeedsAddon from './addons/needs-addon.svelte';
  import Logs from './details/logs.svelte';
  import StoredLines from './logs/stored-lines.svelte';
  import NamespaceChoice from './namespace-choice.svelte';
  import { resourceOf } from './resources.ts';

  const { router } = getViews();
  const name = $derived(router.dashboard.namespace);
  const addon = new Addon('logging');
  let wantsStore = $state(true);
  const isStored = $derived(wantsStore && addon.phase === 'ready');
</script>

<article class={{ stored: isStored }}>
  <header class="wrapping-row">
    <h2>{dashboardTexts().nav.logs}</h2>
    <NamespaceChoice />
    {#if addon.phase === 'ready'}
      <select class="control" aria-label={logTexts().source} bind:value={wantsStore}>
        <option value={true}>{logTexts().fromStore}</option>
        <option value={false}>{logTexts().fromNodes}</option>
      </select>
    {/if}
  </header>
  {#if !isStored && (addon.phase !== 'unknown' || addon.list.problem)}
    {#key name}<Logs shown={{ resource: resourceOf('namespaces')!, namespace: '', name, object: { metadata: { name } } }} />{/key}
  {/if}
  <NeedsAddon name="logging">
    {#if wantsStore}{#key name}<StoredLines namespace={name} />{/key}{/if}
  </NeedsAddon>
</article>

<style>
  article {
    --log-height: 40vh;
    overflow: auto;
    padding: var(--s2) var(--s4);
  }
  header {
    gap: var(--s3);
    margin-bottom: 26px;
  }
  .stored {
    --log-height: 50vh;
  }
  .stored header {
    margin-bottom: var(--s2);
  }
</style>
