<!-- The headline above the Cluster scene. -->
<script lang="ts">
  import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
  import { getViews } from '../../../state/context.ts';
  import { followDiagnoses } from '../../../state/diagnoses.svelte.ts';
  import { hidesCause, isInYourTurn } from '../../../state/neutral.ts';
  import { leasesOfOthers } from '../../../state/lab/other-actors.ts';
  import { steady } from '../../../state/updates/steady.ts';
  import { visitorsHeadline } from '../../../model/visitors/on-map.ts';
  import { isSystemPod } from './pod-groups.ts';
  import { clusterHeadline, machineTrouble } from './cluster-headline.ts';
  import SceneHeadline from './scene-headline.svelte';

  /** `hidden` are the machines that the map doesn't draw. */
  const { hidden = [] }: { hidden?: readonly string[] } = $props();
  const { lab, learning, spotlight } = getViews();
  const diagnoses = followDiagnoses({ lab, learning });
  const leases = $derived.by(steady(() => leasesOfOthers(lab)));
  const facts = $derived({
    phase: lab.phase,
    machines: lab.machines,
    faults: lab.faults,
    nodes: lab.nodes.all,
    pods: lab.pods.all,
    hidesCause: hidesCause(learning),
    // A getter, so that a healthy cluster's headline doesn't depend on the clock or on each Lease renewal.
    get leases() {
      return leases;
    },
  });
  const cost = $derived(lab.visitors.record && visitorsHeadline(lab.visitors.record, lab.nowMs, facts.hidesCause));
  const now = $derived.by(() => {
    const { resuming, results } = clusterSceneTexts().headline;
    if (lab.isResuming) return resuming;
    return spotlight.results.length > 0 ? results : (cost ?? clusterHeadline(facts));
  });
  /** The extra kinds to diagnose. Services need an extra watch, so they're skipped while the cluster has only system pods. */
  const services = $derived(facts.pods.every(isSystemPod) ? [] : (['Service'] as const));
  const diagnosis = $derived(
    lab.isResuming || isInYourTurn(learning) || machineTrouble(facts)
      ? undefined
      : diagnoses.latest(['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', ...services]),
  );
</script>

<SceneHeadline
  {now}
  {diagnosis}
  remark={hidden.length > 0 ? clusterSceneTexts().headline.hidden(hidden.length, hidden[0]!) : undefined}
  neutral={clusterSceneTexts().headline.neutral}
/>
