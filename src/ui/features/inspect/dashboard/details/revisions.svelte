<!-- The revisions that a Deployment can be rolled back to, each with its image. -->
<script lang="ts">
  import { objectTexts } from '#texts/en/dashboard-objects.ts';
  import { runApiTask } from '../api-task.ts';
  import { getViews } from '../../../../state/context.ts';
  import { ageText } from '../../../../model/lab-clock.ts';
  import { getDashboard, type AnyObject, type ShownObject } from '../context.ts';
  import { namespaceFlag } from '../resources.ts';
  import { revisionsOf, rollBackTo, type Revision } from '../revisions-of.ts';
  import { stateSentence } from '../state-sentence.ts';
  import TaskResult from '../task-result.svelte';
  import { followPath } from '../follow.svelte.ts';
  import { Task } from '../../../../components/task.svelte.ts';
  import { accessTo, refusalsOf } from '../permission.svelte.ts';
  import Button from '../../../../components/button.svelte';

  const { shown }: { shown: ShownObject } = $props();
  const { lab, parameters } = getViews();
  const { api } = getDashboard();
  const sets = followPath<AnyObject>(() => `/apis/apps/v1/namespaces/${shown.namespace}/replicasets`);
  const revisions = $derived(revisionsOf(shown.name, sets().items.values()));
  const isRolling = $derived(stateSentence(shown)?.rollout !== undefined);
  const task = new Task();
  const refusals = refusalsOf(() => [accessTo(shown, 'patch')]);

  async function rollBack(revision: Revision): Promise<void> {
    const line = `kubectl rollout undo deployment/${shown.name} --to-revision=${revision.number}${namespaceFlag(shown.resource, shown.namespace)}`;
    await runApiTask(task, api, line, async (client) => void (await client.send(rollBackTo(revision, shown))));
  }
</script>

<table>
  <tbody>
    {#each revisions as revision, at (revision.set.metadata.name)}
      <tr>
        <th scope="row"><b>{revision.number}</b></th>
        <td class="mono">{revision.template.spec.containers.map(({ image }) => image).join(', ')}</td>
        <td class="soft">{objectTexts().ago(ageText(lab.nowMs - Date.parse(revision.set.metadata.creationTimestamp ?? '')))}</td>
        <td>
          {#if at === 0}{isRolling ? objectTexts().revisions.rolling : objectTexts().revisions.now}
          {:else if !parameters.readonly && shown.object.spec?.paused !== true}
            <Button variant="link" disabled={refusals().some(Boolean)} title={refusals()[0]} onclick={() => rollBack(revision)}>
              {objectTexts().revisions.rollBack(revision.number)}
            </Button>
          {/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>
{#if sets().problem}<p class="soft">{sets().problem}</p>{/if}
<TaskResult {task} />
