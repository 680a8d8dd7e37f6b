<!-- Lists the nodes with the learner's pods, beside the dock's terminal. A click on a pod opens it on the map. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { dockTexts } from '#texts/en/dock.ts';
  import { byNaturalName, keyOf, nodeStatusLabels, podStatusLabel, podTone } from '#diagnoses';
  import Button from '../../components/button.svelte';
  import Icon from '../../components/icon.svelte';
  import ClusterHeadline from '../../features/cluster/map/cluster-headline.svelte';
  import PodChip from '../../features/cluster/map/pod-chip.svelte';
  import { isSystemPod } from '../../features/cluster/map/pod-groups.ts';
  import { ownersOf } from '../../features/cluster/map/pod-owners.ts';
  import { podsByNode } from '../../features/cluster/map/pods-by-node.ts';
  import { getViews } from '../../state/context.ts';
  import { dock } from './dock.svelte.ts';

  const PODS_PER_NODE_MAX = 12;

  const { lab, router } = getViews();
  const texts = $derived(dockTexts().summary);
  const pods = $derived(podsByNode(lab.pods.all.filter((pod) => !isSystemPod(pod))));
  const nodes = $derived(lab.nodes.all.map((node) => ({ name: node.metadata.name, labels: nodeStatusLabels(node) })).sort(byNaturalName));

  /** Opens the map and focuses its tab, because the button that was clicked disappears. */
  async function openMap(): Promise<void> {
    router.go('map');
    await tick();
    document.querySelector<HTMLElement>('.dock-head [aria-selected=true]')?.focus();
  }
</script>

<section class="flex-column" aria-label={texts.title}>
  <!-- Close any open panel on a click. A diagnosis in the headline links to a scene, and the panel would cover it. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the clicks come from the controls inside) -->
  <div class="head flex-row" onclickcapture={() => router.adjust({ panel: undefined })}>
    {#if !dock.offersRepair}<ClusterHeadline />{/if}
    <Button variant="quiet" onclick={openMap}>{texts.openMap} <Icon name="ChevronRight" /></Button>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reachable by keyboard) -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (the clicks come from its pods) -->
  <ul class="plain-list fill small-text" tabindex="0" onclickcapture={() => router.adjust({ stage: 'map' })}>
    {#each nodes as { name, labels } (name)}
      {const own = $derived(pods.get(name) ?? [])}
      {const unready = $derived(own.find((pod) => podTone(pod) === 'bad') ?? own.find((pod) => podTone(pod) === 'waiting'))}
      <li class="surface flex-row">
        <b>{name}</b>
        <div class="wrapping-row fill breakable">
          {#each ownersOf(own.slice(0, PODS_PER_NODE_MAX), new Map()) as owner (owner.key)}
            <span class="wrapping-row">
              {#if owner.pods[0]!.metadata.ownerReferences?.length}{owner.name}{/if}
              {#each owner.pods as pod (keyOf(pod))}<PodChip {pod} isSquare={false} isStale={labels.includes('NotReady')} />{/each}
            </span>
          {:else}
            <span class="soft">{lab.machines.get(name)?.roles.includes('control-plane') ? texts.controlPlane : texts.noPods}</span>
          {/each}
          {#if own.length > PODS_PER_NODE_MAX}+{own.length - PODS_PER_NODE_MAX}{/if}
        </div>
        <span class="soft">{labels.findLast((label) => label !== 'Ready') ?? (unready && podStatusLabel(unready))}</span>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    flex: none;
    width: 380px;
    padding-top: var(--s1h);
  }
  .head {
    justify-content: space-between;
    padding: 0 var(--s1h) var(--s1) var(--s3h);
  }
  .head > :global(h2.scene-headline) {
    margin: 0;
    font-size: var(--text);
  }
  /* Hide the map button while the headline shows a diagnosis, which has its own link and needs the room. */
  .head > :global(h2.diagnosis + button) {
    display: none;
  }
  ul {
    overflow: auto;
    padding: 0 var(--s3h);
    outline-offset: -2px;
  }
  li {
    gap: var(--s2);
    min-height: 38px;
    margin-bottom: var(--s1h);
    padding: var(--s1) var(--s2h);
    border-radius: var(--radius-small);
  }
  b {
    min-width: 84px;
  }
  .wrapping-row {
    gap: var(--s1) var(--s1h);
    min-width: 0;
  }
  /* On a narrow page, hide the summary and give its width to the terminal. */
  @container page (max-width: 1099.98px) {
    section {
      display: none;
    }
  }
</style>
