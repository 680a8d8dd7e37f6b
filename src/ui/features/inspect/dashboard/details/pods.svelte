<!-- The pods that belong to an object. A Deployment's pods are grouped by ReplicaSet, so that a rollout can be watched. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { getViews } from '../../../../state/context.ts';
  import { getDashboard, type AnyObject, type ShownObject } from '../context.ts';
  import Linked from '../linked.svelte';
  import ObjectLink from '../object-link.svelte';
  import { podsOf, versionsOf } from '../pods-of.ts';
  import PodRow from './pod-row.svelte';
  import { followPath } from '../follow.svelte.ts';
  import { revisionsOf } from '../revisions-of.ts';
  import Button from '../../../../components/button.svelte';

  /** The maximum number of pods per version. A link leads to the full pod table. */
  const SHOWN_MAX = 30;
  const columns = ['name', 'ready', 'status', 'restarts', 'node', 'ip', 'age'] as const;

  const { shown }: { shown: ShownObject } = $props();
  const { router } = getViews();
  const dashboard = getDashboard();
  const own = $derived(podsOf(shown, dashboard.pods().items.values()));
  const sets = followPath<AnyObject>(() =>
    shown.resource.kind === 'Deployment' ? `/apis/apps/v1/namespaces/${shown.namespace}/replicasets` : undefined,
  );
  const names = $derived(revisionsOf(shown.name, sets()?.items.values() ?? []).map(({ set }) => set.metadata.name));
  /** Only a Deployment's pods are grouped by version. */
  const versions = $derived(sets() ? versionsOf(own, names) : own.length > 0 ? [{ owner: '', image: '', pods: own }] : []);
  const wanted = $derived(Number(shown.object.spec?.replicas ?? 0));
</script>

{#if versions.length === 0}
  <p class="soft">{dashboard.pods().problem || objectTexts().pods.none(wanted)}</p>
{:else}
  <div class="scroll">
    <table style:white-space="nowrap">
      <thead>
        <tr>
          {#each columns as column (column)}<th>{objectTexts().columns[column]}</th>{/each}
          <th></th>
        </tr>
      </thead>
      {#each versions as { owner, image, pods } (owner)}
        <tbody>
          {#if versions.length > 1 && names.length > 0}
            <tr class="version">
              <th colspan="8">
                {image}<span class="soft">
                  , <Linked sentence={(name) => objectTexts().pods.version(owner === names[0], owner && name)}>
                    <ObjectLink plural="replicasets" namespace={shown.namespace} name={owner} />
                  </Linked>
                </span>
              </th>
            </tr>
          {/if}
          {#each pods.slice(0, SHOWN_MAX) as pod (pod.metadata.uid ?? pod.metadata.name)}<PodRow {pod} />{/each}
          {#if pods.length > SHOWN_MAX}
            <tr>
              <td colspan="8">
                <Button variant="link" onclick={() => router.showKind('pods', shown.namespace)}>
                  {objectTexts().pods.more(pods.length - SHOWN_MAX)}
                </Button>
              </td>
            </tr>
          {/if}
        </tbody>
      {/each}
    </table>
  </div>
{/if}
