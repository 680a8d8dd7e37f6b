<!-- The endpoints in the Service's EndpointSlices. An endpoint is marked as new if kube-proxy has no rule for it on the node yet. -->
<script lang="ts">
  import { serviceSceneTexts } from '#texts/en/service-scene.ts';
  import { nameOf } from '../../../../model/traffic/directory.ts';
  import { mostRelevant, type Endpoint, type ServiceFacts, type ServicePaths } from './service-paths.ts';

  const { facts, found, max }: { facts: ServiceFacts; found: ServicePaths; max: number } = $props();
  const texts = $derived(serviceSceneTexts());
  const isNew = ({ address, rule }: Endpoint): boolean =>
    rule === 'wanted' && facts.rules !== undefined && !found.paths.some((path) => path.rule && path.address === address);
  const room = $derived(found.endpoints.length > max ? max - 1 : max);
  const shown = $derived(mostRelevant(found.endpoints, room, (endpoint) => endpoint.isReady && !isNew(endpoint)));
</script>

<div class={['box slice', { absent: !facts.service }]} role="group" aria-label={texts.slice}>
  <p class="line"><b>{texts.slice}</b> <span class="soft truncated">{texts.sliceFor(nameOf(facts.key))}</span></p>
  {#each shown as endpoint (endpoint.address)}
    <p class="line">
      <code>{endpoint.address}{endpoint.port ? `:${endpoint.port}` : ''}</code>
      {#if !endpoint.isReady}<b class="warning">{texts.notReady}</b>{:else if isNew(endpoint)}<b class="good">{texts.new}</b>{/if}
    </p>
  {:else}
    <p class="soft">{facts.service ? texts.noEndpoints : texts.noSlice}</p>
  {/each}
  {#if shown.length < found.endpoints.length}<p class="soft">{texts.more(found.endpoints.length - shown.length)}</p>{/if}
</div>
