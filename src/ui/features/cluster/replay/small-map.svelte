<!-- A small map that shows the current message's route. The caption and the diagram provide the text equivalent. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { getViews } from '../../../state/context.ts';
  import { clusterOf, pictureOf } from '../../../state/lab/shown-picture.svelte.ts';
  import ClusterPicture from '../map/cluster-picture.svelte';
  import { TILE_PX } from '../map/layout.ts';
  import { withRoles } from './election-cluster.ts';
  import { placesOf, type Recording } from './recording.ts';

  const { recording, index }: { recording: Recording; index: number } = $props();
  const { lab } = getViews();
  const step = $derived(recording.steps[index]!);
  const places = $derived(recording.steps.flatMap(placesOf));
  /** The machines as they were when the replay opened, or when the election began. Only the worker nodes that take part are drawn. */
  const base = untrack(() => {
    const picture = pictureOf(lab.drawn);
    if (!picture) return undefined;
    const then = recording.lostTerm === lab.failover.story?.lost.term ? lab.failover.atLoss : undefined;
    const machines = [...(then?.machines.values() ?? picture.machines)].filter(
      ({ name, roles }) => !['worker', 'host'].includes(roles[0]!) || places.some(({ machine }) => machine === name),
    );
    return clusterOf({ ...picture, machines, faults: then?.faults ?? picture.faults, pods: [] });
  });
  const roles = $derived(Object.fromEntries(Object.entries(step.states ?? {}).map(([name, { role }]) => [name, role])));
</script>

{#if base}
  <ClusterPicture
    cluster={{ ...base, machines: withRoles(base.machines, roles) }}
    parts={['kube-apiserver', 'etcd', ...places.map(({ target }) => target.replace(/-\d+\//, '/'))]}
    spots={placesOf(step).map(({ target }) => ({ target }))}
    arrows={step.arrows.map(({ from, to, isLost = false }) => ({ from: from.target, to: to.target, label: '', hasFailed: isLost }))}
    tilePx={TILE_PX.least}
  />
{/if}
