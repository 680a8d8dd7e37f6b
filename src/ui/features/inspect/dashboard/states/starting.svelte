<!-- Shows the cluster's boot progress. -->
<script lang="ts">
  import { dashboardTexts } from '#texts/en/dashboard.ts';
  import { etcdLeader, healthyBackends, podTone, readyNodes } from '#diagnoses';
  import { getViews } from '../../../../state/context.ts';
  import NoCluster from './no-cluster.svelte';
  import StateBox from './state-box.svelte';
  import Icon from '../../../../components/icon.svelte';

  const { lab } = getViews();
  const steps = $derived.by(() => {
    const texts = dashboardTexts().starting;
    const hasLeader = etcdLeader(lab.machines.values()) !== undefined;
    const servers = healthyBackends(lab.machines.values());
    const nodes = readyNodes(lab.nodes.items.values());
    const hasDns = [...lab.pods.items.values()].some((pod) => pod.metadata.labels?.['k8s-app'] === 'kube-dns' && podTone(pod) === 'ready');
    return [
      { name: texts.etcd, told: hasLeader ? texts.hasLeader : texts.elects, isDone: hasLeader },
      {
        name: texts.servers,
        told: texts.serversReady(servers.healthy, servers.all),
        isDone: servers.all > 0 && servers.healthy === servers.all,
      },
      { name: texts.nodes, told: texts.nodesReady(nodes.ready, nodes.all), isDone: nodes.all > 0 && nodes.ready === nodes.all },
      { name: 'DNS', told: texts.dns(hasDns), isDone: hasDns },
    ];
  });
</script>

<NoCluster>
  <StateBox title={dashboardTexts().starting.title}>
    <dl>
      {#each steps as { name, told, isDone } (name)}
        <dt>{name}</dt>
        <dd class={['soft', { done: isDone }]}><Icon name={isDone ? 'Check' : 'CircleDashed'} /> {told}</dd>
      {/each}
    </dl>
    <p class="soft">{dashboardTexts().starting.typeAlready}</p>
  </StateBox>
</NoCluster>

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--s1) var(--s4);
    margin: 0;
  }
  dd {
    margin: 0;
  }
  .done {
    color: var(--ok);
  }
</style>
