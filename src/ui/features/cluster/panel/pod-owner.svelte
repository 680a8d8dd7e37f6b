<!-- Names a pod's owner and its siblings, and links to the scheduler's decision. -->
<script lang="ts">
  import { panelTexts } from '#texts/en/panel.ts';
  import { reasonTexts } from '#texts/en/reasons.ts';
  import { keyOf, workloadNameOf, type PodObject } from '#diagnoses';
  import { getViews } from '../../../state/context.ts';
  import { schedulingDecisionOf } from '../../../model/activity.ts';
  import Button from '../../../components/button.svelte';

  const PLURALS: Readonly<Record<string, string>> = {
    ReplicaSet: 'deployments',
    DaemonSet: 'daemonsets',
    StatefulSet: 'statefulsets',
    Job: 'jobs',
    ReplicationController: 'replicationcontrollers',
  };

  const { pod }: { pod: PodObject } = $props();
  const { lab, router } = getViews();
  const words = $derived(panelTexts().pod);
  const owner = $derived(pod.metadata.ownerReferences?.[0]);
  const { namespace = 'default' } = $derived(pod.metadata);
  /** Whether the pod belongs to a Deployment. Only the Deployment controller adds this label, so a standalone ReplicaSet's pods lack it. */
  const isDeployments = $derived(pod.metadata.labels?.['pod-template-hash'] !== undefined);
  const plural = $derived(owner?.kind === 'ReplicaSet' && !isDeployments ? 'replicasets' : PLURALS[owner?.kind ?? '']);
  const name = $derived(workloadNameOf(pod));
  const siblings = $derived(
    plural === undefined
      ? []
      : lab.pods.all.filter(
          (each) =>
            each !== pod &&
            each.metadata.namespace === namespace &&
            each.metadata.ownerReferences !== undefined &&
            workloadNameOf(each) === name,
        ),
  );
  const verdict = $derived(schedulingDecisionOf(lab.work.decisions.get(pod.metadata.uid ?? '')));
</script>

{#if plural}
  <p class="breakable">
    {words.belongsTo}
    <Button variant="link" disabled={!router.reaches('dashboard')} onclick={() => router.showObject(plural, namespace, name)}>
      {name}
    </Button>{#if siblings.length > 0}{words.with}
      {#each siblings as sibling, at (keyOf(sibling))}{at > 0 ? ', ' : ''}<Button
          variant="link"
          onclick={() => router.select({ kind: 'pod', key: keyOf(sibling) })}
        >
          {sibling.metadata.name}
        </Button>{/each}{/if}.
  </p>
{/if}
{#if verdict?.node}
  <p>
    <Button variant="link" disabled={!router.reaches('map')} onclick={() => router.showScene({ show: 'scheduling', pod: keyOf(pod) })}>
      {reasonTexts().pod.placed(verdict.node)}
    </Button>
  </p>
{/if}

<style>
  p {
    margin-bottom: var(--s3);
    font-size: var(--text-compact);
  }
</style>
