<!-- The headline above the Cluster scene. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { clusterSceneTexts } from '../../../i18n/en/cluster-scene.ts';
  import { clusterHeadline } from './cluster-headline.ts';
  import SceneHeadline from './scene-headline.svelte';

  const { lab } = getViews();
  const now = $derived(
    lab.isResuming
      ? clusterSceneTexts().headline.resuming
      : clusterHeadline({
          phase: lab.phase,
          machines: lab.machines,
          faults: lab.faults,
          nodes: [...lab.nodes.items.values()],
          pods: lab.pods.all,
        }),
  );
</script>

<SceneHeadline {now} neutral={clusterSceneTexts().headline.neutral} />
