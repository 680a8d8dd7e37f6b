<!-- The Settings panel: the version, saving, the learner's progress, the topology, etcd's quorum, and the effect of each failure. -->
<script lang="ts">
  import { isKillercoda } from '#spec';
  import { etcdReach, evenMembersNotice, losses, machineCosts, memberCount, quorumFacts, topologyText } from '#diagnoses';
  import { panelTexts } from '#texts/en/panel.ts';
  import { getViews } from '../../state/context.ts';
  import Lazy from '../../components/lazy.svelte';
  import EtcdPlaces from '../../features/cluster/panel/etcd-places.svelte';
  import Facts from '../../components/facts.svelte';
  import Hosts from '../../features/cluster/panel/hosts.svelte';
  import NewClusterButton from '../../features/cluster/new-cluster/new-cluster-button.svelte';
  import OfflineState from '../../features/cluster/panel/offline-state.svelte';
  import { simulatedText } from '../../model/versions.ts';
  import { offersDrill } from '../../state/places.ts';
  import WatchBoot from '../../features/cluster/panel/watch-boot.svelte';
  import Icon from '../../components/icon.svelte';
  import Notice from '../../components/notice.svelte';

  const views = getViews();
  const { lab, learning, parameters } = views;
  const words = $derived(panelTexts());
  const loadKeep = () => import('../../features/workbench/saved-clusters/keep.svelte');
  const loadDownloads = () => import('../../features/workbench/downloads/download-settings.svelte');
  const loadProgress = () => import('../../features/course/teach/progress-settings.svelte');
  const loadDrillButton = () => import('../../features/cluster/drill/drill-button.svelte');
  let areDownloadsOpen = $state(false);
  let isKeepOpen = $state(false);
  const spec = $derived(lab.spec);
  const quorum = $derived(spec && quorumFacts(etcdReach(lab.machines, []).members || memberCount(spec)));
  const machines = $derived(spec && machineCosts(spec));
  const facts = $derived(
    spec && quorum && machines
      ? ([
          ['Kubernetes', lab.versions.cluster.join(', ') || undefined],
          [words.facts.topology, words.cluster[spec.topology]],
          [words.facts.machines, `${machines.all}: ${machines.parts}`],
          [words.facts.members, quorum.members],
          [words.facts.quorum, words.cluster.quorum(quorum.quorum, quorum.members)],
          [words.facts.mayLose, words.cluster.mayLose(quorum.mayLose, quorum.members)],
          [words.facts.zones, isKillercoda(spec) ? undefined : spec.zones],
          [words.facts.seed, spec.seed],
        ] as const)
      : [],
  );
</script>

<h2>{words.cluster.title((learning.lesson?.lesson ?? learning.task?.task)?.id ?? parameters.cluster)}</h2>
{#if spec}
  <div class="summary">
    <p class="fine-print">{topologyText(spec)}</p>
    <p class="compact-text" data-version>{simulatedText(lab.versions)}</p>
    <OfflineState />
  </div>
  <!-- These buttons are here only where the header lacks them. -->
  <div class="new">
    {#if parameters.embed}<NewClusterButton />{/if}
    {#if learning.session && offersDrill(views)}<Lazy load={loadDrillButton} />{/if}
  </div>
  {#if !parameters.readonly}
    <details bind:open={isKeepOpen}>
      <summary class="compact-text">{words.cluster.keep}</summary>
      {#if isKeepOpen}<Lazy load={loadKeep} />{/if}
    </details>
    <details bind:open={areDownloadsOpen}>
      <summary class="compact-text">{words.cluster.downloads}</summary>
      {#if areDownloadsOpen}<Lazy load={loadDownloads} />{/if}
    </details>
    {#if lab.lab}<Lazy load={loadProgress} />{/if}
  {/if}
  {#if spec.controlPlanes > 0}
    {#if !isKillercoda(spec)}<EtcdPlaces {spec} />{/if}
    <Facts {facts} />
    {#if evenMembersNotice(spec)}<Notice class="compact-text">{evenMembersNotice(spec)}</Notice>{/if}
    <h3>{words.cluster.losses}</h3>
    <ul class="plain-list compact-text">
      {#each losses(spec) as loss (loss.of)}
        <li>
          <b>{loss.of}</b> ·
          <span class={{ no: !loss.isSurvived }}>
            <Icon name={loss.isSurvived ? 'Check' : 'X'} />
            {loss.isSurvived ? words.cluster.goesOn : words.cluster.stops}
          </span>
          <span class="effect soft">{loss.effect}</span>
        </li>
      {/each}
    </ul>
  {/if}
  {#if lab.lab && !parameters.readonly && !learning.session}
    {#if !isKillercoda(spec)}
      <h3>{words.hosts.title}</h3>
      <Hosts />
    {/if}
    {#if spec.controlPlanes > 0}<WatchBoot />{/if}
  {/if}
{:else}
  <p class="fine-print">{words.cluster.none}</p>
{/if}

<style>
  .summary {
    display: grid;
    gap: var(--s1);
    margin-bottom: var(--s4);
  }
  .new > :global(button) {
    margin-bottom: var(--s4);
  }
  details {
    margin: -4px 0 var(--s2);
    border-block: 1px solid var(--line);
  }
  details + details {
    margin-top: calc(-1 * var(--s2));
    border-top: 0;
  }
  details[open] {
    padding-bottom: var(--s3);
  }
  summary {
    padding: var(--s1) 0;
    font-weight: 600;
    cursor: pointer;
  }
  h3 {
    border-top: 1px solid var(--line);
    padding-top: var(--s2h);
    margin-bottom: var(--s1h);
  }
  ul {
    margin: 0 0 var(--s3);
  }
  li {
    padding: var(--s1) 0;
  }
  .effect {
    display: block;
  }
  .no {
    color: var(--warn);
  }
</style>
