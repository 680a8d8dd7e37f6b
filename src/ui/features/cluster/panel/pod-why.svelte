<!-- Why a pod is there and why it is where it is: who made it, its siblings, the scheduler's verdict on each node. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import { panelTexts } from '../../../i18n/en/panel.ts';
  import { reasonTexts } from '../../../i18n/en/reasons.ts';
  import { keyOf, tileName, type PodObject } from '../../../model/objects.ts';
  import { verdictOf } from '../../../model/activity.ts';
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
  /** A ReplicaSet is a Deployment's, unless somebody made it by hand. */
  const isDeployments = $derived(pod.metadata.labels?.['pod-template-hash'] !== undefined);
  const plural = $derived(owner?.kind === 'ReplicaSet' && !isDeployments ? 'replicasets' : PLURALS[owner?.kind ?? '']);
  const name = $derived(tileName(pod));
  const siblings = $derived(
    plural === undefined
      ? []
      : lab.pods.all.filter(
          (each) =>
            each !== pod && each.metadata.namespace === namespace && each.metadata.ownerReferences !== undefined && tileName(each) === name,
        ),
  );
  const verdict = $derived(verdictOf(lab.work.decisions.get(pod.metadata.uid ?? '')));
  const scores = $derived([...(verdict?.scores ?? [])].sort((a, b) => b.total - a.total));
</script>

{#if plural}
  <p class="breakable">
    {words.belongsTo}
    <Button variant="link" disabled={!router.reaches('dashboard')} onclick={() => router.showObject(plural, namespace, name)}>{name}</Button
    >{#if siblings.length > 0}{words.with}
      {#each siblings as sibling, at (keyOf(sibling))}{at > 0 ? ', ' : ''}<Button
          variant="link"
          onclick={() => router.select({ kind: 'pod', key: keyOf(sibling) })}>{sibling.metadata.name}</Button
        >{/each}{/if}.
  </p>
{/if}
{#if verdict}
  <details class="breakable">
    <summary>{verdict.node ? reasonTexts().pod.placed(verdict.node) : reasonTexts().pod.nowhere}</summary>
    <ul>
      {#if scores.length === 1}<li>{scores[0]!.name}: {reasonTexts().pod.onlyChoice}</li>
      {:else}{#each scores as score (score.name)}<li>{reasonTexts().pod.scored(score.name, score.total)}</li>{/each}{/if}
      {#each Object.entries(verdict.rejected) as [node, { plugin, reasons }] (node)}
        <li>{reasonTexts().pod.refused(node, plugin, reasons.join(', '))}</li>
      {/each}
    </ul>
  </details>
{/if}

<style>
  p,
  details {
    margin-bottom: var(--s3);
    font-size: var(--text-compact);
  }
  summary {
    min-height: 24px;
  }
  ul {
    margin: 0;
    padding-left: 18px;
  }
</style>
