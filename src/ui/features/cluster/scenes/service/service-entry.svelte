<!-- The client, and the Service's address that it connects to. -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { serviceSceneTexts } from '#texts/en/service-scene.ts';
  import { getViews } from '../../../../state/context.ts';
  import { nameOf } from '../../../../model/traffic/directory.ts';
  import type { ServiceFacts, ServicePaths } from './service-paths.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import { podItem } from '../../../../model/spots.ts';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';

  const { facts, found, machine, isWide }: { facts: ServiceFacts; found: ServicePaths; machine: MachineInfo; isWide: boolean } = $props();
  const { router, spotlight } = getViews();
  const texts = $derived(serviceSceneTexts());
  const { service, entry } = $derived(facts);
  const kind = $derived(entry?.kind ?? (!service ? 'missing' : service.spec?.externalName ? 'ExternalName' : 'headless'));
  const isFromOutside = $derived(entry !== undefined && entry.kind !== 'ClusterIP');
  /** Any pod on the node could be the client. The scene shows one only if the lesson names it, or if its name starts with "client". */
  const client = $derived.by(() => {
    const candidates = facts.pods.filter((pod) => pod.spec.nodeName === machine.name && !found.paths.some((path) => path.pod === pod));
    return isFromOutside ? undefined : candidates.find(({ metadata }) => metadata.name.startsWith(router.scene.pod ?? 'client'));
  });
  const item = $derived(client && podItem(client));
  const address = $derived(
    entry ? `${entry.kind === 'NodePort' ? machine.address : entry.address}:${entry.port}` : service?.spec?.externalName,
  );
  const isPending = $derived(service?.spec?.type === 'LoadBalancer' && !service.status?.loadBalancer?.ingress?.length);
  const isServed = $derived(found.rule !== undefined && found.rule.address === entry?.address);
</script>

<div class="entry">
  <div class="column client">
    <p class="over soft">
      {#if isFromOutside}{texts.client.outside}{:else}<KindIcon kind="pod" isQuiet /> {texts.client.pod}{/if}
    </p>
    <div class={['box', { ready: client }]} data-spot={sceneLook(spotlight, item)}>
      <b class="truncated">{client?.metadata.name ?? texts.client.any}</b>
      {#if client && isWide}<code class="soft">{client.status?.podIP}</code>{/if}
    </div>
    {#if isWide}<p class="under"><SceneNote {item} /></p>{/if}
  </div>
  <i class={['arrow', { broken: !service }]}></i>
  <div class="column address">
    {#if address}<p class="over soft">{texts.kinds[kind].name}</p>{/if}
    <div class={['box pill', { absent: !service }]}>
      <b class="truncated" title={facts.key}><KindIcon kind="service" /> {texts.service(nameOf(facts.key))}</b>
      {#if address}<code class="truncated" title={address}>{address}</code>{:else}<span class="soft">{texts.kinds[kind].name}</span>{/if}
    </div>
    <p class="under soft">{texts.kinds[kind].note}{isPending ? ` ${texts.pendingBalancer}` : ''}</p>
  </div>
  <i class={['arrow to-rules', { down: !isWide, broken: !isServed, unused: !entry }]}></i>
</div>
