<!-- A pod behind a Service, or another endpoint. Clicking a pod opens its details. -->
<script lang="ts">
  import { serviceSceneTexts } from '#texts/en/service-scene.ts';
  import { keyOf } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import type { Path } from './service-paths.ts';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import { podItem } from '../../../../model/spots.ts';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';

  const { path, row, node, isWide }: { path: Path; row: number; node: string; isWide: boolean } = $props();
  const { lab, router, spotlight } = getViews();
  const texts = $derived(serviceSceneTexts());
  const { pod, status, address } = $derived(path);
  const owner = $derived([...lab.machines.values()].find((machine) => machine.address === address)?.name);
  const name = $derived(path.name ?? owner ?? (status === 'deleted' ? texts.unknownPod : address));
  /** The random five-character suffix of a generated name, which tells the replicas apart. Other names are kept whole. */
  const shortName = $derived(path.name?.match(/-([a-z0-9]{5})$/)?.[1] ?? name);
  const item = $derived(pod && podItem(pod));
  const elsewhere = $derived(pod?.spec.nodeName === node ? undefined : pod?.spec.nodeName);
</script>

<button
  type="button"
  class={[
    'box target',
    {
      ready: status === 'ready' || status === 'noRule' || status === 'notLocal',
      fault: status === 'closed' || status === 'blocked',
      absent: status === 'deleted',
    },
  ]}
  style:grid-row={row}
  data-spot={sceneLook(spotlight, item)}
  tabindex="-1"
  title={name}
  disabled={!pod}
  onclick={() => pod && router.select({ kind: 'pod', key: keyOf(pod) })}
>
  <code class="name truncated">
    {#if pod && isWide}<KindIcon kind="pod" />{/if}
    {isWide ? name : shortName}
  </code>
  {#if isWide}<span class="where soft truncated"><code>{address}</code>{elsewhere ? ` · ${elsewhere}` : ''}</span>{/if}
  <span class="status {status === 'ready' ? 'good' : status === 'notLocal' ? 'soft' : 'warning'}">{texts.statuses[status]}</span>
  {#if isWide}<SceneNote {item} />{/if}
</button>
