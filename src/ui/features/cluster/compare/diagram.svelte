<!-- One side's load balancer, control plane nodes and etcd. It shows the live state once the cluster is running. -->
<script lang="ts">
  import { compareTexts } from '#texts/en/compare.ts';
  import { etcdLeader, offText } from '#diagnoses';
  import { describeCluster } from '../../../model/described-cluster.ts';
  import { clusterOf } from '../../../state/lab/shown-picture.svelte.ts';
  import ClusterPicture from '../map/cluster-picture.svelte';
  import type { ComparedShape } from './shapes.ts';
  import type { Side } from './side.svelte.ts';

  const { shape, side }: { shape: ComparedShape; side: Side | undefined } = $props();
  const PARTS = ['kube-apiserver', 'etcd'];
  /** Both sides have the same height, whatever their topologies. */
  const HEIGHT_PX = 214;
  const cluster = $derived(side && side.view.machines.size > 0 ? side.view : clusterOf(describeCluster(shape)));
  const label = $derived.by(() => {
    const machines = [...cluster.machines.values()];
    const leader = etcdLeader(machines)?.machine;
    const texts = compareTexts().picture;
    return [texts.label, offText(machines), side && (leader ? texts.leader(leader) : texts.noLeader)].filter(Boolean).join('. ');
  });
</script>

<ClusterPicture {cluster} {label} parts={PARTS} details={['quorum']} heightPx={HEIGHT_PX} />
