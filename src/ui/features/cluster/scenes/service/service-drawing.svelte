<!-- The path of a connection (client, address, rules, pods), and above it the path of an update (EndpointSlice, kube-proxy, rules). -->
<script lang="ts">
  import type { MachineInfo } from '#lab';
  import { serviceSceneTexts } from '#texts/en/service-scene.ts';
  import { componentOf, stateStyle } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import { awaitsPrediction } from '../../../../state/neutral.ts';
  import EndpointList from './endpoint-list.svelte';
  import NameLookup from './name-lookup.svelte';
  import RuleRows from './rule-rows.svelte';
  import ServiceEntry from './service-entry.svelte';
  import type { ServiceFacts, ServicePaths } from './service-paths.ts';
  import Icon from '../../../../components/icon.svelte';
  import KindIcon from '../../../../components/kind-icon.svelte';
  import SceneNote from '../parts/scene-note.svelte';
  import { sceneLook } from '../parts/scene-spots.ts';
  import KindChip from '../../../../components/kind-chip.svelte';

  /** The drawing's height without its rows, and the height that each endpoint adds to the rules and the EndpointSlice combined. */
  const FIXED_PX = 275;
  const ROW_PX = 58;
  /** Below this height, as in an embedded lab, the part from the EndpointSlice to kube-proxy is drawn shorter. */
  const LOW_PX = 400;
  const ROWS = { min: 4, max: 10, stacked: 6 };
  const CONTROLLER = { machine: '', component: 'kube-controller-manager' };

  interface Props {
    facts: ServiceFacts;
    found: ServicePaths;
    machine: MachineInfo;
    isWide: boolean;
    heightPx: number;
  }
  const { facts, found, machine, isWide, heightPx }: Props = $props();
  const { router, learning, spotlight } = getViews();
  const texts = $derived(serviceSceneTexts());
  const rowsMax = $derived(isWide ? Math.min(ROWS.max, Math.max(ROWS.min, Math.floor((heightPx - FIXED_PX) / ROW_PX))) : ROWS.stacked);
  const proxy = $derived(stateStyle(machine.state === 'running' ? (componentOf(machine, 'kube-proxy')?.state ?? 'absent') : machine.state));
  const proxyItem = $derived({ machine: machine.name, component: 'kube-proxy' });
  const isProxyDown = $derived(proxy.tone !== 'serving');
  const isBehind = $derived(found.staleCount + found.missingCount > 0);
  const isFromOutside = $derived(facts.entry !== undefined && facts.entry.kind !== 'ClusterIP');
  const hasOnlyLocalPods = $derived(found.paths.every(({ pod, status }) => status === 'deleted' || pod?.spec.nodeName === machine.name));
</script>

<div
  class={[
    'drawing',
    {
      wide: isWide,
      low: heightPx < LOW_PX,
      'from-outside': isFromOutside,
      'with-dns': facts.readyDnsPods !== undefined,
      'local-pods': hasOnlyLocalPods,
    },
  ]}
>
  {#if isWide}
    <div class="band plane surface">
      <b>{texts.controlPlane}</b>{#if found.missingCount > 0}<p class="soft">
          {texts.planeIsAhead}
        </p>{:else if facts.service?.spec?.selector && !awaitsPrediction(learning)}<p class="soft">
          <KindChip kind="kube-controller-manager">{texts.sliceController}</KindChip>
          <SceneNote item={CONTROLLER}>{texts.listsPods}</SceneNote>
        </p>{/if}
    </div>
    <div class="band node surface">
      <b><KindIcon kind="node" isQuiet /> {machine.name}</b>
      <p class="soft"><SceneNote item={{ machine: machine.name, isMachine: true }}>{isBehind ? texts.nodeIsBehind : ''}</SceneNote></p>
    </div>
  {/if}
  {#if facts.readyDnsPods !== undefined}<NameLookup readyPods={facts.readyDnsPods} />{/if}
  <EndpointList {facts} {found} max={rowsMax} />
  <div class={['update watch', { broken: isProxyDown }]}>
    <i class={['arrow down', { broken: isProxyDown }]}></i>
    <span>
      {#if isProxyDown}<Icon name="X" /> {isBehind ? texts.updates.notRead : texts.updates.notWatching}{:else}{texts.updates.watches}{/if}
    </span>
  </div>
  <button
    type="button"
    tabindex="-1"
    class={['box proxy', { fault: isProxyDown, hatched: isProxyDown }]}
    data-spot={sceneLook(spotlight, proxyItem)}
    onclick={() => router.select({ kind: 'component', machine: machine.name, component: 'kube-proxy' })}
  >
    <b><KindIcon kind="kube-proxy" /> kube-proxy</b>
    <span class="status"><Icon name={proxy.mark} /> {proxy.label}</span>
  </button>
  {#if isWide}<p class="beside-proxy"><SceneNote item={proxyItem} /></p>{/if}
  <div class={['update write', { broken: isProxyDown || isBehind }]}>
    <i class={['arrow down', { broken: isProxyDown || isBehind }]}></i>
    <span>
      {#if isProxyDown || isBehind}<Icon name="X" /> {texts.updates.notWritten}{:else}{texts.updates.writes}{/if}
    </span>
  </div>
  <ServiceEntry {facts} {found} {machine} {isWide} />
  <RuleRows {facts} {found} {machine} {isWide} max={rowsMax} />
</div>
