<!-- The dashboard's overview: nodes, pod statuses, workloads that aren't at their desired count, and recent warnings. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { keyOf, nodeStatusLabels, readyNodes, type EventObject, type NodeObject } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { WatchedList } from '../../../state/lab/watched-list.svelte.ts';
  import { ageText } from '../../../model/lab-clock.ts';
  import { getDashboard, type AnyObject } from './context.ts';
  import ObjectLink from './object-link.svelte';
  import { statusCounts } from './pods-of.ts';
  import { listPath, resourceOf, pluralKindName } from './resources.ts';
  import { podCounts } from './state-sentence.ts';
  import { statusStyle } from './table-rows.ts';
  import KindLink from './details/kind-link.svelte';
  import { follow } from './follow.svelte.ts';
  import Gauges from './gauges.svelte';
  import NoCluster from './states/no-cluster.svelte';
  import Broken from './states/broken.svelte';
  import Starting from './states/starting.svelte';
  import Button from '../../../components/button.svelte';
  import Icon from '../../../components/icon.svelte';

  type Warning = EventObject & { readonly involvedObject?: { readonly kind?: string; readonly name?: string } };
  const SHOWN = 12;

  const { lab, router } = getViews();
  const { pods } = getDashboard();
  const workloads = ['deployments', 'statefulsets', 'daemonsets']
    .flatMap((plural) => resourceOf(plural) ?? [])
    .map((resource) => ({
      resource,
      list: new WatchedList<AnyObject>(listPath(resource, ''), lab),
    }));
  const events = new WatchedList<Warning>('/api/v1/events?fieldSelector=type%3DWarning', lab);
  const nodeList = new WatchedList<NodeObject>('/api/v1/nodes', lab);
  const nodes = $derived([...nodeList.items.values()]);
  const ready = $derived(readyNodes(nodes));
  const lacking = $derived(
    workloads.flatMap(({ resource, list }) =>
      [...list.items.values()].flatMap((object) => {
        const { wanted, available, all } = podCounts(object);
        return available < wanted || all > wanted
          ? [{ resource, object, counts: objectTexts().pods.counts(wanted, available, all - wanted) }]
          : [];
      }),
    ),
  );
  const statuses = $derived(statusCounts(pods().items.values()));
  const timeOf = ({ lastTimestamp, eventTime, metadata }: Warning): number =>
    Date.parse(lastTimestamp ?? eventTime ?? metadata.creationTimestamp ?? '');
  const warnings = $derived([...events.items.values()].sort((a, b) => timeOf(b) - timeOf(a)).slice(0, SHOWN));

  const lists = [...workloads.map(({ list }) => list), events, nodeList];
  const broken = $derived(lists.find(({ problem }) => problem !== ''));
  /** Whether all workload lists have loaded. Until then, the page must not claim that all workloads are healthy. */
  const isKnown = $derived(workloads.every(({ list }) => list.state === 'watching'));
  for (const list of lists) follow(() => list);
</script>

<article class="object" aria-label={objectTexts().overview.title}>
  <h2>{objectTexts().overview.title}</h2>
  <NoCluster>
    {#if lab.phase === 'booting'}<Starting />{:else if broken}<Broken list={broken} />{/if}
    <Gauges {nodes} pods={[...pods().items.values()]} />
    <section>
      <h3><Button variant="link" onclick={() => router.showKind('nodes')}>{pluralKindName('Node')}</Button></h3>
      <p>{nodeList.state === 'waiting' ? '–' : objectTexts().overview.nodes(ready.ready, ready.all)}</p>
      {#each nodes.filter((node) => nodeStatusLabels(node).length > 0) as node (node.metadata.name)}
        <p><ObjectLink plural="nodes" namespace="" name={node.metadata.name} /> {nodeStatusLabels(node).join(', ')}</p>
      {/each}
    </section>
    <section>
      <h3><Button variant="link" onclick={() => router.showKind('pods', '')}>{pluralKindName('Pod')}</Button></h3>
      <p>
        {#each statuses as [word, count] (word)}
          <span class="status">
            <span class={statusStyle(word).tone} aria-hidden="true"><Icon name={statusStyle(word).mark} /></span>
            {count}
            {word}
          </span>
        {:else}{pods().problem || objectTexts().noneYet}{/each}
      </p>
    </section>
    <section>
      <h3>{objectTexts().overview.workloads}</h3>
      {#each lacking as { resource, object, counts } (`${resource.kind} ${keyOf(object)}`)}
        <p>
          {resource.kind}
          <ObjectLink plural={resource.plural} namespace={object.metadata.namespace ?? ''} name={object.metadata.name} />
          <span class="soft">{counts}</span>
        </p>
      {:else}<p class="soft">{isKnown ? objectTexts().overview.allWell : '–'}</p>{/each}
    </section>
    <section>
      <h3>{objectTexts().overview.warnings}</h3>
      {#each warnings as event (keyOf(event))}
        <p>
          <span class="soft">{objectTexts().ago(ageText(lab.nowMs - timeOf(event)))}</span>
          <KindLink
            kind={event.involvedObject?.kind ?? ''}
            namespace={event.metadata.namespace ?? ''}
            name={event.involvedObject?.name ?? ''}
          />: {event.reason}. <span class="soft">{event.message}</span>
        </p>
      {:else}<p class="soft">{events.state === 'watching' ? objectTexts().overview.noWarnings : '–'}</p>{/each}
    </section>
  </NoCluster>
</article>

<style>
  article {
    overflow: auto;
    padding: var(--s3) var(--s5) var(--s5);
  }
  section {
    margin-top: var(--s5);
  }
  h3 {
    margin-bottom: var(--s1h);
    font-size: var(--text-read);
  }
  p {
    padding: var(--s0h) 0;
    overflow-wrap: anywhere;
  }
  .status {
    margin-right: var(--s4);
  }
</style>
