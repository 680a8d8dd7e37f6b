<!-- A thumbnail of a preset's cluster. Screen readers skip it, because the preset's sentence says the same. -->
<script lang="ts">
  import { describeCluster } from '../../../model/described-cluster.ts';
  import { clusterOf } from '../../../state/lab/shown-picture.svelte.ts';
  import ClusterPicture from '../map/cluster-picture.svelte';
  import { TILE_PX } from '../map/layout.ts';
  import type { Preset } from './presets.ts';

  const { preset }: { preset: Preset } = $props();
  const MACHINES_MAX = 3;
  const PARTS = ['kube-apiserver', 'etcd', 'worker/kubelet'];
  const cluster = $derived.by(() => {
    const { topology, controlPlanes, etcdMembers, workers, hosts } = preset.shape;
    const atMost = (count: number): number => Math.min(count, MACHINES_MAX);
    const shape = { controlPlanes: atMost(controlPlanes), etcdMembers: atMost(etcdMembers), workers: atMost(workers) };
    return clusterOf(describeCluster({ ...shape, topology, hosts: controlPlanes === 0 ? hosts.slice(0, 3 * MACHINES_MAX) : [] }));
  });
</script>

<div class="picture flex-row well"><ClusterPicture {cluster} parts={PARTS} tilePx={TILE_PX.least} isThumbnail /></div>

<style>
  .picture {
    width: 184px;
    min-height: 120px;
  }
</style>
